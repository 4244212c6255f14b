"""Templates and variables of driver_vm and hopsfs_namenode."""

from __future__ import annotations

import os
import shlex
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.unit.roles.role_templates import Roles

CHECKSUM = "sha256:" + "0123456789ab" + "c" * 52
ADDRESSES = {"driver": "10.0.1.7", "client": "10.0.1.8", "zk-1": "10.0.2.2", "zk-0": "10.0.2.1", "manager": "10.0.3.1"}
GROUPS = {
    "driver_lambdafs": ["driver"],
    "client_lambdafs": ["client"],
    "zookeeper": ["zk-1", "zk-0"],
    "ndb_mgmd": ["manager"],
    "namenode_hopsfs": [],
}


def roles(host: str = "driver", system: str = "lambdafs", found: Any = None, **given: Any) -> Roles:
    """The roles on one host of a small deployment, with its plan."""
    hostvars = {
        name: {"private_ip_address": address, "instance_id": f"i-{name}", "lambdafs_index": "0"}
        for name, address in ADDRESSES.items()
    }
    made = Roles(
        "settings",
        "driver_vm",
        **{
            "inventory_hostname": host,
            "groups": GROUPS,
            "hostvars": {**hostvars, "localhost": {"lambdafs_openwhisk_api_host": "balancer.example"}},
            "private_ip_address": ADDRESSES[host],
            "driver_vm_system": system,
            "lambdafs_ndb_password": "secret",
            "lambdafs_state_dir": "/nonexistent/state",
            "lambdafs_hopsfs_database": "hopsfs",
            **given,
        },
    )
    made.plan("driver_vm", found)
    return made


def plan(*arguments: Any, **given: Any) -> dict[str, Any]:
    return roles(*arguments, **given).variables["_driver_vm_plan"]


def login(profile: str, tmp_path: Path, *names: str) -> list[str]:
    """Variables of a shell that has read the profile."""
    path = tmp_path / "lambdafs.sh"
    path.write_text(profile, encoding="utf-8")
    shell = subprocess.run(
        ["sh", "-eu", "-c", '. "$0"; for name; do eval "echo \\"\\$$name\\""; done', str(path), *names],
        env={"PATH": "/bin:/usr/bin"},
        capture_output=True,
        check=True,
        text=True,
    )
    return shell.stdout.splitlines()


def test_a_login_shell_finds_hadoop_and_java(tmp_path: Path) -> None:
    """The profile comes from lambdafs.sh.j2."""
    profile = plan(driver_vm_ndb_client_archive="x.tar", driver_vm_library_path=["/own"])["profile"]["content"]
    home, conf, java, path, libraries, classes = login(
        profile, tmp_path, "HADOOP_HOME", "HADOOP_CONF_DIR", "JAVA_HOME", "PATH", "LD_LIBRARY_PATH", "CLASSPATH"
    )
    assert (home, conf, java) == ("/opt/hadoop-lambdafs", "/opt/hadoop-lambdafs/etc/hadoop", "/usr/lib/jvm/java 8")
    assert path == "/usr/lib/jvm/java 8/bin:/opt/hadoop-lambdafs/bin:/opt/hadoop-lambdafs/sbin:/bin:/usr/bin"
    assert libraries == "/opt/ndb-client-lambdafs/lib:/opt/hadoop-lambdafs/lib/native:/own"
    assert classes.split(":")[:3] == [conf, f"{home}/share/hadoop/common/lib/*", f"{home}/share/hadoop/common/*"]


def test_ssh_uses_the_deployment_key_for_the_other_vms(tmp_path: Path) -> None:
    path = tmp_path / "config"
    path.write_text(plan()["ssh_block"]["text"], encoding="utf-8")
    shown = {
        address: subprocess.run(
            ["ssh", "-G", "-F", str(path), address], capture_output=True, check=True, text=True
        ).stdout.splitlines()
        for address in (ADDRESSES["client"], ADDRESSES["driver"])
    }
    ours = {
        "user ubuntu",
        "identityfile /home/ubuntu/.ssh/id_lambdafs",
        "identitiesonly yes",
        "userknownhostsfile /home/ubuntu/.ssh/known_hosts_lambdafs",
        "stricthostkeychecking true",
    }
    assert ours <= set(shown[ADDRESSES["client"]])
    assert not ours & set(shown[ADDRESSES["driver"]]) - {"user ubuntu"}


def test_the_configuration_follows_the_inventory() -> None:
    facts = roles().value("_driver_vm_facts")
    assert facts["zookeeper"] == ["10.0.2.1:2181", "10.0.2.2:2181"]
    assert facts["endpoint"] == "https://balancer.example/api/v1/web/whisk.system/default/namenode"
    assert facts["ndb_connectstring"] == "10.0.3.1:1186"
    assert (facts["ndb_sql_host"], facts["ndb_password"]) == ("10.0.3.1", "secret")
    assert facts["ndb_database"] == "vanilla_hopsfs"
    assert facts["namenodes"] == []
    assert roles(system="hopsfs").value("_driver_vm_facts.ndb_database") == "hopsfs"


