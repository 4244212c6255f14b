"""Follows docs/variants.md: one command compares builds, and continues after a failure.

The tests build on each other, in the order in which they stand.
"""

from __future__ import annotations

import json
import re
from contextlib import nullcontext

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.staged_files import STAGE

from tests.e2e.aws.scaling import CLIENTS, group_sizes, identities, running
from tests.e2e.harness.faults import play_with_fault
from tests.e2e.harness.journals import failing
from tests.e2e.harness.result import Task
from tests.e2e.harness.site import CHECKOUT
from tests.e2e.services.builds import deployed_jar, write_bundle, write_jar
from tests.e2e.services.drivers import driver_properties, on_driver
from tests.e2e.services.experiments import EXPERIMENT, FEW_FILES, results, save_experiment, table
from tests.e2e.services.openwhisk import Platform

pytestmark = pytest.mark.e2e

DELAY_MS = 1000
EXCEPTION = "java.lang.IllegalStateException: my.knob"
PROPERTY = "serverless.http.batch-size"
COMPARE = ("-e", "experiment_file=compare.yml")
RUN_STARTS = Task("Record the start time")
SMALL = "clients: 1\naxis: {threads: [2]}\nrepetitions: 1\nwarmups: 0\nsettings: {operations: 4, trials: 1}\n"


def deployment(site):
    staged = on_driver(site, f"find {STAGE} 2>/dev/null; exit 0")
    return deployed_jar(site), Platform(site).namenode_properties(), driver_properties(site), group_sizes(site), staged


@pytest.fixture(scope="module")
def site(measured):
    return measured


@pytest.fixture(scope="module")
def before(site):
    return deployment(site)


@pytest.fixture(scope="module")
def content(site):
    """The manual's file with a small load. `mine` has slow NameNodes, and `g1` slow clients too."""
    (text,) = re.findall(r"```yaml\n(.*?)```", (CHECKOUT / "docs/variants.md").read_text(encoding="utf-8"), re.S)
    content = yaml.safe_load(text) | yaml.safe_load(SMALL + FEW_FILES)
    bundle = write_bundle(site.state_root / "my-build", DELAY_MS, DELAY_MS)
    content["variants"]["g1"] |= {"software": str(bundle), "settings": {"operations": 2}}
    save_experiment(site, "compare", yaml.safe_dump(content, sort_keys=False))
    return content


def rows(site):
    return {(row["system"], row["build_label"]): row for row in table(site, "compare")}


def manifest(site, row):
    return json.loads((results(site, "compare") / "runs" / row["run"] / "manifest.json").read_text(encoding="utf-8"))


def test_a_missing_jar_is_rejected(site, content):
    site.play(EXPERIMENT, *COMPARE).rejected(content["variants"]["mine"]["jar"], "does not exist")


def test_a_variant_that_does_not_start_leaves_the_others_valid(site, content, before):
    write_jar(site.checkout / content["variants"]["mine"]["jar"], throws=EXCEPTION)
    site.shell("ansible-playbook playbooks/experiment.yml -e experiment_file=compare.yml").failed("mine", EXCEPTION)
    assert set(rows(site)) == {(system, name) for system in content["systems"] for name in ("baseline", "g1")}
    assert deployment(site) == before


@failing("lambdafs-benchmark-*")
def test_the_same_command_measures_the_rebuilt_variant_after_a_kill_and_a_lost_client(site, content, before):
    def terminate(_pid):
        (client,) = identities(running(site, Component=CLIENTS))
        site.client("ec2").terminate_instances(InstanceIds=[client])
        return nullcontext()

    valid = rows(site)
    write_jar(site.checkout / content["variants"]["mine"]["jar"], DELAY_MS)
    assert site.play_until_task(EXPERIMENT, 3, 0, *COMPARE, task=RUN_STARTS)  # after the two preparations
    assert Platform(site).namenode_properties()[PROPERTY] == "16"
    play_with_fault(site, RUN_STARTS, terminate, EXPERIMENT, *COMPARE, "-e", "lambdafs_ssh_timeout=20").succeeded()
    now = rows(site)
    assert {key: now[key]["run"] for key in valid} == {key: row["run"] for key, row in valid.items()}
    assert now.keys() - valid.keys() == {("lambdafs", "mine")}
    assert deployment(site) == before


def test_each_variant_ran_its_own_software_and_properties(site):
    measured = [rows(site)["lambdafs", name] for name in ("baseline", "mine", "g1")]
    baseline, mine, g1 = (float(row["latency_p50_ms"]) for row in measured)
    assert baseline < DELAY_MS <= mine < g1 - DELAY_MS / 2
    assert [manifest(site, row)["outcome"]["properties"].get(PROPERTY) == "16" for row in measured] == [0, 1, 0]
    pairs = {(line["series"], line["baseline"]) for line in table(site, "compare", "ratios.csv")}
    assert pairs >= {("λFS, mine", "λFS, baseline"), ("λFS, g1", "λFS, baseline"), ("λFS, g1", "HopsFS, g1")}
