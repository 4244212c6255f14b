"""Each included experiment of the trial size runs by its name, with client VMs. Only its numbers are smaller."""

from __future__ import annotations

from itertools import product
from operator import itemgetter

import pytest
import yaml

from tests.e2e.aws.scaling import group_sizes
from tests.e2e.services.experiments import (
    EXPERIMENT,
    FEW_FILES,
    ONE_SHORT_RUN,
    has_figure,
    included,
    results,
    save_experiment,
    table,
)

pytestmark = pytest.mark.e2e

SMALLER = {
    "repetitions": 1,
    "settings": {"threads": 2, "operations": 4, "trials": 1},
    "prepare": {"subtree_depth": 1, "subtree_width": 2, "threads": 2, "operations": 4},
}
SHORTER_WORKLOAD = {"workload_threads": 2, "workload_duration_ms": 12000}
SHORTER_KILL_INTERVALS = [0, 6]


@pytest.fixture(scope="module")
def site(complete):
    return complete


def scale_down(site, name):
    """Override numbers in the checkout's copy of the file; returns its content. An axis keeps two of its values."""
    file = site.checkout / "roles" / "experiment" / "files" / f"{name}.yml"
    content = yaml.safe_load(file.read_text(encoding="utf-8"))
    axis = content.get("axis", {})
    content["repetitions"] = SMALLER["repetitions"]
    if "random_workload" in content["operations"]:
        content["operations"]["random_workload"] |= SHORTER_WORKLOAD
    else:
        content["settings"] |= {key: number for key, number in SMALLER["settings"].items() if key not in axis}
        content["prepare"] = content.get("prepare", {}) | SMALLER["prepare"]
    for values in (*axis.values(), content["clients"], content.get("namenode_deployments")):
        if isinstance(values, list):
            del values[2:]
    if "workload_kill_interval" in axis:
        axis["workload_kill_interval"] = SHORTER_KILL_INTERVALS
    if not isinstance(content["clients"], list):
        content["clients"] = 1
    file.write_text(yaml.safe_dump(content, sort_keys=False), encoding="utf-8")
    return content


def assert_complete(site, name, content):
    rows = table(site, name)
    systems = [content["systems"]] if isinstance(content["systems"], str) else content["systems"]
    axes = (*content.get("axis", {}).values(), content.get("namenode_deployments"))
    values = next((one for one in axes if isinstance(one, list)), [""])
    clients = content["clients"] if isinstance(content["clients"], list) else [content["clients"]]
    expected = product(systems, map(str, clients), map(str, values), content["operations"])
    assert sorted(map(itemgetter("system", "clients", "axis_value", "operation"), rows)) == sorted(expected)
    assert all(float(row["throughput_ops_per_s"]) > 0 for row in rows)
    for row in rows:
        assert len(list((results(site, name) / "runs" / row["run"]).glob("follower-*.log"))) == int(row["clients"]) > 0
    assert has_figure(site, name)
    assert {row["note"] for row in table(site, name, "ratios.csv") if row["ratio"]} == {"one run"}
    assert "not recorded" not in (results(site, name) / "figure.svg").read_text(encoding="utf-8")
    assert "random_workload" not in content["operations"] or has_figure(site, name, "timeline")
    assert group_sizes(site) == [0, 0, 0]


@pytest.mark.parametrize("name", [name for name in included("trial") if name != "clients-trial"])
def test_experiment_runs(site, name):
    content = scale_down(site, name)
    site.play(EXPERIMENT, "-e", f"experiment_file={name}").succeeded()
    assert_complete(site, name, content)
    rows = [row for row in table(site, name) if row["system"] == "lambdafs"]
    limits = [row["axis_value"] if name == "autoscaling-trial" else "1" for row in rows]
    assert [(row["scheduler"], row["namenode_limit"]) for row in rows] == [("False", limit) for limit in limits]


def test_clients_trial_is_checked_run_and_plotted_with_others(site):
    site.shell("ansible-playbook playbooks/experiment.yml -e experiment_file=clients-trial --check").succeeded()
    assert not results(site, "clients-trial").exists()
    assert group_sizes(site) == [0, 0, 0]
    content = scale_down(site, "clients-trial")
    site.shell("ansible-playbook playbooks/experiment.yml -e experiment_file=clients-trial").succeeded()
    assert_complete(site, "clients-trial", content)

    driver_alone = f"systems: lambdafs\nclients: 0\n{ONE_SHORT_RUN}{FEW_FILES}"
    site.play(EXPERIMENT, *save_experiment(site, "other", f"{driver_alone}operations: [stat]\n")).succeeded()
    save_experiment(site, "my", f"{driver_alone}operations: [write]\n")
    site.shell(
        "ansible-playbook playbooks/experiment.yml -e experiment_file=my.yml -e experiment_beside=clients-trial,other"
    ).succeeded()
    assert len(table(site, "my")) == len(table(site, "clients-trial")) + 2
    assert has_figure(site, "my")
