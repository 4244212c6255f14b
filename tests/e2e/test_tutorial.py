"""The README's first steps and the tutorial, on a deployment with the default settings, which is of the paper size.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

import json
import re

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.scaling import live_queue

from tests.e2e.aws.resource_counts import account_summary
from tests.e2e.aws.scaling import CLIENTS, group_sizes, running
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import run
from tests.e2e.harness.site import running_site
from tests.e2e.services.database import MANAGER
from tests.e2e.services.drivers import driver_properties
from tests.e2e.services.experiments import EXPERIMENT, included, results
from tests.e2e.services.links import ZNODES_EACH
from tests.e2e.services.openwhisk import Platform, action_names

pytestmark = pytest.mark.e2e

DEPLOYMENTS = "serverless.deployments.max"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site("tutorial", tmp_path_factory.mktemp("tutorial")) as running:
        yield running


@pytest.fixture(scope="module", autouse=True)
def empty(site):
    return account_summary(site)


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def assert_deployments(site, platform, count):
    assert set(platform.actions()) == action_names(count)
    assert site.report("--skip-tags", "ndb,openwhisk")["zookeeper"]["znodes"]["found"] == count * ZNODES_EACH
    assert int(driver_properties(site)[DEPLOYMENTS]) == platform.namenode_property(DEPLOYMENTS) == count


def test_policy_preflight_and_dry_run_create_nothing(site, empty):
    site.shell("ansible-playbook playbooks/iam_policy.yml").succeeded()
    assert json.loads((site.state / "iam" / "operator-policy.json").read_text(encoding="utf-8"))["Statement"]
    site.shell("ansible-playbook site.yml --tags preflight").succeeded()
    assert site.shell("ansible-playbook site.yml --check --diff").succeeded().changed["localhost"] > 0
    assert account_summary(site) == empty


def test_the_defaults_deploy(site, platform):
    assert "[SUCCESS]" in site.play("site.yml").succeeded().output
    assert platform.host() in site.shell("ansible-playbook playbooks/status.yml").succeeded().output
    assert_deployments(site, platform, 20)


def test_the_shell_creates_lists_and_deletes_a_file(site):
    def dfs(arguments):
        command = ["ansible", "driver_lambdafs", "--args", f"bash -lc 'hdfs dfs {arguments}'"]
        return run(command, site.checkout, site.environment).succeeded().output

    dfs("-mkdir -p /tutorial/data")
    dfs("-touchz /tutorial/data/first")
    assert "/tutorial/data/first" in dfs("-ls /tutorial/data")
    dfs("-rm -r /tutorial")
    assert "/tutorial" not in dfs("-ls /")


@pytest.mark.parametrize("name", included("paper"))
def test_an_experiment_of_the_paper_size_passes_its_check(site, name):
    checked = site.play(EXPERIMENT, "-e", f"experiment_file={name}", "--check").succeeded()
    assert re.search(rf"{name}\b.*\$\d", checked.of_task(Task("Report the remaining runs, duration and cost")), re.S)
    assert not results(site, name).exists()
    assert group_sizes(site) == [0, 0, 0]


def test_a_stopped_sql_node_is_reported_and_started(site):
    stop = ["--module-name", "ansible.builtin.systemd_service", "--args", "name=ndb-sql state=stopped"]
    run(["ansible", MANAGER, "--become", *stop], site.checkout, site.environment).succeeded()
    site.play("playbooks/verify.yml", "-e", "ndb_mgmd_verify_timeout=2").failed("145", "no_contact")
    assert site.shell("ansible-playbook site.yml --tags ndb").succeeded().changed_hosts.keys() == {MANAGER}


def test_more_memory_and_more_deployments_upload_the_jar_only_for_the_new_ones(site, platform):
    before, revisions = platform.versions(), platform.revisions()
    result = site.shell(
        "ansible-playbook site.yml --tags namenodes -e lambdafs_namenode_deployments=40",
        *("-v", "-e", "eks_openwhisk_namenode_memory_mb=22000"),
    ).succeeded()
    (sent,) = re.findall(r"code_sent:((?:\s+- \w+)+)", result.output)
    assert set(re.findall(r"\w+", sent)) == action_names(40) - action_names(20)
    actions = platform.actions()
    assert {action["limits"]["memory"] for action in actions.values()} == {22000}
    assert all(before[name] != actions[name]["version"] for name in before)
    assert len(platform.revisions()) == len(revisions) + 1  # the queue has the new deployments
    assert_deployments(site, platform, 40)


def test_fewer_deployments_need_the_variable_that_allows_it(site, platform):
    before = platform.versions(), platform.revisions()
    refused = site.play("site.yml", "--tags", "namenodes", "-e", "lambdafs_namenode_deployments=20")
    refused.failed("namenode20", "namenode39", "-e lambdafs_namenode_prune=true")
    assert (platform.versions(), platform.revisions()) == before
    site.shell(
        "ansible-playbook site.yml --tags namenodes -e lambdafs_namenode_deployments=20 -e lambdafs_namenode_prune=true"
    ).succeeded()
    assert_deployments(site, platform, 20)


def test_the_deployment_remembers_another_number_of_namenode_deployments(site, platform):
    """Verification starts every NameNode, and live NameNodes cannot be pruned, so this follows the pruning."""
    site.shell(
        "ansible-playbook site.yml -e lambdafs_namenode_deployments=24 -e lambdafs_eks_invoker_count=10"
    ).succeeded()
    site.shell("ansible-playbook playbooks/verify.yml").succeeded()
    assert set(live_queue(platform.kubectl("get", "deployment", "owdev-nginx"))["limits"].values()) == {2}
    assert_deployments(site, platform, 24)


def test_two_clients_are_added(site):
    site.shell("ansible-playbook playbooks/scale.yml -e lambdafs_client_count=2").succeeded()
    assert len(running(site, Component=CLIENTS)) == 2


def test_the_configuration_files_of_upstream_apply(site):
    (site.checkout / "config_aws.yaml").write_text(
        'aws_region: "us-east-1"\nlfs_client_autoscaling_group_instance_type: "r5.2xlarge"\n', encoding="utf-8"
    )
    (site.checkout / "config_eks.yaml").write_text("num_openwhisk_core_vms: 4\n", encoding="utf-8")
    site.shell("ansible-playbook site.yml -e @config_aws.yaml -e @config_eks.yaml").succeeded()
    (template,) = site.client("ec2").describe_launch_template_versions(
        LaunchTemplateName="lambda_fs_clients", Versions=["$Latest"]
    )["LaunchTemplateVersions"]
    assert template["LaunchTemplateData"]["InstanceType"] == "r5.2xlarge"
    group = site.client("eks").describe_nodegroup(clusterName="lambda-fs-eks-cluster", nodegroupName="core-nodes")
    assert group["nodegroup"]["scalingConfig"]["desiredSize"] == 4


def test_teardown_needs_its_confirmation_and_leaves_nothing(site, empty):
    before, server = account_summary(site), site.instance(MANAGER)[0]
    assert server in site.shell("ansible-playbook playbooks/teardown.yml").rejected("confirm_teardown=lambdafs").output
    assert (
        f"-instance {server}" in site.shell("ansible-playbook playbooks/teardown.yml --check --diff").succeeded().output
    )
    assert account_summary(site) == before
    site.play("playbooks/teardown.yml", "-e", "confirm_teardown=lambdafs").succeeded()
    assert account_summary(site) == empty
