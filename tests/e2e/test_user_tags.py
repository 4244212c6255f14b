"""All resources of a deployment follow lambdafs_tags, against the lab's API without VMs."""

from __future__ import annotations

import json
from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.amazon.aws.plugins.module_utils.tagging import boto3_tag_list_to_ansible_dict as as_dict
from ansible_collections.lambdafs.cluster.plugins.module_utils.retagging.sync import sync_tags

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.api_only import CLUSTER, EKS_CLUSTER, await_settled
from tests.e2e.aws.api_operator import PROVISIONING, SMALL, client, policies, run, running
from tests.e2e.aws.policies import attached, released_policy
from tests.e2e.aws.teardown_account import cluster_tags, spec

__all__ = ["client", "policies", "run"]

pytestmark = pytest.mark.e2e

OWNER = as_dict(cluster_tags(CLUSTER))
OLD, NEW, THEIRS = {"Grant": "old", "Cost Center": "7"}, {"Grant": "new"}, {"Backup": "daily"}
PATH = f"/LambdaFS/{CLUSTER}"


def pairs(tags):
    return [{"Key": name, "Value": value} for name, value in tags.items()]


def ec2_tags(account, cluster=CLUSTER):
    found = {}
    for tag in account.ec2.describe_tags()["Tags"]:
        found.setdefault(tag["ResourceId"], {})[tag["Key"]] = tag["Value"]
    return {name: tags for name, tags in found.items() if tags.get("Cluster") == cluster}


def other_tags(client):
    """Those of the deployment's resources outside EC2."""
    iam, eks, states = client("iam"), client("eks"), client("stepfunctions")
    cluster = {"clusterName": EKS_CLUSTER}
    found = {
        "cluster": eks.describe_cluster(name=EKS_CLUSTER)["cluster"]["tags"],
        "node group": eks.describe_nodegroup(**cluster, nodegroupName="core-nodes")["nodegroup"]["tags"],
        "add-on": eks.describe_addon(**cluster, addonName="vpc-cni")["addon"]["tags"],
    }
    for role in iam.list_roles(PathPrefix=PATH)["Roles"]:
        found[role["RoleName"]] = as_dict(iam.list_role_tags(RoleName=role["RoleName"])["Tags"])
    (provider,) = iam.list_open_id_connect_providers()["OpenIDConnectProviderList"]
    found["provider"] = as_dict(iam.get_open_id_connect_provider(OpenIDConnectProviderArn=provider["Arn"])["Tags"])
    (machine,) = states.list_state_machines()["stateMachines"]
    found["machine"] = as_dict(states.list_tags_for_resource(resourceArn=machine["stateMachineArn"])["tags"])
    for group in client("autoscaling").describe_auto_scaling_groups()["AutoScalingGroups"]:
        if group["AutoScalingGroupName"].startswith(CLUSTER):
            found[group["AutoScalingGroupName"]] = as_dict(group["Tags"])
    return found


def user_tags(found):
    """The different sets of these tags that resources have."""
    return {json.dumps({name: tags[name] for name in OLD if name in tags}) for tags in found.values()}


