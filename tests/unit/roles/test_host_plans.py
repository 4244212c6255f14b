"""What the plans of the servers' roles have in common."""

from __future__ import annotations

import re

import pytest
from ansible.template import trust_as_template
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.planning import PlanError
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import options_of

from tests.repository import ROOT
from tests.unit.playbook_tasks import static_tasks, tasks_of
from tests.unit.roles.role_templates import content_of, on_server

ROLES = pytest.mark.parametrize("role", ["zookeeper", "ndb_mgmd", "ndb_datanode", "ndb_sql"])
FOREIGN = {"pid": 7, "unit": "", "ports": []}


@pytest.mark.parametrize("role", ["zookeeper", "ndb_common", "ndb_mgmd", "ndb_datanode", "ndb_sql", "driver_vm"])
def test_a_role_names_its_templates_and_the_functions_that_build_its_files(role):
    directory = ROOT / "roles" / role
    text = "".join(file.read_text(encoding="utf-8") for file in directory.glob("*/*.yml"))
    assert [file.name for file in directory.glob("templates/*") if file.name not in text] == []
    for function, path in re.findall(r"(\w+)\(\) in (plugins/\S+\.py)", text):
        assert f"def {function}(" in (ROOT / path).read_text(encoding="utf-8")


def test_plans_get_private_variables_only_as_arguments():
    texts = {file: file.read_text(encoding="utf-8") for file in ROOT.glob("plugins/module_utils/**/*.py")}
    assert [file for file, text in texts.items() if "_planning import" in text and "__lambdafs_" in text] == []


@ROLES
def test_a_deployed_host_has_nothing_to_do_and_only_an_sql_node_has_its_directories_checked(role):
    roles = on_server(role)
    plan = roles.deployed(role)
    assert (plan["complete"], plan["files"], len(roles.inspections)) == (True, [], 2 if role == "ndb_sql" else 1)
    assert "secret" not in str(plan), "the database password"


@ROLES
def test_every_file_is_compared_and_a_new_host_has_its_directories_checked(role):
    roles = on_server(role)
    paths = {file["path"] for file in roles.plan(role, check=True)["files"]}
    (_inspection, options), (check, _directories) = roles.inspections
    assert (paths, check) == (set(options["files"]), "lambdafs.cluster._directories_check")


def test_ndb_does_not_get_a_directory_of_zookeeper():
    roles = on_server("ndb_datanode", _zookeeper_plan=on_server("zookeeper").plan("zookeeper"))
    roles.plan("ndb_datanode", check=True)
    assert "/data/zookeeper" in roles.inspections[-1][1]["others"]


@pytest.mark.parametrize("role", ["zookeeper", "ndb_datanode"])
def test_check_mode_gives_files_to_root_until_the_user_exists(role):
    owners = [
        on_server(role, ansible_check_mode=on).plan(role, {"user_exists": False})["owner"] for on in (True, False)
    ]
    assert [owner["owner"] == owner["group"] == "root" for owner in owners] == [True, False]


