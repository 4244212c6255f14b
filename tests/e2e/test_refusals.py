"""What is wrong is refused in one clear line, before the first change."""

from __future__ import annotations

import re
import shlex
import shutil
import signal
import subprocess
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest

from tests.container_registry import FORM, Registry, serving
from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import extra_vars, terminal
from tests.e2e.harness.site import Site, interrupt, program, running_site
from tests.e2e.services.backups import follow_advice

pytestmark = pytest.mark.e2e

REPORT = {"ANSIBLE_CALLBACKS_ENABLED": "lambdafs.cluster.running_costs"}
"""As a user of the installed collection enables it: without the accelerator."""
COST = re.compile(r"\bother\b.*us-east-1.*\$0\.01")
ACCOUNT_CHECK = Task("Check the AWS account")
NO_CREDENTIALS = {"AWS_ACCESS_KEY_ID": "", "AWS_SECRET_ACCESS_KEY": ""}


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """A lab in which nothing is ever made."""
    with running_site("refusals", tmp_path_factory.mktemp("refusals")) as made:
        yield made


def refused(site: Site, *arguments: str, **environment: str) -> str:
    """The errors of a site.yml that has to fail without a change, and so without a cost report."""
    result = site.play("site.yml", *arguments, environment=environment).rejected()
    assert not resource_counts(site.client("ec2"))
    assert "confirm_teardown" not in result.text
    return f"{result.warnings} {result.errors}"  # Ansible prints the error of an inventory plugin as a warning


def test_a_check_of_the_papers_scale_prints_quota_and_cost(site: Site) -> None:
    servers = site.shell("ansible-playbook site.yml --check -e @examples/paper_scale.yml", "--tags", "preflight")
    peak = site.shell(
        "ansible-playbook site.yml --check -e @examples/paper_scale.yml"
        " -e lambdafs_hopsfs_client_count=7 -e lambdafs_hopsfs_namenode_count=32"
    )
    assert re.search(r"\$50\.\d\d[\s\S]*\b780\b", servers.succeeded().text)
    assert re.search(r"\$89\.\d\d[\s\S]*--desired-value 1404 ", peak.rejected().text)
    assert not resource_counts(site.client("ec2"))


def test_a_mirror_must_have_every_image(site: Site) -> None:
    with serving(Registry()) as mirror:
        settings = ("image_check=true", f"image_registry={mirror.address}")
        check = ("--check", "--tags", "preflight", *extra_vars(*(f"eks_openwhisk_{one}" for one in settings)))
        text = refused(site, *check)
        assert any("controller" in image for image in mirror.asked)
        assert [image for image in mirror.asked if image.removesuffix(":latest") not in text] == []
        mirror.images = dict.fromkeys(mirror.asked, FORM)
        assert site.play("site.yml", *check).succeeded().warnings_without_setting == []


def test_wrong_settings_are_named_together(site: Site) -> None:
    wrong = {
        "lambdafs_zookeeper_count=4": "lambdafs_zookeeper_count",
        "lambdafs_ndb_datanode_count=3": "lambdafs_ndb_datanode_count",
        "lambdafs_ndb_mgmd_private_ips=10.9.8.233": "10.9.8.233",
        "lambdafs_ssh_private_key_file=/nowhere/id_ed25519": "/nowhere/id_ed25519",
        "lambdafs_clent_count=3": "lambdafs_client_count",
    }
    text = refused(site, *extra_vars(*wrong))
    assert [name for name in wrong.values() if name not in text] == []


def test_settings_beside_the_playbooks_are_rejected(site: Site) -> None:
    file = site.checkout / "playbooks/group_vars/all.yml"
    file.parent.mkdir()
    file.write_text("lambdafs_eks: false\n", encoding="utf-8")
    try:
        assert str(file) in refused(site)
    finally:
        shutil.rmtree(file.parent)


def test_no_credentials(site: Site) -> None:
    assert "credentials" in refused(site, **NO_CREDENTIALS).lower()


def test_the_accelerator_is_turned_off_for_one_run(site: Site) -> None:
    wrong = ("-v", "-e", "lambdafs_zookeeper_count=4")
    on, off = site.play("site.yml", *wrong), site.shell("LAMBDAFS_ACCELERATOR=off ansible-playbook site.yml", *wrong)
    assert ["lambdafs.cluster accelerator" in result.output for result in (on, off)] == [True, False]
    assert on.rejected("lambdafs_zookeeper_count").errors == off.rejected().errors


def test_a_page_in_the_place_of_the_operator_s_address(site: Site, tmp_path: Path) -> None:
    (tmp_path / "index.html").write_text("<html>Log in to the hotel's network</html>", encoding="ascii")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}/"
        text = refused(site, "-e", '{"lambdafs_operator_cidrs": []}', "-e", f"lambdafs_operator_address_url={url}")
        server.shutdown()
    assert url in text
    assert "lambdafs_operator_cidrs" in text


def test_no_inventory_for_the_vms_that_would_be_made(site: Site, tmp_path: Path) -> None:
    nothing = tmp_path / "none.yml"
    nothing.write_text("all: {}\n", encoding="utf-8")
    key = f"lambdafs_ssh_private_key_file={site.key}"
    text = refused(site, "-i", str(nothing), "-e", key, "-e", "lambdafs_eks=false")
    assert str(nothing) in text
    assert f"-i {site.checkout}/inventory/lambdafs.aws_ec2.yml" in text


