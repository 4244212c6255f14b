"""What each playbook does about unfinished operations, and that its advice leads to a finished deployment."""

from __future__ import annotations

import json
import re
import shlex
from dataclasses import replace
from functools import partial
from itertools import combinations
from pathlib import Path

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.marks import read_marks
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import SqlError
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.operation_tags import (
    HIDDEN,
    read_record,
    tags_to_finish,
    tags_to_start,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished.findings import Evidence, Stage, findings
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished.plan import plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished.table import Run, decide
from ansible_collections.lambdafs.cluster.plugins.modules._ndb_marks_info import ARGUMENT_SPEC
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.next_commands import playbook_command

from tests.repository import ROOT
from tests.unit.playbook_tasks import ENTRY_POINTS, tasks_of

NOWHERE = Path("/nonexistent")
CLEAN = {"serves": True, "restoring": False, "note": "", "old_password": False}
WAY_BACK = {"backup_name": "before-restore-1", "backup_location": "/b", "backup_cluster": "c"}
RESTORING = CLEAN | {"restoring": True, "note": json.dumps(WAY_BACK)}
MARKS = {
    "restore": {"Unfinished:restore": "namenodes"},
    "upgrade": {"Unfinished:upgrade": "ndb", "Unfinished:upgrade:ndb_common_archive": "/new.tgz"},
    "rotation": {"Unfinished:rotation": "ndb_password"},
    "experiment": {"Unfinished:experiment": "groups settings", "Unfinished:experiment:experiment_file": "my.yml"},
    "cache": {"Unfinished:experiment": "groups lambdafs_cache settings"},
    "resize": {"Sizing:ndb_datanode": "count=1 instance_type=r5.large"},
}


def evidence(*operations, answer=CLEAN, state="running", **changes):
    vm = {"id": "i-0", "state": state, "instance_type": "m5.large", "tags": {"Component": "Data", "Index": "0"}}
    tags = {key: value for name in operations for key, value in MARKS[name].items()}
    tiers = [{"name": "ndb_datanode", "component": "Data", "count": 1}]
    answers = {"manager": answer} if state == "running" else {}
    return replace(Evidence("c", tags, [vm], tiers, answers, NOWHERE, NOWHERE), **changes)


def run_of(text):
    playbook, _, tags = text.partition(" ")
    return Run(playbook, frozenset((tags or "all").split(",")), is_complete=not tags, may_restart=True)


def command(playbook, variables):
    given = (f"-e {name}={value}" for name, value in variables.items() if value is not None)
    return " ".join(["ansible-playbook", playbook, *given])


def planned(text, found, checkpoint="only", **settings):
    return plan(run_of(text), found, settings, command, checkpoint)


def advice(text):
    """The run and the variables of the command in the last line."""
    program, playbook, *words = shlex.split(text.splitlines()[-1])
    assert program == "ansible-playbook"
    tags = words[words.index("--tags") + 1] if "--tags" in words else ""
    return f"{playbook} {tags}".strip(), dict(word.split("=") for word in words if "=" in word)


# One letter for each Stage: Finish, Proceed, Repair or Stop
@pytest.mark.parametrize(
    ("run", "row"),
    {
        "site": "SSFFPFFPPPF",
        "start": "RRFFPFFPPPF",
        "site ndb": "RRPPPPPPPPP",
        "site driver": "SSSPPPPPPPP",
        "site openwhisk": "SSSPPPPPPPP",
        "site namenodes": "SSSPPPPPPPP",
        "site service": "SSSPPPPPPPP",
        "start driver": "SSSPPPPPPPP",
        "site zookeeper": "PPPPPPPPPPP",
        "site compute,eks": "PPPPPPPPPPP",
        "scale": "SSSPPPPPPPP",
        "scale scaling": "PPPPPPPPPPP",
        "namenode_jar": "SSSPPPPPPPP",
        "verify": "SSSPPSPPPSP",
        "verify ndb": "SSSPPPPPPPP",
        "backup": "SPPPPPPPPPP",
        "restore": "FFPPPPPPPPP",
        "restore namenodes": "SFPPPPPPPPP",
        "restore drill": "PPPPPPPPPPP",
        "restore state": "PPPPPPPPPPP",
        "rolling_restart": "SPPSPPPPPPP",
        "upgrade": "SSSFPPPPPPP",
        "upgrade zookeeper": "SSSFPPPPPPP",
        "renew": "SSFPFPPPPPP",
        "benchmark": "SSSSPSSPPSS",
        "experiment": "SSSSPSFFPSS",
        "experiment abandon": "SSSSPFFFPSS",
        "verify openwhisk": "SSSPPSPPPPP",
        "status": "PPPPPPPPPPP",
    }.items(),
)
def test_the_decision_table(run, row):
    assert "".join(decide(run_of(run), stage, False).name[0] for stage in Stage) == row


def test_every_playbook_checks_unless_it_is_independent_of_the_operations():
    gate = ROOT / "roles/state/tasks/unfinished.yml"
    checking = {name for name in ENTRY_POINTS if gate in {one.file for one in tasks_of(ROOT / f"playbooks/{name}.yml")}}
    assert set(ENTRY_POINTS) - checking == {"awx", "export_software", "iam_policy", "monitoring", "stop", "teardown"}
    assert [name for name in checking if not planned(name, evidence("resize"))["notice"]] == []


def test_the_restart_after_a_reformat_stays_pending_unless_the_run_is_complete():
    found = evidence(tags=tags_to_start({}, "reformat", ["lambdafs"], {}))
    assert advice(planned("benchmark", found)["refusal"]) == ("site", {})
    partial = planned("site driver", found)
    assert (partial["stale_caches"], partial["finished_by_site"]) == (["lambdafs"], {})
    assert "lambdafs" in planned("site", found)["finished_by_site"]["reformat"]


def test_a_finished_deployment_needs_one_check_and_prints_nothing():
    found = planned("site", evidence(), "first")
    assert [key for key, value in found.items() if value] == []


def test_a_playbook_that_the_users_tags_skip_is_not_stopped():
    assert plan(Run("site", frozenset(), False), evidence(answer=RESTORING), {}, command)["refusal"] == ""


def test_the_restore_of_an_earlier_release_has_no_tag_and_is_found():
    problem = planned("site", evidence(answer=RESTORING), "first")["refusal"]
    assert advice(problem) == ("restore", WAY_BACK | {"confirm_restore": "c"})


@pytest.mark.parametrize("note", ["", "{}", "any text", "7"])
def test_a_marker_without_a_backup_gives_the_newest(note):
    problem = planned("scale", evidence(answer=RESTORING | {"note": note}))["refusal"]
    assert advice(problem) == ("restore", {"confirm_restore": "c"})
    assert "newest" in problem


@pytest.mark.parametrize("answer", [RESTORING | {"note": None}, CLEAN | {"serves": False}, {"problem": "timed out"}])
def test_no_restore_is_advised_while_its_backup_is_unknown(answer):
    found = evidence("restore", answer=answer)
    assert advice(planned("scale", found, "first")["refusal"]) == ("start", {})
    first = planned("site", found, "first")
    assert (first["refusal"], first["needs_second_check"]) == ("", True)


def test_the_disk_of_a_stopped_sql_node_does_not_overrule_a_running_one():
    answers = {"old": RESTORING | {"serves": False, "note": None}, "new": CLEAN}
    assert findings(evidence(answers=answers)) == []


@pytest.mark.parametrize(("run", "refused"), [("scale", True), ("site driver", True), ("backup", False)])
def test_namenodes_do_not_start_without_proof(run, refused):
    found = evidence(answer={"problem": "timed out"})
    assert planned(run, found, "first")["refusal"] == ""
    assert ("manager: timed out" in planned(run, found, "second")["refusal"]) == refused


def test_the_advice_undoes_the_sizing_of_the_refused_run():
    problem = planned("site", evidence("resize", answer=RESTORING), "first", lambdafs_ndb_datanode_count=4)["refusal"]
    assert advice(problem)[1]["lambdafs_ndb_datanode_count"] == "1"


def test_a_stop_that_reached_only_the_auto_scaling_groups_fails_verify():
    stopped = {"max_size": 0, "tags": {"SizeBeforeStop": "0 2"}}
    assert advice(planned("verify", evidence(scaling_groups=[stopped]))["refusal"]) == ("start", {})
    assert findings(evidence(scaling_groups=[stopped | {"max_size": 8}])) == []
    assert findings(evidence(scaling_groups=[stopped], state="stopped")) == []


@pytest.mark.parametrize("run", ["site", "start"])
def test_a_run_that_only_restores_the_settings_of_an_experiment_prints_the_command_that_resumes_it(run):
    assert advice(planned(run, evidence("experiment"))["notice"]) == ("experiment", {"experiment_file": "my.yml"})


@pytest.mark.parametrize(
    "run", ["backup", "benchmark", "experiment", "experiment abandon", "renew", "restore", "rolling_restart", "upgrade"]
)
def test_the_next_playbook_turns_the_cache_off_before_it_proceeds_or_stops(run):
    found = planned(run, evidence("experiment", "cache"))
    assert (found["caches_to_turn_off"], found["refusal"]) == (["lambdafs"], "")


@pytest.mark.parametrize(("run", "before"), [("scale", "first"), ("site ndb", "first"), ("namenode_jar", "only")])
def test_some_playbooks_turn_the_cache_off_at_their_second_check(run, before):
    first, second = (planned(run, evidence("cache"), checkpoint) for checkpoint in (before, "second"))
    assert (first["caches_to_turn_off"], first["needs_second_check"]) == ([], True)
    assert second["caches_to_turn_off"] == ["lambdafs"]


def test_a_complete_site_turns_the_cache_off_by_its_own_steps():
    found = planned("site", evidence("cache"), "second")
    assert found["caches_to_turn_off"] == []
    assert "lambdafs_cache" in found["finished_by_site"]["experiment"]


@pytest.mark.parametrize(
    ("run", "is_refused"), [("status", False), ("backup", False), ("verify", True), ("experiment", True)]
)
def test_a_run_that_may_not_restart_the_namenodes_names_the_cache(run, is_refused):
    found = plan(Run(run, may_restart=run in ("status", "verify")), evidence("experiment", "cache"), {}, command)
    assert found["caches_to_turn_off"] == []
    assert bool(found["refusal"]) == is_refused
    assert "λFS's NameNodes" in found["notice"]
    assert advice(found["notice"]) == ("experiment", {"experiment_file": "my.yml"})


@pytest.mark.parametrize(
    "found",
    [
        evidence("cache", "restore"),
        evidence("cache", "rotation"),
        evidence("cache", state="stopped"),
        evidence("cache", answer={"problem": "timed out"}),
        evidence(tags=MARKS["cache"] | {"Sizing:metadata": "namenode_deployments=2"}),
    ],
)
def test_no_namenode_restarts_unless_that_is_safe(found):
    assert planned("backup", found, lambdafs_namenode_deployments=4)["caches_to_turn_off"] == []


@pytest.mark.parametrize(("clients", "expected"), [(1, []), (3, ["2 billed VMs"])])
def test_only_the_vms_that_an_experiment_has_added_are_reported(clients, expected):
    sizes = json.dumps({"client_lambdafs": 1, "client_hopsfs": 2, "namenode_hopsfs": 0})
    found = evidence(tags=MARKS["experiment"] | {"Unfinished:experiment:groups": sizes})
    vms = [{"state": state, "tags": {"Component": "LambdaFSClientVM"}} for state in ["running"] * clients + ["stopped"]]
    notice = planned("backup", replace(found, instances=[*found.instances, *vms]))["notice"]
    assert re.findall(r"\w+ \w+ VMs?", notice) == expected


@pytest.mark.parametrize(("file", "continues"), [("my.yml", True), ("./my.yml", True), ("other.yml", False)])
def test_only_the_same_experiment_claims_to_continue(file, continues):
    notice = planned("experiment", evidence("experiment"), experiment_file=file)["notice"]
    assert ("continues" in notice) == continues
    assert ("abandons my.yml" in notice) == (not continues)


def test_the_advice_lacks_the_variables_of_the_refused_benchmark():
    given = ["benchmark_name=write lambdafs_size=trial", '{"benchmark_threads": 3}']
    real = partial(playbook_command, {"args": ["benchmark.yml"], "extra_vars": given}, {}, [])
    problem = plan(Run("benchmark"), evidence("experiment"), {}, real)["refusal"]
    assert problem.endswith("lambdafs.cluster.experiment -e lambdafs_size=trial -e experiment_file=my.yml")


def test_a_confirmed_site_finishes_a_resize():
    assert advice(planned("site", evidence("resize"))["notice"]) == ("site", {"confirm_resize": "c"})
    assert decide(Run("site", confirms_resize=True), Stage.TYPES_DIFFER, False).name == "FINISH"


@pytest.mark.parametrize("run", ["site", "start", "upgrade", "site ndb"])
def test_an_upgrade_does_not_go_back_by_default(run):
    assert advice(planned(run, evidence("upgrade"))["refusal"]) == ("upgrade ndb", {"ndb_common_archive": "/new.tgz"})
    assert planned(run, evidence("upgrade"), ndb_common_archive="/fixed.tgz")["refusal"] == ""


@pytest.mark.parametrize(("run", "parts"), [("site", ["ndb"]), ("upgrade", ["ndb"]), ("restore", [])])
def test_only_a_run_that_installs_servers_continues_an_upgrade(run, parts):
    assert planned(run, evidence("upgrade"))["upgrading"] == parts


def test_a_hidden_setting_is_reported_but_not_given():
    tags = tags_to_start({}, "upgrade", ["ndb"], {"ndb_common_archive": "x" * 257})
    problem = planned("site", evidence(tags=tags))["refusal"]
    assert advice(problem) == ("upgrade ndb", {})
    assert "add ndb_common_archive" in problem
    assert HIDDEN not in problem


class Deployment:
    """A model in which runs that are not refused do their work."""

    def __init__(self, operations, state):
        self.operations, self.state = set(operations), state

    def evidence(self):
        answer = RESTORING if "tables" in self.operations else CLEAN
        return evidence(*self.operations - {"tables"}, answer=answer, state=self.state)

    def play(self, run, variables):
        """Return the error message."""
        playbook = run.split()[0]
        if playbook in ("site", "start"):
            found = planned(run, self.evidence(), "first", **variables)
            if not found["refusal"]:
                self.state = "running"
                found = planned(run, self.evidence(), "second", **variables)
            done = {*found["finished_by_site"], *(["resize"] if "confirm_resize" in variables else [])}
        else:
            found = planned(run, self.evidence(), **variables)
            assert found["refusal"] or self.state == "running", "this playbook needs running VMs"
            done = {"restore": {"restore", "tables"}, "renew": {"rotation"}}.get(playbook, {playbook})
        done |= {"cache"} if "experiment" in done else set()
        if not found["refusal"]:
            self.operations -= done
        return found["refusal"]


@pytest.mark.parametrize("state", ["running", "stopped"])
def test_following_the_advice_finishes_any_combination(state):
    names = [*MARKS, "tables"]
    for operations in (one for size in range(len(names) + 1) for one in combinations(names, size)):
        deployment, problem = Deployment(operations, state), ""
        for _step in range(len(operations) + 1):
            if left := planned("status", deployment.evidence())["operations"]:
                problem = deployment.play(*advice(problem or left[0]["command"]))
        assert findings(deployment.evidence()) == [], operations


@pytest.mark.parametrize(
    ("name", "earlier", "current", "is_unfinished"),
    [
        ("vm_ssh_key", "ssh-ed25519 OLD", "ssh-ed25519 NEW", True),
        ("vm_ssh_key", "ssh-ed25519 OLD comment", "ssh-ed25519 OLD", False),
        ("vm_ssh_key", "finished\n", "ssh-ed25519 NEW", False),
        ("openwhisk/tls.crt", "-----BEGIN C-----\nOLD\n", "-----BEGIN C-----\nNEW\n", True),
        ("openwhisk/tls.crt", "-----BEGIN C-----\nOLD\n", "-----BEGIN C-----\nOLD\n", False),
        ("openwhisk/tls.crt", "finished\n", "-----BEGIN C-----\nNEW\n", False),
    ],
)
def test_a_rotation_is_found_by_its_files(tmp_path, name, earlier, current, is_unfinished):
    (tmp_path / "openwhisk").mkdir()
    (tmp_path / f"{name}.earlier").write_text(earlier)
    (tmp_path / name.replace("_key", "_key.pub")).write_text(current)
    assert [one.stage for one in findings(evidence(state_dir=tmp_path))] == [Stage.OLD_SECRET_VALID] * is_unfinished


def test_an_old_password_and_an_experiment_are_found_without_tags(tmp_path):
    (tmp_path / "groups.json").touch()
    found = findings(evidence(answer=CLEAN | {"old_password": True}, experiment_dir=tmp_path))
    assert [one.stage for one in found] == [Stage.OLD_SECRET_VALID, Stage.FILES_LEFT]


def test_a_record_keeps_its_note_until_the_last_part_is_done():
    tags = tags_to_start({}, "upgrade", ["zookeeper"], {"a": "1"})
    tags |= tags_to_start(tags, "upgrade", ["ndb"], {"b": "2"})
    tags |= tags_to_finish(tags, "upgrade", ["ndb"])
    record = read_record(tags, "upgrade")
    assert (record.parts, record.note) == ({"zookeeper"}, {"a": "1", "b": "2"})
    tags |= tags_to_finish(tags, "upgrade", ["zookeeper"])
    assert (set(tags.values()), tags_to_finish({}, "upgrade", ["ndb"])) == ({""}, {})


class StoppedServer:
    def query(self, _sql):
        raise SqlError(2002, ["refused"], "socket")


@pytest.mark.parametrize("server", [None, StoppedServer()])
def test_the_marker_of_a_stopped_sql_node_is_read_from_its_disk(tmp_path, server):
    assert read_marks(server, tmp_path, "user")["restoring"] is False
    (tmp_path / "lambdafs_restore").mkdir()
    assert read_marks(server, tmp_path, "user") == RESTORING | {"serves": False, "note": None}


def test_the_module_has_the_paths_of_the_role():
    defaults = yaml.safe_load((ROOT / "roles/ndb_sql/defaults/main.yml").read_text(encoding="utf-8"))
    paths = [ARGUMENT_SPEC[name]["default"] for name in ("login_socket", "data_dir")]
    assert paths == [defaults["ndb_sql_socket"], defaults["ndb_sql_data_dir"]]