@pytest.mark.parametrize(
    ("role", "given", "found", "names"),
    [
        (
            "zookeeper",
            {"zookeeper_deployments": "many", "zookeeper_tree_prune": "2"},
            {},
            "deployments.*\n.*tree_prune",
        ),
        ("zookeeper", {"zookeeper_tree_prefix": None}, {}, "zookeeper_tree_prefix is empty"),
        ("zookeeper", {"zookeeper_hosts": ["zk-0", "zk-1"]}, {}, "2 ZooKeeper servers"),
        ("zookeeper", {"zookeeper_hosts": ["zk-1"]}, {}, "zk-0 is not in zookeeper_hosts"),
        ("zookeeper", {"zookeeper_hosts": ["zk-0", "zk-1", "zk-9"]}, {}, "zk-9 is not in the inventory"),
        ("zookeeper", {"zookeeper_extra_settings": {"reconfigEnabled": False}}, {}, "reconfigEnabled"),
        ("zookeeper", {}, {"foreign_pids": [7]}, "zookeeper_stop_foreign_server"),
        ("ndb_datanode", {"ndb_common_replicas": "3"}, {}, "multiple of 3"),
        ("ndb_datanode", {"ndb_common_apt_key_fingerprint": "x"}, {}, "ndb_common_apt_key_fingerprint"),
        ("ndb_datanode", {"ndb_datanode_stop_timeout": "30"}, {}, "ndb_datanode_stop_timeout"),
        ("ndb_datanode", {}, {"conflicts": ["mariadb-server"]}, "mariadb-server"),
        ("ndb_datanode", {}, {"processes": [FOREIGN | {"name": "ndbd"}]}, "process 7"),
        (
            "ndb_datanode",
            {},
            {"data_node": {"volume_missing": True, "has_data": False, "device": ""}},
            "no disk with the label",
        ),
        ("ndb_mgmd", {}, {"processes": [FOREIGN | {"name": "ndb_mgmd"}]}, "ndb_common_mgmd_port"),
        ("ndb_sql", {}, {"processes": [FOREIGN | {"name": "mariadbd"}]}, "ndb_sql_port"),
        ("ndb_sql", {"ndb_sql_extra_settings": {"port": 1}}, {}, "ndb_sql_extra_settings holds port"),
    ],
)
def test_only_preflight_rejects_what_cannot_work(role, given, found, names):
    with pytest.raises(PlanError, match=names):
        on_server(role, **given).plan(role, found, check=True)
    assert on_server(role, **given).plan(role, found)["server"], "status.yml and stop.yml must still inspect the host"


@pytest.mark.parametrize(
    ("role", "needed"),
    [
        ("zookeeper", "archive|install_method|preinstalled_home|(conf|data|data_log)_dir|user|restart_asked"),
        ("ndb_datanode", "known_file"),
        ("ndb_sql", "conf_dir"),
    ],
)
def test_an_inspection_needs_only_the_settings_that_locate_the_server(role, needed):
    names = options_of(ROOT / "roles" / role / "meta/argument_specs.yml")
    broken = {name: trust_as_template("{{ typo }}") for name in names if not re.match(f"{role}_({needed})", name)}
    assert on_server(role, **broken).plan(role, render=False)["server"]


@pytest.mark.parametrize("playbook", ["status", "backup", "restore", "stop"])
def test_these_playbooks_render_no_file(playbook):
    of_role = (task for file in ROOT.glob(f"roles/{playbook}/tasks/*.yml") for task in static_tasks(file))
    tasks = [*tasks_of(ROOT / f"playbooks/{playbook}.yml"), *of_role]
    plans = [task.content.get("lambdafs.cluster._host_plan") for task in tasks]
    rendered = {plan["name"] for plan in plans if plan and plan.get("render") != "false"}
    assert any(plans), "those two have no files"
    assert rendered - {"ndb_common", "driver_vm_software"} == set(), "those two have no files"


def test_settings_are_converted_but_a_path_is_left_to_the_host():
    typed = {"zookeeper_heap_mb": "300", "zookeeper_metrics": "no", "zookeeper_data_dir": "~/$HOME"}
    typed["zookeeper_four_letter_words"] = "conf, mntr, srvr"
    plan = on_server("zookeeper", zookeeper_archive=None, **typed).plan("zookeeper", check=True)
    assert "/usr/bin/java -Xmx300m " in content_of(plan, "zookeeper.service")
    assert (len(plan["files"]), plan["settings"]["dataDir"]) == (2, "~/$HOME")


def test_a_computed_size_is_rounded_down():
    plan = on_server("zookeeper", zookeeper_heap_mb=4096 / 3).plan("zookeeper", check=True)
    assert " -Xmx1365m " in content_of(plan, "zookeeper.service")


def test_template_syntax_in_a_setting_stays_text():
    plan = on_server("ndb_sql", ndb_sql_extra_settings={"init_connect": "{{ 1 + 1 }}"}).plan("ndb_sql")
    assert "\ninit_connect = {{ 1 + 1 }}\n" in content_of(plan, "my.cnf")
