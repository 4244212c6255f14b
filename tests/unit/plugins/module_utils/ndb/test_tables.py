# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from contextlib import suppress

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.drill_marks import NameTaken
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.tables import (
    DRILL_PREFIX,
    Table,
    TableCreator,
    missing_keys,
    split_create,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st

CREATE = """CREATE TABLE `storages` (
  `host` varchar(36) NOT NULL COMMENT 'UNIQUE KEY `x`, (',
  `id` int NOT NULL,
  PRIMARY KEY (`host`,`id`),
  UNIQUE KEY `by_id` (`id`) USING HASH,
  KEY `plain` (`id`),
  CONSTRAINT `of_host` FOREIGN KEY (`host`) REFERENCES `hosts` (`host`) ON DELETE CASCADE,
  CONSTRAINT `positive` CHECK ((`id` > 0))
) ENGINE=ndbcluster DEFAULT CHARSET=latin1 COMMENT='NDB_TABLE=READ_BACKUP=1'
/*!50100 PARTITION BY KEY (host) */"""
UNIQUE = "UNIQUE KEY `by_id` (`id`) USING HASH"
FOREIGN = "CONSTRAINT `of_host` FOREIGN KEY (`host`) REFERENCES `hosts` (`host`) ON DELETE CASCADE"
names = st.text(st.characters(exclude_characters="\n\r", exclude_categories=["Cs"]), min_size=1, max_size=12)


def test_only_keys_that_a_partial_load_could_violate_are_deferred() -> None:
    bare, unique, foreign = split_create(CREATE)
    assert (unique, foreign) == ([UNIQUE], [FOREIGN])
    assert bare == CREATE.replace(f"  {UNIQUE},\n", "").replace(f"  {FOREIGN},\n", "")


def test_missing_keys_are_added_with_foreign_keys_last() -> None:
    wanted = [Table("db", "storages", CREATE), Table("db", "t", CREATE)]
    bare = [Table("db", "storages", split_create(CREATE)[0]), Table("db", "t", CREATE.replace(f"  {FOREIGN},\n", ""))]
    assert missing_keys(wanted, bare) == [
        f"ALTER TABLE `db`.`storages` ADD {UNIQUE}",
        f"ALTER TABLE `db`.`storages` ADD {FOREIGN}",
        f"ALTER TABLE `db`.`t` ADD {FOREIGN}",
    ]
    assert missing_keys(wanted, wanted) == []


@seed(1)
@settings(max_examples=200, deadline=None)
@given(st.lists(st.tuples(st.sampled_from(["column", "KEY", "UNIQUE KEY", "FOREIGN KEY", "CHECK"]), names), min_size=1))
def test_no_definition_is_lost_for_any_names(parts: list[tuple[str, str]]) -> None:
    def line(kind: str, name: str) -> str:
        quoted = f"`{name.replace('`', '``')}`"
        forms = {
            "column": f"{quoted} int DEFAULT NULL",
            "FOREIGN KEY": f"CONSTRAINT {quoted} FOREIGN KEY ({quoted}) REFERENCES {quoted} ({quoted})",
            "CHECK": f"CONSTRAINT {quoted} CHECK (({quoted} > 0))",
        }
        return forms.get(kind, f"{kind} {quoted} ({quoted})")

    lines = ["`id` int NOT NULL", *(line(*part) for part in parts)]
    create = "CREATE TABLE `t` (\n  " + ",\n  ".join(lines) + "\n) ENGINE=ndbcluster"
    bare, unique, foreign = split_create(create)
    assert unique == [line(*part) for part in parts if part[0] == "UNIQUE KEY"]
    assert foreign == [line(*part) for part in parts if part[0] == "FOREIGN KEY"]
    kept = [one for one in lines if one not in unique + foreign]
    assert bare == "CREATE TABLE `t` (\n  " + ",\n  ".join(kept) + "\n) ENGINE=ndbcluster"


class Databases:
    """An SQL node without tables. Its client is interrupted after a number of statements."""

    def __init__(self, *present: str, statements: int = -1) -> None:
        self.present, self.statements = set(present), statements

    def query(self, _statement: str) -> list[tuple[str]]:
        return [(name,) for name in self.present]

    def execute(self, statement: str, _values: None) -> None:
        (self.present.add if statement.startswith("CREATE") else self.present.remove)(statement.split("`")[1])
        self.statements -= 1
        if not self.statements:
            raise KeyboardInterrupt


def test_a_drill_neither_drops_nor_replaces_a_database_of_the_user():
    server = Databases("db", "drill_db")
    drill = TableCreator(server, DRILL_PREFIX, 0, dry=False)
    drill.remove(["db"])
    with pytest.raises(NameTaken, match="drill_db"):
        drill.create_without_keys({"db": "CREATE DATABASE `db`"}, [])
    assert (server.present, drill.changed) == ({"db", "drill_db"}, False)


@pytest.mark.parametrize("statements", [1, 2, 3, 4])
def test_what_an_interrupted_drill_has_created_is_dropped(statements):
    server = Databases("db", "bits", "drill_bits", statements=statements)
    drill = TableCreator(server, DRILL_PREFIX, 0, dry=False)
    with suppress(KeyboardInterrupt):
        drill.create_without_keys({"db": "CREATE DATABASE `db`"}, [])
        drill.remove(["db"])
    drill.remove_drills()
    assert server.present == {"db", "bits", "drill_bits"}


def test_a_drills_copy_is_dropped_after_its_original():
    server = Databases("db")
    drill = TableCreator(server, DRILL_PREFIX, 0, dry=False)
    drill.create_without_keys({"old": "CREATE DATABASE `old`"}, [])
    drill.remove_drills()
    assert server.present == {"db"}
