"""The manual's recipe for a night: two experiments on Spot clients finish with nobody beside them.

The tests build on each other, and the last one removes the deployment.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import sys
import tempfile
from contextlib import suppress
from datetime import timedelta
from pathlib import Path
from time import sleep

import psutil
import pytest

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.deadline import ADMINISTRATOR, Deadline, create_policies
from tests.e2e.aws.scaling import CLIENTS, group_sizes, running
from tests.e2e.harness import packaging
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.faults import unreachable
from tests.e2e.harness.journals import failing
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import RECAP
from tests.e2e.harness.shell import as_typed, extra_vars, terminal
from tests.e2e.harness.site import program
from tests.e2e.harness.unprivileged import ACCOUNT, Operator
from tests.e2e.services.drivers import DRIVER, HOPSFS_DRIVER
from tests.e2e.services.experiments import FEW_FILES, has_figure, results, table
from tests.repository import ROOT
from tests.web import serving

pytestmark = pytest.mark.e2e

RUNS = (
    "clients: 1\nrepetitions: 2\nwarmups: 0\n"
    f"operations: {{random_workload: {{workload_threads: 2, workload_duration_ms: 15000, heap_gib: 1}}}}\n{FEW_FILES}"
)
EXPERIMENTS = {"first": "lambdafs", "second": "hopsfs"}
SETTINGS = ("lambdafs_spot=true", "lambdafs_stop_after=5m", "lambdafs_ssh_timeout=20")
SLEEP_SECONDS = 120
NEW_ADDRESS = "203.0.113.7"
STEP_SECONDS = 1200


@pytest.fixture(scope="module")
def site(measured):
    generated = measured.play("playbooks/iam_policy.yml", *extra_vars(*SETTINGS), environment=ADMINISTRATOR)
    create_policies(measured.client("iam"), generated.succeeded().output)
    return measured


@pytest.fixture
def address_service(tmp_path):
    """The URL that reports the control node's address, and the file that it serves."""
    (tmp_path / "address").write_text("203.0.113.6", encoding="ascii")
    with serving(tmp_path) as url:
        yield f"{url}/address", tmp_path / "address"


def recipe(site, *settings):
    """The recipe of the manual, with small experiments and the lab's settings."""
    (block,) = re.findall(r"```console\n(nohup .*?)\n```", (ROOT / "docs/experiments.md").read_text("utf-8"), re.DOTALL)
    *_shell, command = as_typed(
        "ansible-playbook playbooks/experiment.yml -e experiment_file=$name -e lambdafs_stop_after=30m",
        extra_vars(*site.settings),
        extra_vars(*settings),
    )
    for name, system in EXPERIMENTS.items():
        (site.checkout / f"{name}.yml").write_text(f"systems: {system}\n{RUNS}", encoding="utf-8")
    block = re.sub(r"(?<=for name in )[^;]+", " ".join(f"{name}.yml" for name in EXPERIMENTS), block)
    return re.sub(r"ansible-playbook .*", command, block)


def processes(mark):
    """The processes of the control node, which have this variable."""
    return [one for one in psutil.process_iter(["environ"]) if mark in (one.info["environ"] or {})]


def is_measuring(site, driver):
    outcome = site.ssh(site.instance(driver), "cat /var/tmp/lambdafs-benchmark/outcome.json 2>/dev/null; exit 0")
    return bool(outcome) and json.loads(outcome)["phase"] == "running" and "ended" not in json.loads(outcome)


def allows(site, address):
    filters = [{"Name": "ip-permission.cidr", "Values": [f"{address}/32"]}]
    return bool(site.client("ec2").describe_security_groups(Filters=filters)["SecurityGroups"])


def sleep_and_wake_elsewhere(site, mark, address_file):
    """Suspend the control node. It wakes with another address, and has no SSH until the security group allows that."""
    suspended = {}
    while new := [one for one in processes(mark) if one.pid not in suspended]:
        for process in new:
            suspended[process.pid] = process
            with suppress(psutil.NoSuchProcess):
                process.suspend()
    with unreachable(site, HOPSFS_DRIVER):
        try:
            address_file.write_text(NEW_ADDRESS, encoding="ascii")
            sleep(SLEEP_SECONDS)
        finally:
            for process in suspended.values():
                with suppress(psutil.NoSuchProcess):
                    process.resume()
        wait_for(lambda: allows(site, NEW_ADDRESS), "the SSH rule for the new address", STEP_SECONDS, 0.5)