def test_a_region_without_software_gives_one_error(site: Site) -> None:
    result = site.play("site.yml", "-e", "lambdafs_region=eu-central-1")
    archives = ("hadoop-lambdafs.tar.gz", "hadoop-hopsfs.tar.gz", "BasicTest.jar")
    result.rejected(*archives, "lambdafs_software", "are visible", "playbooks/export_software.yml")
    assert (result.output.count("fatal: "), result.changed) == (1, {"localhost": 0})
    assert not resource_counts(site.client("ec2", "eu-central-1"))
    assert site.client("iam").list_roles()["Roles"] == []


def test_no_driver_and_no_namenode_jar(site: Site) -> None:
    assert "eks_openwhisk_namenode_jar" in refused(site, "-e", "lambdafs_driver_lambdafs_count=0")


def test_a_tier_without_vms(site: Site) -> None:
    assert "lambdafs-zookeeper-0" in refused(site, "--tags", "zookeeper")


def test_an_inventory_of_another_deployment(site: Site, tmp_path: Path) -> None:
    """As AWX has it, synchronized with other settings than those of the job."""
    shown = subprocess.run(
        [program("ansible-inventory"), "--list", "--export", "-e", "lambdafs_region=eu-west-1"],
        cwd=site.checkout,
        env=site.environment,
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    script = tmp_path / "hosts"
    script.write_text(f"#!/bin/sh\ncat <<'END'\n{shown}\nEND\n", encoding="utf-8")
    script.chmod(0o700)
    assert "lambdafs_region=eu-west-1" in refused(site, "-i", str(script))


def test_two_vpcs_of_one_name(site: Site) -> None:
    ec2 = site.client("ec2")
    tags = [{"ResourceType": "vpc", "Tags": [{"Key": "Name", "Value": "LambdaFS_VPC"}]}]
    twins = [
        ec2.create_vpc(CidrBlock=cidr, TagSpecifications=tags)["Vpc"]["VpcId"] for cidr in (site.subnet, "10.5.0.0/16")
    ]
    before = resource_counts(ec2)
    site.play("site.yml").failed(*twins)
    assert resource_counts(ec2) == before
    for twin in twins:
        ec2.delete_vpc(VpcId=twin)


@pytest.fixture
def billed(site: Site) -> Iterator[Site]:
    """The lab with one billed resource of the deployment `other`: an Elastic IP address."""
    ec2 = site.client("ec2")
    tags = [{"Key": "Cluster", "Value": "other"}, {"Key": "Project", "Value": "LambdaFS"}]
    ec2.allocate_address(Domain="vpc", TagSpecifications=[{"ResourceType": "elastic-ip", "Tags": tags}])
    yield site
    for address in ec2.describe_addresses()["Addresses"]:
        ec2.release_address(AllocationId=address["AllocationId"])


def test_a_failed_run_reports_what_is_billed_and_its_teardown_command_works(billed: Site) -> None:
    settings = "lambdafs_cluster_name=other lambdafs_ndb_password=hunter2hunter2"
    result = billed.play("site.yml", "-e", settings, "-e", "lambdafs_nat_gateway=perhaps", environment=REPORT)
    report = result.failed("lambdafs_nat_gateway").cost_report
    assert COST.search(report)
    assert "1 x public IPv4" in report
    assert "hunter2" not in result.output
    (teardown,) = [line for line in report.splitlines() if "confirm_teardown=other" in line]
    follow_advice(billed, f"export lambdafs_ndb_password=hunter2hunter2; {teardown}").succeeded()
    assert not resource_counts(billed.client("ec2"))


def test_a_playbook_that_imports_site_reports_its_own_command(billed: Site) -> None:
    """tests/unit/test_cost_report.py checks which playbooks prepare the report."""
    playbook = "playbooks/start.yml"
    report = (
        billed.play(playbook, "-e", "lambdafs_cluster_name=other lambdafs_nat_gateway=perhaps").failed().cost_report
    )
    assert COST.search(report)
    assert f"ansible-playbook {playbook}" in report


def test_an_interrupted_run_reports_what_is_billed(billed: Site) -> None:
    with subprocess.Popen(
        billed.command("site.yml", "-e", "lambdafs_cluster_name=other", "--tags", "preflight"),
        cwd=billed.checkout,
        env=billed.environment | REPORT,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        # A background job inherits SIGINT as ignored
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as run:
        assert run.stdout is not None
        assert any(ACCOUNT_CHECK.starts_in(line) for line in run.stdout)
        interrupt(run.pid)
        output = run.stdout.read()
    assert run.returncode != 0, output
    assert COST.search(output)


def test_a_closed_terminal_ends_the_run_with_the_same_report(billed: Site, tmp_path: Path) -> None:
    log = tmp_path / "ansible.log"
    log.touch()
    command = billed.command("site.yml", "-e", "lambdafs_cluster_name=other", "--tags", "preflight")
    environment = billed.environment | REPORT | {"ANSIBLE_LOG_PATH": str(log)}
    with terminal(billed.checkout, environment) as type_in:
        type_in(shlex.join(command))
        wait_for(lambda: ACCOUNT_CHECK.name in log.read_text(encoding="utf-8"), "the preflight check")
    wait_for(lambda: COST.search(log.read_text(encoding="utf-8")), "the cost report", 60)


def test_the_free_plan_and_a_small_quota_are_refused_in_one_message(tmp_path: Path) -> None:
    with running_site("free", tmp_path, ACCOUNT_PLAN="free", VCPU_QUOTA="16") as new:
        text = refused(new)
        assert "--quota-code L-1216C47A --desired-value 300 --region us-east-1" in text
        assert "aws freetier upgrade-account-plan" in text
        assert "r5.xlarge (eks_core)" in text
        assert "--desired-value 28 " in refused(new, "-e", "lambdafs_size=trial")
