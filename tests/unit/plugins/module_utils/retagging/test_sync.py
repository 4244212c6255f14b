"""The tags of a resource of each service, against the lab's moto in this process."""

from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.amazon.aws.plugins.module_utils.tagging import (
    ansible_dict_to_boto3_tag_list as pairs,
)
from ansible_collections.amazon.aws.plugins.module_utils.tagging import (
    boto3_tag_list_to_ansible_dict as as_dict,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.retagging.sync import sync_tags

from tests.unit.lab.test_eks_api import account, patched

__all__ = ["account", "patched"]

OWNER = {"Cluster": "ours", "Project": "LambdaFS"}
OLD, NEW = {"Grant": "old", "Cost Center": "7"}, {"Grant": "new", "Region": "emea"}
TAGS = OWNER | OLD | {"Theirs": "1"}
PATH = "/LambdaFS/ours/us-east-1/"


def client(service):
    return boto3.client(service, region_name="us-east-1")


def sync(tags, check_mode=False):
    params = {"cluster_name": "ours", "project": "LambdaFS", "eks_cluster_name": "one", "group_name": "ours"}
    params |= {"parameter_path": "/LambdaFS/ours", "tags": OWNER | tags}
    return sync_tags(SimpleNamespace(params=params, check_mode=check_mode, region="us-east-1", client=client))


def spec(tags, *kinds):
    return {"TagSpecifications": [{"ResourceType": kind, "Tags": pairs(tags)} for kind in kinds]}


def create_ec2(account):
    ec2, subnet = account.ec2, account.subnets[0]
    ec2.create_tags(Resources=[subnet], Tags=pairs(TAGS))
    ec2.create_tags(Resources=[account.vpc_id], Tags=pairs(TAGS | {"Cluster": "other"}))
    group = TAGS | {"UserTags:0": "Cost%20Center,Grant,Region"}
    ec2.create_security_group(VpcId=account.vpc_id, GroupName="ours", Description="-", **spec(group, "security-group"))
    launch = {"ImageId": ec2.describe_images()["Images"][0]["ImageId"], "InstanceType": "t3.small"}
    node = spec(TAGS | {"Component": "OpenWhiskInvokerNode"}, "instance", "volume")
    ec2.run_instances(**launch, MinCount=1, MaxCount=1, SubnetId=subnet, **node)
    ec2.allocate_address(**spec(TAGS, "elastic-ip"))
    ec2.create_key_pair(KeyName="ours", KeyType="ed25519", **spec(TAGS, "key-pair"))
    ec2.create_launch_template(LaunchTemplateName="ours", LaunchTemplateData=launch, **spec(TAGS, "launch-template"))


def ec2_tags(account):
    found = {}
    for tag in account.ec2.describe_tags()["Tags"]:
        found.setdefault(tag["ResourceId"], {})[tag["Key"]] = tag["Value"]
    return {name: tags for name, tags in found.items() if "Theirs" in tags}


@pytest.fixture
def read_tags(account):
    """Creates the resources, and returns a function that reads their tags."""
    create_ec2(account)
    iam, eks, tags = account.iam, account.eks, pairs(TAGS)
    scaling, elb, ssm, states = map(client, ("autoscaling", "elb", "ssm", "stepfunctions"))
    account.cluster(tags=TAGS)
    entry = eks.create_access_entry(clusterName="one", principalArn=account.control, tags=TAGS)["accessEntry"]
    arns = [eks.describe_cluster(name="one")["cluster"]["arn"], account.group(tags=TAGS)["nodegroupArn"]]
    scaling.create_auto_scaling_group(
        AutoScalingGroupName="ours",
        LaunchTemplate={"LaunchTemplateName": "ours"},
        MinSize=0,
        MaxSize=0,
        VPCZoneIdentifier=account.subnets[0],
        Tags=tags,
    )
    role = iam.create_role(Path=PATH, RoleName="ours-us-east-1-deadline", AssumeRolePolicyDocument="{}", Tags=tags)[
        "Role"
    ]
    machine = states.create_state_machine(
        name="ours-deadline",
        definition='{"StartAt": "End", "States": {"End": {"Type": "Succeed"}}}',
        roleArn=role["Arn"],
        tags=pairs(TAGS, "key", "value"),
    )["stateMachineArn"]
    provider = iam.create_open_id_connect_provider(
        Url="https://oidc.eks.us-east-1.amazonaws.com/id/1",
        ThumbprintList=["0" * 40],
        Tags=pairs(TAGS | {"Region": "us-east-1"}),
    )["OpenIDConnectProviderArn"]
    iam.upload_server_certificate(
        Path=PATH, ServerCertificateName="api", CertificateBody="-", PrivateKey="-", Tags=tags
    )
    elb.create_load_balancer(
        LoadBalancerName="api",
        Listeners=[{"Protocol": "tcp", "LoadBalancerPort": 80, "InstancePort": 80}],
        Subnets=account.subnets[:1],
        Tags=pairs(TAGS | {"kubernetes.io/cluster/one": "owned"}),
    )
    parameter = "/LambdaFS/ours/state/secret"
    ssm.put_parameter(Name=parameter, Value="-", Type="SecureString", Tags=tags)
    return lambda: {
        **ec2_tags(account),
        **{arn: eks.list_tags_for_resource(resourceArn=arn)["tags"] for arn in (*arns, entry["accessEntryArn"])},
        "group": as_dict(
            scaling.describe_auto_scaling_groups(AutoScalingGroupNames=["ours"])["AutoScalingGroups"][0]["Tags"]
        ),
        "role": as_dict(iam.list_role_tags(RoleName=role["RoleName"])["Tags"]),
        "machine": as_dict(states.list_tags_for_resource(resourceArn=machine)["tags"]),
        "provider": as_dict(iam.get_open_id_connect_provider(OpenIDConnectProviderArn=provider)["Tags"]),
        "certificate": as_dict(iam.list_server_certificate_tags(ServerCertificateName="api")["Tags"]),
        "balancer": as_dict(elb.describe_tags(LoadBalancerNames=["api"])["TagDescriptions"][0]["Tags"]),
        "parameter": as_dict(ssm.list_tags_for_resource(ResourceType="Parameter", ResourceId=parameter)["TagList"]),
    }


def test_every_resource_follows_and_all_other_tags_stay(account, read_tags):
    before = read_tags()
    assert len(sync(NEW, check_mode=True)["diff"]["after"]) == len(before) - 1
    assert read_tags() == before

    assert sync(NEW)["changed"]
    expected = {name: {key: tags[key] for key in tags.keys() - OLD.keys()} | NEW for name, tags in before.items()}
    expected[account.vpc_id] = before[account.vpc_id]
    expected["provider"]["Region"] = "us-east-1"
    (group,) = (name for name in before if name.startswith("sg-"))
    expected[group]["UserTags:0"] = "Grant,Region"
    assert read_tags() == expected

    account.ec2.create_tags(Resources=[group], Tags=pairs({"Cost Center": "now theirs"}))
    assert sync(NEW)["diff"] == {"before": {}, "after": {}}


def test_a_name_stays_recorded_while_a_template_gives_it_to_new_nodes(account):
    create_ec2(account)
    account.ec2.create_launch_template_version(LaunchTemplateName="ours", LaunchTemplateData=spec(OLD, "instance"))
    sync({})
    assert [tags["UserTags:0"] for tags in ec2_tags(account).values() if "UserTags:0" in tags] == [
        "Cost%20Center,Grant"
    ]