def test_an_address_that_is_not_known_gives_no_endpoint() -> None:
    assert roles(driver_vm_openwhisk_api_host="").value("_driver_vm_facts.endpoint") == ""


def unit(**given: Any) -> dict[str, list[str]]:
    """The settings of a NameNode's unit; a name may have several values."""
    made = roles(system="hopsfs", **given)
    namenode = Roles("hopsfs_namenode").variables
    text = Roles(**{**made.variables, **namenode, **given}).render("hopsfs_namenode", "hopsfs-namenode.service.j2")
    settings: dict[str, list[str]] = {}
    for line in text.splitlines():
        name, equals, value = line.partition("=")
        if equals and not line.startswith("#"):
            settings.setdefault(name, []).append(value)
    return settings


@pytest.mark.parametrize(("end", "status"), [("exit 1", 1), ("kill -TERM 0", 143)])
def test_a_namenode_logs_its_last_line_without_the_password(tmp_path, end, status) -> None:
    hdfs = tmp_path / "hdfs"
    script = f"trap 'echo a.password=s3cret, b=1 >&2' EXIT; trap 'exit 143' TERM; echo $1; read _; {end}"
    hdfs.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    hdfs.chmod(0o700)
    command = shlex.split(unit()["ExecStart"][0].replace("/opt/hadoop-hopsfs/bin", str(tmp_path)))
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, process_group=0) as service:
        assert service.stdout.readline() == b"namenode\n"
        service.stdin.close()
        assert service.wait() == status
        os.set_blocking(service.stdout.fileno(), False)  # systemd now kills what is left
        assert service.stdout.read() == b"a.password=***, b=1\n"


def test_a_namenode_runs_in_the_foreground_of_its_unit() -> None:
    settings = unit()
    assert settings["User"] == ["root"]
    assert settings["Restart"] == ["on-failure"]
    assert '"JAVA_HOME=/usr/lib/jvm/java 8"' in settings["Environment"]
    assert '"HDFS_NAMENODE_OPTS=-XX:MaxRAMFraction=2"' in settings["Environment"]
    [copied] = settings["ExecStartPre"]
    assert copied.split()[2:] == [
        *(
            f"/opt/hadoop-hopsfs/etc/hadoop/{name}"
            for name in ("hdfs-site.xml", "core-site.xml", "ndb-config.properties")
        ),
        "/etc/systemd/system/hopsfs-namenode.service",
    ]
    assert settings["RuntimeDirectoryMode"] == ["0700"]


def test_a_namenode_unit_has_the_jvm_options_and_records_its_versions() -> None:
    settings = unit(
        hopsfs_namenode_heap_mb=4096,
        hopsfs_namenode_jvm_options=["-XX:+UseG1GC"],
        driver_vm_hopsfs_archive="/a.tar.gz",
        driver_vm_hopsfs_archive_checksum=CHECKSUM,
    )
    assert '"HDFS_NAMENODE_OPTS=-Xmx4096m -XX:+UseG1GC"' in settings["Environment"]
    assert settings["X-Versions"] == ["/opt/hadoop-hopsfs-0123456789ab"]


def test_jvm_options_are_passed_verbatim() -> None:
    given = '-XX:OnError="gcore %p" -Dpath=C:\\tmp'
    settings = unit(hopsfs_namenode_jvm_options=[given])
    [found] = [value for value in settings["Environment"] if "HDFS_NAMENODE_OPTS" in value]
    assert found == '"HDFS_NAMENODE_OPTS=-XX:MaxRAMFraction=2 -XX:OnError=\\"gcore %%p\\" -Dpath=C:\\\\tmp"'


def test_the_library_path_ends_with_the_directories_that_the_host_needs() -> None:
    planned = plan(found={"library_dirs": ["/usr/lib"]}, driver_vm_library_path=["/own"])
    for name in ("JAVA_LIBRARY_PATH", "LD_LIBRARY_PATH"):
        assert planned["environment"][name] == "/opt/hadoop-lambdafs/lib/native:/own:/usr/lib"


@pytest.mark.parametrize(
    ("needed", "given", "expected"),
    [
        (["-XX:-A"], {}, "-XX:-A"),
        (["-XX:-A"], {"JAVA_TOOL_OPTIONS": "-Db"}, "-XX:-A -Db"),
        ([], {"JAVA_TOOL_OPTIONS": "-Db"}, "-Db"),
    ],
)
def test_every_jvm_gets_the_options_that_it_needs_before_the_users(
    tmp_path: Path, needed: list[str], given: dict[str, str], expected: str
) -> None:
    planned = plan(found={"java_options": needed}, driver_vm_environment=given)
    assert planned["environment"]["JAVA_TOOL_OPTIONS"] == expected
    assert login(planned["profile"]["content"], tmp_path, "JAVA_TOOL_OPTIONS") == [expected]