@pytest.mark.usefixtures("policies")
def test_a_changed_and_a_removed_tag_reach_every_resource(run, client, account):
    def apply(**settings):
        run(*SMALL, json.dumps(settings), **PROVISIONING).succeeded()
        await_settled(account)
        return ec2_tags(account) | other_tags(client)

    created = apply(lambdafs_tags=OLD)
    assert user_tags(created) == {json.dumps(OLD)}
    assert {name.partition("-")[0] for name in created} >= {"i", "vol", "eipalloc", "key", "lt", "nat", "rtb", "sg"}
    assert {"ZooKeeperVM", "LambdaFSClientVM", "OpenWhiskInvokerNode"} <= {*running(account).values()}
    neighbour = ec2_tags(account, "other")

    grown = apply(lambdafs_zookeeper_count=3)
    assert len(grown) > len(created)
    assert user_tags(grown) == {json.dumps(OLD)}, "a run without the setting keeps the tags, and passes them on"
    account.ec2.create_tags(Resources=[*running(account)], Tags=pairs(THEIRS))

    changed = apply(lambdafs_tags=NEW, lambdafs_zookeeper_count=3)
    assert {name: tags for name, tags in changed.items() if user_tags({name: tags}) != {json.dumps(NEW)}} == {}
    assert all(changed[instance].items() >= THEIRS.items() for instance in running(account))
    assert ec2_tags(account, "other") == neighbour
    latest = account.ec2.describe_launch_template_versions(Versions=["$Latest"])["LaunchTemplateVersions"]
    (clients,) = (
        one["LaunchTemplateData"] for one in latest if one["LaunchTemplateName"].endswith("lambda_fs_clients")
    )
    assert user_tags(dict(enumerate(as_dict(one["Tags"]) for one in clients["TagSpecifications"]))) == {json.dumps(NEW)}
    (record,) = (tags["UserTags:0"] for tags in changed.values() if "UserTags:0" in tags)
    assert "Cost" in record, "the next EKS nodes get it from their launch template"


@pytest.fixture
def sync(endpoint, client, account):
    """Runs the module's logic as the operator, on a security group and what OpenWhisk and the shared state add."""
    tags = pairs(OWNER | OLD)
    record = pairs({"UserTags:0": "Cost%20Center,Grant"})
    vpc = account.ec2.create_vpc(CidrBlock="10.0.0.0/16", **spec("vpc", tags))["Vpc"]["VpcId"]
    subnet = account.ec2.create_subnet(VpcId=vpc, CidrBlock="10.0.0.0/24", **spec("subnet", tags))["Subnet"]["SubnetId"]
    account.ec2.create_security_group(
        VpcId=vpc, GroupName="ours", Description="-", **spec("security-group", tags + record)
    )
    client("ssm").put_parameter(Name=f"{PATH}/state/secret", Value="-", Type="SecureString", Tags=tags)
    client("iam").upload_server_certificate(
        Path=f"{PATH}/us-east-1/", ServerCertificateName="api", CertificateBody="-", PrivateKey="-", Tags=tags
    )
    client("elb").create_load_balancer(
        LoadBalancerName="api",
        Listeners=[{"Protocol": "tcp", "LoadBalancerPort": 80, "InstancePort": 80}],
        Subnets=[subnet],
        Tags=tags + pairs({"kubernetes.io/cluster/lambda-fs-eks-cluster": "owned"}),
    )
    session = boto3.Session(LIMITED_KEY, "any", region_name="us-east-1")
    names = {"cluster_name": CLUSTER, "project": "LambdaFS", "eks_cluster_name": "lambda-fs-eks-cluster"}

    def as_operator(wanted):
        params = {**names, "group_name": "ours", "parameter_path": PATH, "tags": OWNER | wanted}
        task = SimpleNamespace(params=params, check_mode=False, region="us-east-1")
        task.client = lambda service: session.client(service, endpoint_url=endpoint)
        return sync_tags(task)

    return as_operator


def added_tags(client):
    parameter = {"ResourceType": "Parameter", "ResourceId": f"{PATH}/state/secret"}
    return {
        "parameter": as_dict(client("ssm").list_tags_for_resource(**parameter)["TagList"]),
        "certificate": as_dict(client("iam").list_server_certificate_tags(ServerCertificateName="api")["Tags"]),
        "balancer": as_dict(client("elb").describe_tags(LoadBalancerNames=["api"])["TagDescriptions"][0]["Tags"]),
    }


def test_an_earlier_policy_fails_only_a_change_that_it_forbids(sync, client, account):
    with attached(client("iam"), released_policy("0.3.0")):
        unchanged = sync(OLD)
        assert unchanged["changed"] is False
        assert "failed" not in unchanged
        assert len(unchanged["warnings"]) == 1
        assert "iam_policy.yml" in sync(NEW)["msg"]
    assert {tags["Grant"] for tags in ec2_tags(account).values()} == {"new"}
    assert "failed" not in sync(NEW)
    assert user_tags(ec2_tags(account) | added_tags(client)) == {json.dumps(NEW)}
