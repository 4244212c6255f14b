"""The report that the role upgrade derives from the running binaries."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.packages import UPGRADED

from tests.unit.roles.role_templates import Roles

OLD, NEW = "/opt/old", "/opt/new"


def zookeeper(name: str, home: str) -> dict[str, Any]:
    """A ZooKeeper server that runs from `home`."""
    server = {"running": True, "command": f"java -cp /etc:{home}/lib/* Main", "classpath": f"{NEW}/lib/*", "home": NEW}
    live = {"servers": [{"version": "3.8.0"}, {"version": "3.8.0"}, {"version": ""}]}
    return {"inventory_hostname": name, "_zookeeper_plan": {"server": server}, "_zookeeper_live": live}


def ndb(name: str, **units: str) -> dict[str, Any]:
    """An NDB VM with binaries that run from these directories."""
    server = {
        "method": "archive",
        "base_dir": NEW,
        "paths": {program: f"{NEW}/bin/{program}" for program in units},
        "units": {
            f"{program}.service": {"running": True, "command": f"{home}/bin/{program} -x", "restart_reasons": []}
            for program, home in units.items()
        }
        | {"other.service": {"running": False, "command": ""}},
    }
    return {"inventory_hostname": name, "_ndb_common_plan": {"server": server}}


def role(*vms: dict[str, Any], **given: Any) -> Roles:
    found = {vm["inventory_hostname"]: vm for vm in vms}
    groups = {
        "zookeeper": [name for name in found if name.startswith("zk")],
        "ndb_mgmd": [name for name in found if name.startswith("mgm")],
        "ndb_datanode": [name for name in found if name.startswith("data")],
    }
    return Roles("upgrade", groups=groups, hostvars=found, **given)


def test_each_tier_reports_its_current_and_target_version() -> None:
    cluster = {"_ndb_sql_cluster": {"nodes": [{"version": "8.4.7"}, {"version": "8.4.6"}, {"version": ""}]}}
    vms = [zookeeper("zk0", NEW), ndb("mgm0", ndb_mgmd=NEW, mysqld=OLD) | cluster, ndb("data0", ndbmtd=OLD)]
    assert role(*vms, _state_unfinished={"upgrading": ["ndb"]}).value("__upgrade_plan.lines") == [
        "ZooKeeper 3.8.0 is unchanged: every server runs /opt/new; set zookeeper_archive to upgrade",
        "NDB 8.4.6 and 8.4.7 will be upgraded to /opt/new on mgm0 (mysqld), data0 (ndbmtd);"
        " resuming an interrupted upgrade",
    ]


@pytest.mark.parametrize(
    ("homes", "old", "beginning"),
    [((OLD, OLD), ["zk0", "zk1"], ["ZooKeeper"]), ((NEW, OLD), ["zk1"], []), ((NEW, NEW), [], [])],
)
def test_a_tier_needs_a_backup_until_some_of_it_is_new(
    homes: tuple[str, str], old: list[str], beginning: list[str]
) -> None:
    roles = role(*(zookeeper(f"zk{index}", home) for index, home in enumerate(homes)))
    assert re.findall(r"zk\d", roles.value("__upgrade_plan.lines[0]")) == old
    assert roles.value("__upgrade_plan.starting") == beginning


def test_a_half_upgraded_tier_does_not_cancel_the_backup_of_another() -> None:
    roles = role(zookeeper("zk0", NEW), zookeeper("zk1", OLD), ndb("data0", ndbmtd=OLD))
    assert roles.value("__upgrade_plan.starting") == ["NDB"]


@pytest.mark.parametrize(("recorded", "starting"), [([], ["NDB"]), (["ndb"], [])])
def test_a_server_that_was_added_with_the_new_version_does_not_cancel_the_backup(recorded, starting):
    roles = role(ndb("mgm0", ndb_mgmd=NEW), ndb("data0", ndbmtd=OLD), _state_unfinished={"upgrading": recorded})
    assert roles.value("__upgrade_plan.starting") == starting


def test_a_tier_without_outdated_servers_is_unchanged():
    assert role(zookeeper("zk0", OLD), ndb("data0", ndbmtd=NEW)).value("__upgrade_plan.unchanged") == ["ndb"]


def openwhisk(action: str | None, origin: str = "", version: str = "1.0.1", wanted: str = "1.0.1") -> dict[str, Any]:
    """A release, and what an upgrade would do; no action where the chart could not be compared."""
    values = {"lambdafsChart": {"digest": "d", "origin": origin}}
    asked = {"skipped": True} if action is None else {"action": action, "chart": f"openwhisk-{wanted}"}
    return {
        "_eks_openwhisk_listed_releases": {"stdout": json.dumps([{"chart": f"openwhisk-{version}"}])},
        "_eks_openwhisk_release_values": {"stdout": json.dumps(values)},
        "_eks_openwhisk_release": asked,
    }


AT_B = {"_eks_openwhisk_git": {"after": "b" * 40}}
RESUMING = "; resuming an interrupted upgrade"


@pytest.mark.parametrize(
    ("found", "line"),
    [
        (openwhisk("upgrade", version="1.0.0"), "OpenWhisk openwhisk-1.0.0 will be upgraded to openwhisk-1.0.1"),
        (
            openwhisk("take over", version="1.0.0"),
            f"OpenWhisk openwhisk-1.0.0 will be upgraded to openwhisk-1.0.1{RESUMING}",
        ),
        (openwhisk("upgrade"), "OpenWhisk openwhisk-1.0.1 keeps its version and gets changed values or files"),
        (
            openwhisk("upgrade", "a" * 40) | AT_B,
            f"OpenWhisk openwhisk-1.0.1 at commit {'a' * 12} will be upgraded to openwhisk-1.0.1 at commit {'b' * 12}",
        ),
        (openwhisk(None) | AT_B, f"OpenWhisk openwhisk-1.0.1 will be upgraded to openwhisk-1.0.1 at commit {'b' * 12}"),
        (
            openwhisk("none"),
            "OpenWhisk openwhisk-1.0.1 is unchanged: chart and values match the settings;"
            " set eks_openwhisk_chart to upgrade",
        ),
        (
            openwhisk("install")
            | {
                "_eks_openwhisk_listed_releases": {"stdout": "[]"},
                "_eks_openwhisk_release_values": {"skipped": True},
            },
            "OpenWhisk will be installed from openwhisk-1.0.1",
        ),
    ],
)
def test_openwhisk_reports_its_current_and_target_chart(found: dict[str, Any], line: str) -> None:
    roles = role(**found)
    assert roles.value("__upgrade_plan.lines") == [line]
    assert roles.value("__upgrade_plan.starting") == []


def test_a_skipped_tier_is_not_reported() -> None:
    assert role({"inventory_hostname": "zk0"}, {"inventory_hostname": "data0"}).value("__upgrade_plan.lines") == []


def test_packages_are_upgraded_to_the_version_in_the_settings() -> None:
    vms = [ndb("mgm0", ndb_mgmd=NEW), ndb("data0", ndbmtd=NEW)]
    for vm in vms:
        vm["_ndb_common_plan"]["server"] |= {"method": "package", "package_version": "8.4.6"}
    (line,) = role(*vms).value("__upgrade_plan.lines")
    assert "unchanged" in line
    assert "set ndb_common_package_version" in line

    vms[1]["_ndb_common_plan"]["server"]["units"]["ndbmtd.service"]["restart_reasons"] = [UPGRADED]
    (line,) = role(*vms, ndb_common_package_version="8.4.7").value("__upgrade_plan.lines")
    assert "upgraded to the packages of 8.4.7 on data0 (ndbmtd)" in line