def test_a_java_that_needs_no_options_gets_none() -> None:
    planned = plan()
    assert "JAVA_TOOL_OPTIONS" not in [
        *planned["environment"],
        *planned["profile"]["content"].replace("=", " ").split(),
    ]


def test_hadoop_scripts_get_the_class_path_and_library_path() -> None:
    given = unit(
        driver_vm_class_path=["/srv/ndb/*"],
        driver_vm_library_path=["/srv/native"],
        driver_vm_environment={"HADOOP_HEAPSIZE_MAX": "4g"},
    )["Environment"]
    assert '"HADOOP_HEAPSIZE_MAX=4g"' in given
    assert '"HADOOP_CLASSPATH=/srv/ndb/*"' in given
    assert '"HADOOP_USER_NAME=root"' in given
    [libraries] = [value for value in given if "JAVA_LIBRARY_PATH" in value]
    assert libraries.endswith(':/srv/native"')


@pytest.mark.parametrize(
    ("system", "given", "expected"),
    [
        ("hopsfs", {}, {"metadatacache.enabled": "false", "dfs.namenode.handler.count": "200"}),
        (
            "hopsfs",
            {"lambdafs_hopsfs_cache": "yes", "lambdafs_size": "trial"},
            {"metadatacache.enabled": "true", "dfs.namenode.handler.count": "32"},
        ),
        (
            "lambdafs",
            {},
            {
                "serverless.invoker.randomhttp.enabled": "true",
                "serverless.invoker.randomhttp.chance": "0.01",
                "serverless.straggler.mitigation.enabled": "false",
                "serverless.metadatacache.enabled": "false",
            },
        ),
        ("lambdafs", {"lambdafs_namenode_cache": "yes"}, {"serverless.metadatacache.enabled": "true"}),
        (
            "lambdafs",
            {"lambdafs_namenode_cache": "no", "__lambdafs_measures_cache": True},
            {"serverless.metadatacache.enabled": "true"},
        ),
        (
            "lambdafs",
            {"lambdafs_random_http_percent": "0", "lambdafs_straggler_mitigation": "true"},
            {"serverless.invoker.randomhttp.enabled": "false", "serverless.straggler.mitigation.enabled": "true"},
        ),
        ("lambdafs", {"lambdafs_random_http_percent": "0.7"}, {"serverless.invoker.randomhttp.chance": "0.007"}),
    ],
)
def test_settings_that_benchmarks_depend_on_reach_hdfs_site(
    system: str, given: dict[str, Any], expected: dict[str, str]
) -> None:
    properties = roles(system=system, **given).value("__driver_vm_hadoop_files")[0]["properties"]
    assert {name: properties[name] for name in expected} == expected


@pytest.mark.parametrize(
    ("system", "wanted", "routed", "announced", "pending"),
    [
        ("lambdafs", False, "", "198.18.0.7", False),
        ("lambdafs", True, "", "10.0.1.7", True),
        ("lambdafs", True, "10.0.1.7", "10.0.1.7", False),
        ("lambdafs", True, "10.0.1.7", "198.18.0.7", True),
        ("lambdafs", False, "10.0.1.7", "10.0.1.7", True),
        ("hopsfs", True, "", "198.18.0.7", False),
    ],
)
def test_the_routing_rule_follows_its_setting(
    system: str, wanted: bool, routed: str, announced: str, pending: bool
) -> None:
    found = {"routed_address": routed, "announced_address": announced}
    made = roles(system=system, found=found, driver_vm_announce_private_ip=wanted)
    assert made.value("__driver_vm_steps.route") is pending
    assert made.value("_driver_vm_plan.query.client_address") == (
        "10.0.1.7" if system == "lambdafs" and not wanted else ""
    )


@pytest.mark.parametrize(
    ("given", "permissions"),
    [
        ({}, ("alice", "root", "0640")),
        ({"hopsfs_namenode_user": "hdfs"}, ("alice", "root", "0640")),
        ({"hopsfs_namenode_user": "hdfs", "group_names": ["namenode_hopsfs"]}, ("root", "users", "0640")),
        ({"lambdafs_cloud": "aws"}, ("root", "users", "0640")),
    ],
)
def test_the_primary_group_on_own_machines_cannot_read_the_password(given: Any, permissions: Any) -> None:
    login = {"lambdafs_cloud": "none", "lambdafs_ssh_user": "alice", "__lambdafs_host": {"group": "users"}}
    file = roles(**login | {"group_names": []} | given).value("__driver_vm_hadoop_files")[-1]
    assert (file["group"], file["mode"]) == permissions[1:]
    assert file["owner"] == permissions[0]
