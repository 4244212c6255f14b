# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads what one of the user's own machines knows of its deployment's state. Runs there, as root."""

from __future__ import annotations

import pwd
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..file_system.hadoop_config import read_config
from ..file_system.hadoop_files import parse
from ..file_system.hadoop_vm import configured_home
from ..own_teardown.host import Host, text_of
from ..own_teardown.servers import find_servers
from ..vms.installed import read_installed
from ..vms.user_files import read_in_home

_NODE_ID = re.compile(r"(?:--ndb-nodeid=|^Description=SQL node )(\d+)", re.MULTILINE)
_NDB_UNITS = {"ndb_mgmd": "ndb-mgmd.service", "ndb_datanode": "ndb-datanode.service", "ndb_sql": "ndb-sql.service"}
_ADDRESS = re.compile(r"\b\d+\.\d+\.\d+\.\d+\b")
_PASSWORD = "io.hops.metadata.ndb.mysqlserver.password"  # noqa: S105 - the name of a property


def read_host(host: Host) -> dict[str, Any]:
    """The result of the module _own_recovery_info."""
    servers = find_servers(host, read_installed(host.root))
    ids = {
        tier: found[1] for tier, unit in _NDB_UNITS.items() if (found := _NODE_ID.search(servers.units.get(unit, "")))
    }
    for content in servers.data:
        if (number := text_of(content.directory / "myid").strip()).isdecimal():
            ids["zookeeper"] = number
    members = [
        text_of(file)
        for one in servers.configuration
        for pattern in ("config.ini", "zoo.cfg.dynamic*")
        for file in one.directory.glob(pattern)
    ]
    hadoop, key = configured_home(host.path("/etc/profile.d/lambdafs.sh")), host.path("/etc/lambdafs/ssh/id_lambdafs")
    properties = Path(hadoop, "etc/hadoop/ndb-config.properties")
    text = read_config(properties, "properties") if hadoop else None
    account = _owner(key, *([properties] if hadoop else []))
    is_driver = account is not None and host.path("/etc/lambdafs/openwhisk.crt").is_file()
    wskprops = read_in_home(account, ".wskprops").decode(errors="replace") if account and is_driver else ""
    return {
        "ids": {tier: int(number) for tier, number in ids.items()},
        "has_hadoop": bool(hadoop),
        "server_addresses": sorted(set(_ADDRESS.findall("\n".join(members)))),
        "user": account.pw_name if account else "",
        "ndb_password": parse(text, "properties").get(_PASSWORD, "") if text else "",
        "database": parse(text, "properties").get("com.mysql.clusterj.database", "") if text else "",
        "ssh_key": text_of(key),
        # With the key's own comment, which tells a generated key from the user's
        "ssh_public_key": host.run(["ssh-keygen", "-y", "-P", "", "-f", str(key)]) if key.is_file() else "",
        "api_key": api_key(wskprops, text_of(properties.with_name("hdfs-site.xml"))),
    }


def api_key(wskprops: str, hdfs_site: str) -> str:
    """The key in .wskprops, if that names the API that Hadoop uses. Another deployment may share the home."""
    given = dict(re.findall(r"^(APIHOST|AUTH)=(\S+)", wskprops, re.MULTILINE))
    return given.get("AUTH", "") if f">{given.get('APIHOST')}/" in hdfs_site else ""


def _owner(*files: Path) -> pwd.struct_passwd | None:
    """The owner of the first file. Up to 0.8.0, the password's file belonged to root, whatever the login."""
    for file in files:
        with suppress(FileNotFoundError, KeyError):
            if (uid := file.stat().st_uid) or file == files[0]:
                return pwd.getpwuid(uid)
    return None
