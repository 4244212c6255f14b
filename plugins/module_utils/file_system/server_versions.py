# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The versions of the servers that a driver's file system uses, as the running servers report them."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

from ..ndb.sql_connection import PYMYSQL_ERROR, SqlError, SqlServer, text
from ..zookeeper.view import Address, query_servers
from .hopsfs_client_config import WrongConfig, read_client_config, read_database_config

# A version has the form "mysql-9.7.4 ndb-9.7.4"
_DATA_NODES = "SELECT DISTINCT node_version FROM ndbinfo.processes WHERE node_type = 'NDB'"
_TIMEOUT = 5


def server_versions(system: str, conf_dir: str, login_ca: str) -> dict[str, str]:
    """The versions of `ndb`'s data nodes and of λFS's `zookeeper`. One that cannot be queried is empty."""
    of_lambdafs = {"zookeeper": _zookeeper(Path(conf_dir))} if system == "lambdafs" else {}
    return {"ndb": _ndb(Path(conf_dir), login_ca), **of_lambdafs}


def _ndb(conf_dir: Path, login_ca: str) -> str:
    if PYMYSQL_ERROR:
        return ""
    try:
        with closing(SqlServer(read_database_config(conf_dir).login(login_ca, _TIMEOUT))) as server:
            return _joined(text(version).rpartition("ndb-")[2] for (version,) in server.query(_DATA_NODES))
    except (SqlError, WrongConfig):
        return ""


def _zookeeper(conf_dir: Path) -> str:
    try:
        servers = [server.rpartition(":") for server in read_client_config(conf_dir).zookeeper]
    except WrongConfig:
        return ""
    addresses = [Address(host, host, int(port)) for host, _colon, port in servers if port.isdecimal()]
    return _joined(server.version for server in query_servers(addresses, _TIMEOUT))


def _joined(versions: Iterable[str]) -> str:
    """The servers have several versions during a rolling upgrade."""
    return "+".join(sorted(set(versions) - {""}))
