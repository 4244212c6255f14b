# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why the role zookeeper must not install or start a server."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..software.archive_names import archive_name

_RESERVED = re.compile(r"(server|weight|group)[.].*|clientPort|dynamicConfigFile")
_NEEDED_WORDS = ("conf", "mntr", "srvr")
# Lets the first start on ZooKeeper 3.4 data write the missing snapshot
_TRUST_EMPTY = "-Dzookeeper.snapshot.trust.empty=true"


def settings_problems(given: Mapping[str, Any]) -> Iterator[str]:
    """Check `method`, `archive`, `checksum`, `four_letter_words`, and `extra_settings` against `fixed_settings`."""
    if given["method"] == "archive":
        if not archive_name(given["archive"]).endswith("-bin"):
            yield (
                f"zookeeper_archive is '{given['archive']}', expected the URL or path of "
                "apache-zookeeper-VERSION-bin.tar.gz"
            )
        if not re.match("[0-9a-f]{128}$", str(given["checksum"])):
            yield f"zookeeper_archive_checksum is '{given['checksum']}', expected the archive's SHA-512 in 128 digits"
    if reserved := [
        key for key in given["extra_settings"] if _RESERVED.fullmatch(key) or key in given["fixed_settings"]
    ]:
        yield (
            f"zookeeper_extra_settings holds {', '.join(reserved)}, expected none of these: the role derives them "
            "from the inventory and its own settings"
        )
    if missing := [word for word in _NEEDED_WORDS if word not in given["four_letter_words"]]:
        yield (
            f"zookeeper_four_letter_words lacks {', '.join(missing)}, expected conf, mntr and srvr: the health checks "
            "use them"
        )


def host_problems(server: Mapping[str, Any], given: Mapping[str, Any]) -> Iterator[str]:
    """Check a host before the installation.

    Args:
        server: the result of _zookeeper_server_info.
        given: `missing_packages`, `preinstalled_home`, `heap_mb`, `jvm_options`, `log_dir` and `stop_foreign_server`.
    """
    if given["missing_packages"] and not server["apt"]:
        yield (
            f"{', '.join(given['missing_packages'])} missing and no apt-get found, expected Debian or Ubuntu, or an "
            "image that has them"
        )
    version = server["version"]
    if version and [int(number) for number in re.findall(r"\d+", version)] < [3, 5]:
        source = "the distribution's package" if server["method"] == "package" else server["home"]
        yield (
            f"{source} is ZooKeeper {version}, expected 3.5 or newer, since older versions cannot change their "
            "members: set zookeeper_install_method to archive, and zookeeper_archive and zookeeper_archive_checksum "
            "to Apache's archive, or use Ubuntu 24.04 or Debian 12"
        )
    if server["method"] == "preinstalled" and not server["installed"] and not version:
        yield (
            f"no ZooKeeper found in {given['preinstalled_home']}/lib, expected one: choose another "
            "zookeeper_install_method"
        )
    if given["heap_mb"] >= server["memory_mb"]:
        yield f"zookeeper_heap_mb is {given['heap_mb']}, expected less than the VM's {server['memory_mb']} MiB"
    lacks_snapshot = server["data"]["logs_alone"] and _TRUST_EMPTY not in given["jvm_options"]
    if lacks_snapshot and server["configuration"]["members"]:
        yield (
            f"{given['log_dir']} holds transactions of a member that has lost its snapshots, expected both or neither: "
            f"run 'systemctl stop zookeeper' there, rename {given['log_dir']}/version-2 and version-2 in "
            "zookeeper_data_dir if that exists, and run site.yml again"
        )
    elif lacks_snapshot:
        yield (
            f"{given['log_dir']} holds transactions without a snapshot, as ZooKeeper 3.4 leaves them; expected one, "
            f"since newer servers do not start without it: set zookeeper_jvm_options to [{_TRUST_EMPTY}] for one run"
        )
    if server["foreign_unit"] and not given["stop_foreign_server"]:
        yield (
            f"{server['foreign_unit']} defines zookeeper.service, expected no such unit: use another host, or set "
            "zookeeper_stop_foreign_server to have that server stopped and its unit overridden"
        )
    elif server["foreign_pids"] and not given["stop_foreign_server"]:
        yield (
            "a ZooKeeper server that zookeeper.service did not start runs as process "
            f"{', '.join(map(str, server['foreign_pids']))}: stop it, or set zookeeper_stop_foreign_server to have it "
            "stopped"
        )


def zookeeper_join_problems(
    server: Mapping[str, Any], live: Mapping[str, Any], given: Mapping[str, Any]
) -> Iterator[str]:
    """Check a new server before its first start.

    Args:
        server: the result of _zookeeper_server_info.
        live: the result of zookeeper_info.
        given: its `id`, `data_dir` and `log_dir`, the servers that are `absent` from the run, and `mixed_data`.
    """
    if live["quorum"]:
        if not (server["data"]["blank"] or server["configuration"]["members"] or given["id"] in live["member_ids"]):
            yield (
                f"{given['data_dir']} holds data of another ensemble, expected none on a server that joins: "
                f"move {given['data_dir']}/version-2 and {given['log_dir']}/version-2 away"
            )
        return
    if given["absent"]:
        yield (
            f"there is no quorum and {', '.join(given['absent'])} are not in this run, expected all servers at a first "
            "start: run without --limit"
        )
    if given["mixed_data"]:
        yield (
            "there is no quorum and only some of the new servers hold data, expected data on all or none: start with "
            "one server in zookeeper_hosts that holds data, and add the others afterwards"
        )


def zookeeper_replacement_problems(hosts: Mapping[str, Mapping[str, Any]]) -> Iterator[str]:
    """Check that the members with data are a quorum, without which the others cannot join again.

    Args:
        hosts: by host of the play, its `plan`.
    """
    plans = {name: host["plan"] for name, host in hosts.items() if host["plan"]}
    members = {name: set(plan["server"]["configuration"]["member_ids"]) for name, plan in plans.items()}
    blank = {plan["id"]: name for name, plan in plans.items() if plan["server"]["data"]["blank"]}
    remaining = {name: ids for name, ids in members.items() if ids and name not in blank.values()}
    if remaining and all(2 * len(ids - blank.keys()) <= len(ids) for ids in remaining.values()):
        _conf_dir, *directories = plans[min(remaining)]["directories"]
        yield (
            f"{', '.join(blank.values())} have no ZooKeeper data, and {', '.join(remaining)} alone have no quorum; "
            "expected most members to have their data: bring a lost member back. To start a new ensemble instead, run "
            f"'systemctl stop zookeeper' on {', '.join(remaining)}, rename "
            f"{' and '.join(f'{one}/version-2' for one in directories)} there, and run site.yml again. It recreates "
            "the NameNodes' znodes; the file systems are in NDB"
        )


def zookeeper_ensemble_problems(live: Mapping[str, Any], ids: Sequence[int], tree: Mapping[str, Any]) -> Iterator[str]:
    """Compare the members with the inventory's `ids`. `tree` is the result of zookeeper_tree in check mode."""
    if list(live["member_ids"]) != list(ids):
        found, wanted = (", ".join(map(str, numbers)) for numbers in (live["member_ids"], ids))
        yield (
            f"the ensemble's members are {found}, expected {wanted}: run the configure stage to add servers, or "
            "remove_member with zookeeper_leaving_ids to remove servers"
        )
    if missing := tree.get("created"):
        yield (
            f"{len(missing)} of {tree['wanted']} znodes missing: {' '.join(missing)}, expected none: run the role's "
            "entry point tree"
        )
