"""In subnets that others use too, the teardown deletes only what is proven to be the deployment's."""

from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment import listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.info import deployment_info
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import Owner
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown import removal
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.balancer import source_ranges
from moto import mock_aws

from lab.aws import moto_fixes
from tests.e2e.aws.private_network import add_balancer, add_namesake, create_network
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec

OWNER = Owner("ours", "LambdaFS", "us-east-1", "eks")
OURS, MARK = cluster_tags("ours"), [{"Key": "kubernetes.io/cluster/eks", "Value": "owned"}]


@pytest.fixture
def session(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    for module in (listing, removal):
        monkeypatch.setattr(module, "THREADS", 1)  # moto is not thread-safe
    monkeypatch.setattr(removal, "POLL_INTERVAL", 0)
    moto_fixes.apply()
    with mock_aws():
        yield boto3.Session("any", "any", region_name="us-east-1")


def deploy(session, network, node_tags):
    """Add what is left of a deployment once its instances and its EKS cluster are gone."""
    ec2 = session.client("ec2")

    def group(description, tags):
        given = {"VpcId": network.vpc, "GroupName": description, "Description": description}
        return ec2.create_security_group(**given, **spec("security-group", tags))["GroupId"]

    vms = group("Members of cluster ours", [*OURS, {"Key": "Network:subnets", "Value": " ".join(network.subnets)}])
    nodes = group("nodes", [*MARK, *node_tags, {"Key": "aws:eks:cluster-name", "Value": "eks"}])
    rule = {"IpProtocol": "-1", "UserIdGroupPairs": [{"GroupId": nodes}]}
    ec2.authorize_security_group_ingress(GroupId=vms, IpPermissions=[rule])
    of_cni = [{"Key": "cluster.k8s.amazonaws.com/name", "Value": "eks"}]
    ec2.create_network_interface(SubnetId=network.subnets[0], Groups=[nodes], **spec("network-interface", of_cni))
    add_balancer(session.client("elb"), network, "openwhisk", group("k8s-elb", OURS + MARK), OURS + MARK)


@pytest.mark.parametrize("node_tags", [OURS, []], ids=["complete", "interrupted"])
def test_what_kubernetes_created_is_deleted_and_a_namesake_stays(session, node_tags):
    ec2, elb = session.client("ec2"), session.client("elb")
    account, network = Account(ec2, session.client("autoscaling")), create_network(ec2, "10.0.0.0/16")
    add_namesake(ec2, elb, network, "eks")
    before = account.everything()
    deploy(session, network, node_tags)

    def teardown(check_mode):
        params = {"stages": None, "wait_timeout": 0, "release_timeout": 1}
        return removal.teardown(SimpleNamespace(params=params, check_mode=check_mode, client=session.client), OWNER)

    assert teardown(check_mode=True)["untagged_load_balancers"] == ["theirs"]
    assert teardown(check_mode=False)["left"] == []
    assert account.everything() == before
    assert [one["LoadBalancerName"] for one in elb.describe_load_balancers()["LoadBalancerDescriptions"]] == ["theirs"]
    assert teardown(check_mode=True)["plan"] == []


@pytest.mark.parametrize(("user_subnets", "ranges"), [(True, ["10.0.32.0/19"]), (False, [])])
def test_the_subnets_are_listed_only_on_request(session, user_subnets, ranges):
    deploy(session, create_network(session.client("ec2"), "10.0.0.0/16"), OURS)
    params = {"cluster_name": "ours", "project": "LambdaFS", "eks_cluster_name": "", "kinds": ["subnets"]}
    params |= {"expected_ids": [], "eks_support": False, "instance_stores": False, "user_subnets": user_subnets}
    found = deployment_info(SimpleNamespace(params=params, region="us-east-1", client=session.client))
    assert source_ranges(found["resources"], [], internal=True) == ranges