@failing("lambdafs-benchmark-*")
def test_both_experiments_survive_a_closed_terminal_a_lost_client_and_a_sleep(site, address_service):
    log, mark = site.checkout / "night.log", f"NIGHT_{site.port}"
    url, address_file = address_service
    environment = site.environment | {"AWS_ACCESS_KEY_ID": LIMITED_KEY, mark: "1"}
    del environment["ANSIBLE_STDOUT_CALLBACK"]

    def await_step(condition, what):
        wait_for(lambda: condition() or not processes(mark), what, STEP_SECONDS, 1)
        assert processes(mark), log.read_text(encoding="utf-8")[-8000:]

    def await_second_run(name, driver):
        await_step(lambda: f"{name}, run 1 of 2" in log.read_text(encoding="utf-8"), f"the first run of {name}")
        await_step(lambda: is_measuring(site, driver), f"the second run of {name}")

    try:
        with terminal(site.checkout, environment) as type_in:
            type_in(recipe(site, *SETTINGS, f"lambdafs_operator_address_url={url}"))
            wait_for(lambda: log.exists() and log.stat().st_size, "the first output")
        await_second_run("first", DRIVER)
        (client,) = running(site, Component=CLIENTS)
        assert client["InstanceLifecycle"] == "spot"
        site.client("ec2").terminate_instances(InstanceIds=[client["InstanceId"]])
        await_second_run("second", HOPSFS_DRIVER)
        sleep_and_wake_elsewhere(site, mark, address_file)
        wait_for(lambda: not processes(mark), "the end of the night", STEP_SECONDS, 1)
    finally:
        for process in processes(mark):
            with suppress(psutil.NoSuchProcess):
                process.kill()

    output = log.read_text(encoding="utf-8")
    recaps = RECAP.findall(output)
    assert ([host for host, *_counts in recaps].count("localhost"), {failed for *_rest, failed in recaps}) == (2, {"0"})
    assert "confirm_teardown" not in output, "no cost report of a failed run"
    for name in EXPERIMENTS:
        rows = table(site, name)
        assert ([row["repetition"] for row in rows], has_figure(site, name)) == (["1", "2"], True), output[-8000:]
        lines = re.findall(rf"^{name}, run (\d) of 2: [^:]+: (invalid|[\d,.]+).*\$\d", output, re.MULTILINE)
        first, second = (f"{float(row['throughput_ops_per_s']):,.1f}" for row in rows)
        assert lines == [("1", first), ("2", "invalid"), ("2", second)], output[-8000:]
    assert all(row["deployments_at_limit"] for row in table(site, "first"))
    assert group_sizes(site) == [0, 0, 0]


def test_the_deadline_then_stops_the_deployment(site):
    deadline = Deadline(site.client("stepfunctions"))
    timer = deadline.timer()
    assert timer.deadline - timer.started == timedelta(minutes=6)
    ended = deadline.outcome(timer.arn, STEP_SECONDS)
    assert (ended.status, running(site)) == ("SUCCEEDED", []), ended.cause


def test_after_a_teardown_another_user_draws_the_same_tables_from_a_copy(site):
    teardown = ("playbooks/teardown.yml", "-e", "confirm_teardown=lambdafs")
    confirmation = site.play(*teardown).rejected(DRIVER).data_loss_confirmation  # the deadline has stopped the VMs
    site.play(*teardown, "-e", confirmation).succeeded()
    with tempfile.TemporaryDirectory() as directory:
        home = Path(directory)
        copy_checkout(home / "checkout")
        packaging.run(home, program("uv"), "venv", "--seed", "--python", str(Path(sys.executable).resolve()), "venv")
        packaging.run(home, "venv/bin/pip", "install", "--no-compile", "ansible", "matplotlib", "scipy")
        shutil.chown(home, ACCOUNT.pw_uid)
        reader = Operator(home, home / "venv/bin/python", {"HOME": directory, "PATH": os.defpath})
        for name in EXPERIMENTS:
            copy = shutil.copytree(results(site, name), home / f"copy of {name}")
            reader.run([str(reader.python), "checkout/scripts/draw.py", copy.name, "--output", name]).succeeded()
            for file in ("results.csv", "ratios.txt", "timeline.csv"):
                assert (home / name / file).read_bytes() == (copy / file).read_bytes(), file
            assert (home / name / "figure.png").read_bytes().startswith(b"\x89PNG")
