# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.copy import (
    DamagedCopy,
    Znode,
    compare,
    load,
    read_tree,
    save,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st

ANYONE = (("world", "anyone", 31),)
texts = st.text(st.characters(exclude_categories=["Cs"]), max_size=20)
znodes = st.builds(
    Znode, texts, st.binary(max_size=50), st.lists(st.tuples(texts, texts, st.integers(0, 31)), max_size=3).map(tuple)
)


class Memory:
    """Znodes in memory; `passing` are the ephemeral ones."""

    def __init__(self, *stay: Znode, passing: Sequence[str] = ()) -> None:
        self.znodes = {znode.path: znode for znode in (Znode("/", b"", ANYONE), *stay)}
        self.passing = passing

    def read(self, paths: Sequence[str]) -> tuple[list[Znode], list[str]]:
        found = [self.znodes[path] for path in paths if path in self.znodes and path not in self.passing]
        known = {*self.znodes, *self.passing} - {"/"}
        return found, sorted(path for path in known if (path.rpartition("/")[0] or "/") in {one.path for one in found})

    def write(self, missing: Sequence[Znode], differing: Sequence[Znode]) -> None:
        self.znodes.update({znode.path: znode for znode in (*missing, *differing)})


def test_parents_come_first_and_ephemeral_and_internal_znodes_are_skipped() -> None:
    stay = [Znode(path, b"", ANYONE) for path in ("/b", "/a", "/a/x", "/a/x/y")]
    client = Memory(*stay, Znode("/zookeeper", b"", ANYONE), Znode("/zookeeper/quota", b"", ANYONE), passing=["/a/nn"])
    assert [znode.path for znode in read_tree(client)] == ["/a", "/b", "/a/x", "/a/x/y"]


def test_different_and_missing_znodes_are_distinguished() -> None:
    wanted = [Znode(path, b"1", ANYONE) for path in ("/same", "/data", "/acl", "/gone")]
    client = Memory(wanted[0], Znode("/data", b"2", ANYONE), Znode("/acl", b"1", (("world", "anyone", 1),)))
    assert compare(client, wanted) == ([wanted[3]], [wanted[1], wanted[2]])
    client.write(*compare(client, wanted))
    assert compare(client, wanted) == ([], [])


@seed(1)
@settings(max_examples=30, deadline=None)
@given(st.lists(znodes, max_size=5))
def test_a_saved_tree_is_loaded_back(tree: list[Znode]) -> None:
    with TemporaryDirectory() as directory:
        path = Path(directory, "znodes.gz")
        save(path, tree)
        assert path.stat().st_mode & 0o777 == 0o600
        assert load(path) == tree


@pytest.mark.parametrize("damage", ["cut", "text", "absent"])
def test_a_damaged_copy_is_rejected(damage: str, tmp_path: Path) -> None:
    path = tmp_path / "znodes.gz"
    save(path, [Znode(f"/{number}", b"data", ANYONE) for number in range(100)])
    if damage == "absent":
        path.unlink()
    else:
        path.write_bytes(path.read_bytes()[:-20] if damage == "cut" else b"/a\n")
    with pytest.raises(DamagedCopy, match="is not a complete copy of a znode tree"):
        load(path)
