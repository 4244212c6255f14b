"""The line for each run, the state that runs start from, and the VMs that a series has lost."""

import re

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.completeness import lost_namenode_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import (
    OWN_STARTS,
    RESTARTS,
    read_experiment,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.lost_vms import compare_vms
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements, plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.progress import cost_so_far, progress
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import key_of, read_results

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_report import measured

NO_VMS = {"client_lambdafs": 0, "client_hopsfs": 0, "namenode_hopsfs": 0}
TEXT = "systems: lambdafs\nclients: 2\naxis: {threads: [4, 8]}\nrepetitions: 2\noperations: [stat]\n"


def runs_of(definition, system="lambdafs"):
    return [run for size in plan_of(definition, [])["systems"][system]["sizes"] for run in size["runs"]]


@pytest.fixture
def experiment(tmp_path):
    """The definition, and each measured run in the order of the plan with its result."""
    directory = measured(tmp_path / "night", TEXT)
    definition, results = read_definition(directory), {one.key: one for one in read_results(directory)}
    runs = [run for run in runs_of(definition) if run["labels"]["repetition"]]
    return definition, runs, [results[key_of(run["labels"])] for run in runs]


def test_each_run_has_its_number_point_throughput_and_the_time_left(experiment):
    definition, runs, results = experiment
    lines = [progress(definition, results[: done + 1], run, "", NO_VMS) for done, run in enumerate(runs)]
    # A restart takes 1 minute, a warm-up and a run 2 minutes each, and scaling to the next point 90 s
    assert lines[0] == (
        "night, run 1 of 4: lambdafs, stat, clients 2, threads 8, repetition 1: 300.0 operations/s, valid; "
        "about 17m left",
        3,
    )
    assert [re.search(r"run (\d) of 4.*; (.*) left", line).groups() for line, _left in lines[1:]] == [
        ("2", "about 10m"),
        ("3", "about 5m"),
        ("4", "no run"),
    ]


def test_an_invalid_run_has_its_cause_and_does_not_count(experiment):
    definition, runs, results = experiment
    line, left = progress(definition, results[:1], runs[1], "a follower ended", NO_VMS)
    assert "run 2 of 4" in line
    assert "invalid (a follower ended)" in line
    assert left == 3


def test_warmups_and_preparations_have_no_number(experiment):
    definition, _runs, _results = experiment
    part = plan_of(definition, [])["systems"]["lambdafs"]
    for run, title in ((part["prepare"][0], "preparation"), (part["sizes"][0]["runs"][0], "warm-up")):
        assert progress(definition, [], run, "x", NO_VMS)[0].startswith(f"night, {title}: lambdafs")


def test_the_cost_so_far_follows_the_sizes_of_the_groups():
    history = [(0, NO_VMS | {"client_hopsfs": 1}), (1800, NO_VMS | {"client_lambdafs": 4}), (5400, NO_VMS)]
    prices = {"deployment": 10, "lambdafs": 1, "hopsfs": 2, "hopsfs_namenode": 3}
    assert cost_so_far(history, prices, 9000) == 10 / 2 + (10 + 4 - 2) + (10 - 2)


def included(name):
    file = ROOT / "roles/experiment/files" / f"{name}.yml"
    return {**read_experiment(file.read_bytes(), file.name), "deployment": {}}


@pytest.mark.parametrize(
    ("name", "system"), [("mixed-paper", "lambdafs"), ("mixed-paper", "hopsfs_cache"), ("faults-paper", "lambdafs")]
)
def test_every_run_of_the_spotify_workload_starts_from_restarted_namenodes(name, system):
    states = {(run["starts_cold"], run["starts_namenodes"]) for run in runs_of(included(name), system)}
    assert states == {(True, system == "lambdafs")}


@pytest.mark.parametrize("system", ["lambdafs", "hopsfs_cache"])
@pytest.mark.parametrize(
    ("warmups", "warmup_trials", "cold"), [(0, 1, {1, 2}), (1, 0, {0}), (0, 0, {1, 2})], ids=["trial", "run", "none"]
)
def test_each_repetition_starts_cold_and_has_its_own_warmup(system, warmups, warmup_trials, cold):
    text = (
        f"systems: {system}\nclients: [1, 2]\nrepetitions: 2\noperations: [stat, write]\nwarmups: {warmups}\n"
        f"settings: {{warmup_trials: {warmup_trials}}}\n"
    )
    runs = runs_of({**read_experiment(text.encode(), "x.yml"), "deployment": {}}, system)
    assert [run["starts_cold"] for run in runs] == [run["labels"]["repetition"] in cold for run in runs]
    assert sum(run["starts_cold"] for run in runs) == 2 * 2 * 2


@pytest.mark.parametrize(
    ("name", "lacking", "is_kept"),
    [
        ("mixed-trial", {RESTARTS, OWN_STARTS}, False),
        ("mixed-trial", {OWN_STARTS}, True),
        ("clients-trial", {OWN_STARTS}, False),
    ],
)
def test_runs_that_inherited_their_namenodes_are_not_averaged_with_new_ones(name, lacking, is_kept):
    current = included(name)
    earlier = {key: value for key, value in current.items() if key not in lacking}
    keys = [{key_of(run["labels"]) for run in all_measurements(one)} for one in (earlier, current)]
    assert keys[0] & keys[1] == (keys[0] if is_kept else set())


def account(states, members, **group):
    instances = [{"instance_id": one, "lifecycle_state": "InService", "health_status": "Healthy"} for one in members]
    return {
        "instances": [{"id": name, "state": state} for name, state in states.items()],
        "auto_scaling_groups": [{"instances": instances, "tags": {}, "max_size": 8} | group],
    }


@pytest.mark.parametrize(
    ("resources", "lost", "is_settled"),
    [
        (account({"a": "running", "b": "running"}, "ab"), [], True),
        (account({"a": "running", "b": "shutting-down"}, "ab"), ["b"], False),
        (account({"a": "running", "c": "running"}, "ac"), ["b"], True),
        (account({"a": "running"}, "ac"), ["b"], False),
        ({}, [], True),
    ],
    ids=["unchanged", "group has not noticed", "replaced", "replacement is not listed", "own machines"],
)
def test_a_vm_that_does_not_run_is_lost(resources, lost, is_settled):
    found = compare_vms(resources, ["a", "b"])
    assert (found["lost"], found["is_settled"], found["is_stopped"]) == (lost, is_settled, False)
    assert sorted(found["remaining"] + lost) == ["a", "b"]


def test_a_group_that_the_deadline_has_scaled_to_zero_shows_the_stop():
    assert compare_vms(account({}, "", tags={"SizeBeforeStop": "0 2"}, max_size=0), ["a"])["is_stopped"]


def test_a_run_that_has_lost_a_namenode_of_hopsfs_is_invalid():
    answers = [{"item": "client", "unreachable": True}, {"item": "nn0"}, {"item": "nn1", "unreachable": True}]
    (problem,) = lost_namenode_problems(answers, ["nn0", "nn1"])
    assert "nn1" in problem
