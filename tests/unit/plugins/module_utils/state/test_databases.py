"""Each file system keeps its database, whatever a later run omits, and a new deployment has one for each."""

import json
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.databases import restored_database_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.rules import DATABASE_NAME
from ansible_collections.lambdafs.cluster.plugins.module_utils.state import databases as module
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.databases import (
    TAG,
    database_tags,
    default_databases,
    record_databases,
    recorded_databases,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.records import in_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished.databases import database_problem
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.unfinished.test_plan import CLEAN, evidence, run_of
from tests.unit.problems import assert_names
from tests.unit.roles.role_templates import Roles
from tests.unit.static_hosts import play, write_inventory

LAMBDAFS, HOPSFS = "lambdafs_ndb_database", "lambdafs_hopsfs_database"
USUAL, NEW = "vanilla_hopsfs", "hopsfs_metadata"


def pair(lambdafs, hopsfs):
    return {"lambdafs": lambdafs, "hopsfs": hopsfs}


def of_run(recorded=None, is_new=False, **user):
    """The databases that the roles get, and the file systems whose database is set."""
    defaults = default_databases(database_tags(recorded) if recorded else {}, is_new)
    roles = Roles("settings", **user, __lambdafs_databases=defaults, hostvars={"localhost": user})
    return roles.value("__lambdafs_run_databases"), roles.value("__lambdafs_given_databases")


def problems(run, existing, recorded=None, **user):
    found = evidence(answer=CLEAN | {"file_systems": existing}, tags=database_tags(recorded) if recorded else {})
    return filter(None, [database_problem(run_of(run), found, *of_run(recorded, **user))])


@pytest.mark.parametrize(
    ("deployment", "expected"),
    [
        ({"is_new": True}, pair(USUAL, NEW)),
        ({"is_new": True, LAMBDAFS: "hopsfs"}, pair("hopsfs", NEW)),
        ({}, pair(USUAL, USUAL)),
        ({LAMBDAFS: "a"}, pair("a", "a")),
        ({"recorded": pair("a", "b")}, pair("a", "b")),
        ({"recorded": pair(USUAL, USUAL), "is_new": True}, pair(USUAL, USUAL)),
        ({"recorded": pair("a", "b"), HOPSFS: "c"}, pair("a", "c")),
        ({"driver_vm_databases": pair(USUAL, "c")}, pair(USUAL, "c")),
    ],
)
def test_a_setting_precedes_the_record_and_only_a_new_deployment_gets_two_databases(deployment, expected):
    assert of_run(**deployment)[0] == expected


@pytest.mark.parametrize("run", ["site", "site preflight", "site driver", "start", "scale", "restore", "experiment"])
@pytest.mark.parametrize(
    ("existing", "user", "missing"),
    [
        (["a"], {}, f"{LAMBDAFS} and {HOPSFS}"),
        ([USUAL, "b"], {}, f"{LAMBDAFS} and {HOPSFS}"),
        ([USUAL, "b"], {LAMBDAFS: USUAL}, HOPSFS),
        (["a", "b"], {HOPSFS: "b"}, LAMBDAFS),
        (["a", USUAL], {HOPSFS: USUAL}, LAMBDAFS),
        (["a"], {HOPSFS: "a"}, LAMBDAFS),
    ],
)
def test_without_a_record_a_forgotten_name_is_rejected(run, existing, user, missing):
    assert_names(problems(run, existing, **user), f"or set {missing} to")


@pytest.mark.parametrize(
    ("existing", "user"),
    [
        ([], {}),
        ([USUAL], {}),
        (["a"], {LAMBDAFS: "a"}),
        ([USUAL, "b"], {HOPSFS: "b"}),
        ([USUAL], {HOPSFS: "b"}),
        (["a", "b", "abandoned"], {LAMBDAFS: "a", HOPSFS: "b"}),
    ],
)
def test_without_a_record_the_deployments_own_settings_pass(existing, user):
    assert_names(problems("site", existing, **user))


@pytest.mark.parametrize("run", ["backup", "status", "support_bundle", "restore state", "restore drill"])
def test_a_forgotten_name_stops_no_backup_and_no_report(run):
    assert_names(problems(run, ["a"]))


def test_only_site_switches_a_recorded_database():
    deployment = {"existing": [USUAL, NEW, "abandoned"], "recorded": pair(USUAL, NEW)}
    assert_names(problems("restore", **deployment))
    assert_names(problems("site", **deployment, **{HOPSFS: USUAL}))
    assert_names(problems("restore", **deployment, **{HOPSFS: USUAL}), f"site.yml -e {HOPSFS}={USUAL}")


def test_an_inventory_that_lacks_the_record_is_rejected():
    found = evidence(tags=database_tags(pair(USUAL, NEW)))
    assert f"{HOPSFS} {NEW}, expected {USUAL}" in database_problem(run_of("site"), found, *of_run())


def restore_problems(inodes, saved, recorded, **user):
    tables = [{"database": name, "name": "hdfs_inodes", "rows": rows} for name, rows in inodes.items()]
    backup = {"tables": tables} | ({"file_systems": saved} if saved else {})
    return filter(None, [restored_database_problem(backup, *of_run(recorded, **user))])


@pytest.mark.parametrize(
    ("inodes", "saved", "target", "needed"),
    [
        ({USUAL: 9}, None, pair(USUAL, NEW), pair(USUAL, USUAL)),
        ({USUAL: 9, NEW: 1}, pair(USUAL, USUAL), pair(USUAL, NEW), pair(USUAL, USUAL)),
        ({USUAL: 9, NEW: 9}, pair(USUAL, NEW), pair(USUAL, USUAL), pair(USUAL, NEW)),
    ],
)
def test_a_restore_hides_no_files_from_hopsfs(inodes, saved, target, needed):
    assert_names(restore_problems(inodes, saved, target), f"run site.yml -e {HOPSFS}={needed['hopsfs']},")
    assert_names(restore_problems(inodes, saved, needed))


def test_an_earlier_backup_of_several_databases_needs_their_names():
    inodes = {USUAL: 9, "b": 9}
    assert_names(restore_problems(inodes, None, pair(USUAL, NEW)), HOPSFS)
    assert_names(restore_problems(inodes, None, pair(USUAL, USUAL)), HOPSFS)
    assert_names(restore_problems(inodes, None, pair(USUAL, "b")))
    assert_names(restore_problems(inodes, None, pair(USUAL, USUAL), **{LAMBDAFS: USUAL, HOPSFS: USUAL}))


@settings(derandomize=True, max_examples=50, deadline=None)
@given(*[st.from_regex(DATABASE_NAME, fullmatch=True)] * 2, st.text())
def test_every_valid_name_is_read_back_and_no_text_fails(lambdafs, hopsfs, text):
    assert recorded_databases(database_tags(pair(lambdafs, hopsfs))) == pair(lambdafs, hopsfs)
    assert len(recorded_databases({TAG: text})) in (0, 2)


def test_the_record_is_written_once_and_needs_room(tmp_path, monkeypatch):
    file = str(tmp_path / "records.json")

    def record(databases, check_mode=False):
        params = {"store": {"file": file}, "databases": databases}
        return record_databases(SimpleNamespace(params=params, check_mode=check_mode))["changed"]

    assert [record(pair("a", "b"), check_mode) for check_mode in (True, False, False)] == [True, True, False]
    monkeypatch.setattr(module, "records_of", lambda _task: replace(in_file(file), tags={"other": ""}, room=1))
    with pytest.raises(AnsibleAWSError, match="lambdafs_tags"):
        record(pair("a", "c"))


PLAYBOOK = """
- hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lambdafs_cloud: none
    lambdafs_region: ""
    __lambdafs_scope: {playbook: site, tags: [all], is_complete: true}
    _preflight_account: {resources: {instances: [], security_groups: [], auto_scaling_groups: []}}
    _own_hosts_plan: {problems: [], record: {path: "{{ __lambdafs_state_dir }}/hosts.json"}}
  tasks:
    - ansible.builtin.import_role: {name: lambdafs.cluster.state, tasks_from: deployment.yml}
    - ansible.builtin.include_role: {name: lambdafs.cluster.state, tasks_from: unfinished.yml}
"""


def test_the_role_records_a_new_deployment_and_rejects_a_run_that_ignores_the_record(tmp_path):
    inventory, playbook, state = write_inventory(tmp_path, {}), tmp_path / "site.yml", tmp_path / "state/lambdafs"
    playbook.write_text(PLAYBOOK, encoding="utf-8")
    code, output = play(playbook, inventory, "-e", f"{HOPSFS}=b")
    assert code == 0, output
    (state / "hosts.json").touch()
    code, output = play(playbook, inventory)
    assert code == 2, output
    assert f"{HOPSFS} b, expected {USUAL}" in output, output
    assert recorded_databases(json.loads((state / "records.json").read_bytes())) == pair(USUAL, "b")
