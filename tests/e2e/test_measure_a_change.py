"""Follows docs/comparison.md, from an empty account to a published comparison and the teardown."""

from __future__ import annotations

import csv
import os
import re
import sys
from pathlib import Path

import pytest
import yaml

from tests.e2e.aws.deadline import ADMINISTRATOR
from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.aws.scaling import running
from tests.e2e.harness.shell import run
from tests.e2e.harness.site import CHECKOUT, SHORT_DRAIN, running_site
from tests.e2e.services.builds import write_jar
from tests.e2e.services.drivers import on_driver
from tests.e2e.services.experiments import FEW_FILES

pytestmark = pytest.mark.e2e

PAGE = (CHECKOUT / "docs/comparison.md").read_text(encoding="utf-8")
DELAY_MS = 1000


def type_lines(site, pattern):
    """Run the lines of the page that begin with this pattern."""
    lines = re.findall(rf"^(?:{pattern}).*", PAGE, re.MULTILINE)
    assert lines
    return run(["bash", "-ec", "\n".join(lines)], site.checkout, site.environment).succeeded()


def test_a_change_is_measured_and_published_step_by_step(tmp_path):
    with running_site("change", tmp_path, "lambdafs_zookeeper_count=1", SHORT_DRAIN) as site:
        path = os.pathsep.join([str(Path(sys.executable).parent), site.environment["PATH"]])
        site.environment |= {"HOME": str(tmp_path), "PATH": path}
        change = tmp_path / "change"
        type_lines(site, 'mkdir |cp "[$]LAMBDAFS|echo ')
        write_jar(change / "mine.jar", DELAY_MS)
        site.shell("ansible-playbook site.yml", environment=ADMINISTRATOR).succeeded()
        on_driver(site, f"sudo mkdir -p -m 700 {change}")  # like /root, if that is the user's home
        site.shell(
            "ansible-playbook playbooks/namenode_jar.yml -e eks_openwhisk_namenode_jar=~/change/mine.jar",
            environment=ADMINISTRATOR,
        ).succeeded()

        (text,) = re.findall(r"```yaml\n(.*?)```", PAGE, re.S)
        content = yaml.safe_load(text) | yaml.safe_load(FEW_FILES) | {"repetitions": 2}
        content["settings"]["operations"] = 2
        (change / "compare.yml").write_text(yaml.safe_dump(content, sort_keys=False), encoding="utf-8")
        assert "4 of 4 runs" in type_lines(site, "python scripts/check.py").text
        site.shell(
            "ansible-playbook playbooks/experiment.yml -e experiment_file=~/change/compare.yml"
            " -e experiment_dir=~/change/results",
            environment=ADMINISTRATOR,
        ).succeeded()

        type_lines(site, "python scripts/draw.py ~")
        with (change / "published/ratios.csv").open(encoding="utf-8", newline="") as lines:
            (ratio,) = (line for line in csv.DictReader(lines) if line["metric"] == "throughput_ops_per_s")
        assert (ratio["series"], ratio["baseline"], ratio["runs"]) == ("λFS, mine", "λFS, baseline", "2")
        assert float(ratio["ci_low"]) < float(ratio["ratio"]) < 1
        jars = {jar.read_bytes() for jar in change.glob("published/repeat/jars/*")}
        assert jars == {jar.read_bytes() for jar in change.glob("*.jar")}

        site.shell("ansible-playbook playbooks/stop.yml", environment=ADMINISTRATOR).succeeded()
        assert running(site) == []
        site.shell("ansible-playbook playbooks/start.yml", environment=ADMINISTRATOR).succeeded()
        site.shell(
            "ansible-playbook playbooks/teardown.yml -e confirm_teardown=lambdafs", environment=ADMINISTRATOR
        ).succeeded()
        assert not resource_counts(site.client("ec2"))
