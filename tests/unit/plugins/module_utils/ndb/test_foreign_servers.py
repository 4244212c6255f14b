# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.foreign_servers import foreign_server_problem

SQL, MGMD, DATA = "ndb-sql.service", "ndb-mgmd.service", "ndb-datanode.service"


def process(name: str, unit: str, *ports: int, pid: int = 7) -> dict[str, Any]:
    return {"pid": pid, "name": name, "unit": unit, "ports": list(ports)}


@pytest.mark.parametrize(
    ("found", "unit", "port"),
    [
        (process("mysqld", SQL, 3306), SQL, 3306),
        (process("mysqld", SQL), SQL, 3306),
        (process("mysqld", "mysql.service", 3306), SQL, 3307),
        (process("mariadbd", "mariadb.service"), SQL, 3307),
        (process("ndb_mgmd", MGMD, 1186), SQL, 3306),
        (process("ndbmtd", DATA, 11860), DATA, 0),
        (process("sshd", "ssh.service", 22), DATA, 0),
    ],
    ids=[
        "own",
        "own and starting",
        "on another port",
        "without networking",
        "another kind",
        "own data node",
        "no data node",
    ],
)
def test_no_conflict(found: dict[str, Any], unit: str, port: int) -> None:
    assert foreign_server_problem([found], unit, port) == ""


@pytest.mark.parametrize(
    ("found", "unit", "port", "command"),
    [
        (process("mysqld", "mysql.service", 3306), SQL, "3306", "sudo systemctl disable --now mysql.service"),
        (process("mysqld", "mysql.service"), SQL, 3306, "sudo systemctl disable --now mysql.service"),
        (process("mysqld", "cron.service", 3306), SQL, 3306, "sudo kill 7"),
        (process("proxysql", "", 3306), SQL, 3306, "sudo kill 7"),
        (process("ndb_mgmd", "session-3.scope", 1186), MGMD, 1186, "sudo kill 7"),
        (process("ndbd", "ssh.service", 40000), DATA, 0, "sudo kill 7"),
    ],
    ids=["on the port", "starting", "started by cron", "another program", "management server", "data node"],
)
def test_a_conflict_names_the_process_and_a_safe_command(
    found: dict[str, Any], unit: str, port: int, command: str
) -> None:
    problem = foreign_server_problem([found], unit, port)
    assert problem.startswith(f"found {found['name']} (process 7")
    assert f"'{command}'" in problem


def test_another_port_keeps_the_other_server() -> None:
    assert "ndb_sql_port" in foreign_server_problem([process("mariadbd", "mariadb.service", 3306)], SQL, 3306)
