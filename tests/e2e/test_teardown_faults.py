"""The teardown of a whole deployment, when AWS gives an answer that passes or refuses one deletion for good."""

from __future__ import annotations

import json
import subprocess
from collections import Counter
from itertools import chain, repeat
from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment import listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import Owner
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown import removal
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.plan import STAGES
from ansible_collections.lambdafs.cluster.plugins.module_utils.common import aws_calls
from botocore.exceptions import ClientError
from moto import mock_aws

from lab.aws import moto_fixes
from lab.aws.moto_fixes import nat_gateways
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec
from tests.e2e.aws.teardown_cloud import settle

pytestmark = pytest.mark.e2e

OWNER = Owner("ours", "LambdaFS", "us-east-1", "eks")
TAGS = cluster_tags("ours")
PROFILE_OF_EKS = "eks-2ec3b1f4-0a5d-4c1e-9d7b-6f8a2b3c4d5e"


class Cloud:
    """An account with one deployment, whose state changes finish at once."""

    def __init__(self):
        session = boto3.Session("any", "any", region_name="us-east-1")
        session.events.register("before-call", lambda **_: settle())
        self.clients = {name: session.client(name) for name in ("autoscaling", "ec2", "eks", "elb", "iam", "logs")}
        self.ec2, self.iam = self.clients["ec2"], self.clients["iam"]
        self.account = Account(self.ec2, self.clients["autoscaling"])
        self.network = self.account.add_cluster("ours", "10.0.0.0/16")
        self.requests = Counter()
        for client in self.clients.values():
            client.meta.events.register("before-call", lambda model, **_: self.requests.update([model.name]))

    def add_role(self, service):
        statement = {
            "Effect": "Allow",
            "Principal": {"Service": f"{service}.amazonaws.com"},
            "Action": "sts:AssumeRole",
        }
        trust = json.dumps({"Statement": [statement]})
        return self.iam.create_role(RoleName=service, Path=OWNER.path, AssumeRolePolicyDocument=trust)["Role"]["Arn"]

    def add_eks(self):
        subnets = [
            self.ec2.create_subnet(
                VpcId=self.network.vpc, CidrBlock=cidr, AvailabilityZone=zone, **spec("subnet", TAGS)
            )["Subnet"]["SubnetId"]
            for cidr, zone in (("10.0.16.0/24", "us-east-1b"), ("10.0.17.0/24", "us-east-1c"))
        ]
        eks, network = self.clients["eks"], {"subnetIds": subnets}
        eks.create_cluster(name="eks", roleArn=self.add_role("eks"), resourcesVpcConfig=network, tags=dict(OWNER))
        eks.create_nodegroup(clusterName="eks", nodegroupName="core", nodeRole=self.add_role("ec2"), subnets=subnets)

    def add_profile(self, name, role):
        self.iam.create_instance_profile(InstanceProfileName=name)
        self.iam.add_role_to_instance_profile(InstanceProfileName=name, RoleName=role)

    def run_instance(self, profile, tags=()):
        image = self.ec2.describe_images()["Images"][0]["ImageId"]
        options = {"IamInstanceProfile": {"Name": profile}, **spec("instance", list(tags))}
        return self.ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, **options)["Instances"][0]["InstanceId"]

    def plan(self):
        module = SimpleNamespace(params={"stages": None}, check_mode=True, client=self.clients.get)
        return removal.teardown(module, OWNER)

    def fail(self, service, operation, code, times=1):
        """Answer the next requests of an operation with an error."""
        answers = chain(repeat(True, times), repeat(False))

        def answer(**_):
            if next(answers):
                raise ClientError({"Error": {"Code": code, "Message": "no"}}, operation)

        self.clients[service].meta.events.register(f"before-call.*.{operation}", answer)

    def keep_listing(self, service, operation, key, items):
        """Add items to every response of an operation."""
        self.clients[service].meta.events.register(
            f"after-call.*.{operation}", lambda parsed, **_: parsed[key].extend(items)
        )

    def tear_down(self, stages=None):
        params = {"stages": stages, "wait_timeout": 5, "release_timeout": 5}
        module = SimpleNamespace(params=params, check_mode=False, client=self.clients.get)
        return {one["kind"]: one["reason"] for one in removal.teardown(module, OWNER)["left"]}


@pytest.fixture
def cloud(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    monkeypatch.setattr(nat_gateways, "PENDING_SECONDS", 0)
    for module in (listing, removal, aws_calls):
        monkeypatch.setattr(module, "THREADS", 1)  # moto is not thread-safe
    monkeypatch.setattr(removal, "POLL_INTERVAL", 0.05)
    monkeypatch.setattr(removal, "_STALE_SECONDS", 0.1)
    moto_fixes.apply()
    with mock_aws():
        yield Cloud()


@pytest.fixture
def certificate(cloud, tmp_path):
    """The ARN of the deployment's server certificate."""
    key, body = tmp_path / "key.pem", tmp_path / "certificate.pem"
    request = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=api"]
    subprocess.run([*request, "-keyout", key, "-out", body], capture_output=True, check=True)
    files = {"PrivateKey": key.read_text("ascii"), "CertificateBody": body.read_text("ascii")}
    uploaded = cloud.iam.upload_server_certificate(ServerCertificateName="api", Path=OWNER.path, **files)
    return uploaded["ServerCertificateMetadata"]["Arn"]


@pytest.mark.parametrize("code", ["InvalidNetworkInterfaceID.NotFound", "AuthFailure"])
def test_an_address_is_released_although_ec2_still_knows_its_nat_gateway(cloud, code):
    cloud.fail("ec2", "ReleaseAddress", code, times=2)
    assert cloud.tear_down() == {}
    assert cloud.ec2.describe_addresses()["Addresses"] == []


def test_deleted_resources_that_are_still_listed_are_skipped(cloud):
    role = {"RoleName": "gone", "Path": OWNER.path, "Arn": "arn:aws:iam::123456789012:role/gone"}
    provider = {"Arn": "arn:aws:iam::123456789012:oidc-provider/gone"}
    cloud.keep_listing("iam", "ListRoles", "Roles", [role])
    cloud.keep_listing("iam", "ListOpenIDConnectProviders", "OpenIDConnectProviderList", [provider])
    cloud.keep_listing("elb", "DescribeLoadBalancers", "LoadBalancerDescriptions", [{"LoadBalancerName": "gone"}])
    cloud.fail("ec2", "GetSubnetCidrReservations", "InvalidSubnetID.NotFound")
    cloud.add_role("eks")
    cloud.clients["elb"].create_load_balancer(
        LoadBalancerName="api",
        Listeners=[{"Protocol": "tcp", "LoadBalancerPort": 80, "InstancePort": 80}],
        Subnets=[cloud.network.subnet],
        SecurityGroups=[cloud.network.group],
        Tags=[{"Key": "kubernetes.io/cluster/eks", "Value": "owned"}],
    )
    assert cloud.tear_down() == {}
    assert (cloud.requests["DeleteRole"], cloud.requests["DeleteLoadBalancer"]) == (1, 1)


def test_a_deleted_subnet_that_is_still_listed_does_not_block_its_vpc(cloud):
    (subnet,) = cloud.account.subnets_of("ours")
    cloud.keep_listing("ec2", "DescribeSubnets", "Subnets", [{**subnet, "Tags": []}])
    cloud.fail("ec2", "DeleteVpc", "DependencyViolation")
    assert cloud.tear_down() == {}


@pytest.mark.parametrize("batches", [[None], [["groups", "machines"], [*STAGES][2:]]], ids=["one task", "two tasks"])
def test_what_a_node_group_needs_stays_with_it_and_the_bill_is_stopped(cloud, batches):
    cloud.add_eks()
    cloud.fail("eks", "DeleteNodegroup", "InvalidRequestException")

    left = {kind: reason for stages in batches for kind, reason in cloud.tear_down(stages).items()}

    assert len(cloud.iam.list_roles(PathPrefix=OWNER.path)["Roles"]) == 2
    assert "core" in left["iam_roles"]
    assert left.keys() >= {"eks_nodegroups", "eks_clusters", "launch_templates", "route_tables", "subnets", "vpcs"}
    assert not left.keys() & {"instances", "nat_gateways", "elastic_ips", "volumes"}
    assert cloud.requests["DeleteCluster"] + cloud.requests["DeleteSubnet"] == 0, "AWS would say in use for 20 minutes"
    assert cloud.tear_down() == {}


def test_a_remaining_instance_keeps_its_route_and_a_detached_volume_is_deleted(cloud):
    volume = cloud.ec2.create_volume(AvailabilityZone="us-east-1a", Size=1, **spec("volume", TAGS))["VolumeId"]
    cloud.fail("ec2", "TerminateInstances", "OperationNotPermitted")
    assert cloud.tear_down().keys() >= {"instances", "volumes", "route_tables", "internet_gateways", "security_groups"}
    assert volume not in cloud.account.everything()
    assert (cloud.requests["DeleteVolume"], cloud.requests["DisassociateRouteTable"]) == (1, 0)


def test_what_a_foreign_instance_uses_is_reported_without_a_wait(cloud):
    image = cloud.ec2.describe_images()["Images"][0]["ImageId"]
    interface = {"DeviceIndex": 0, "SubnetId": cloud.network.subnet, "AssociatePublicIpAddress": True}
    launched = cloud.ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, NetworkInterfaces=[interface])
    (instance,) = launched["Instances"]
    zone = instance["Placement"]["AvailabilityZone"]
    volume = cloud.ec2.create_volume(AvailabilityZone=zone, Size=1, **spec("volume", TAGS))["VolumeId"]
    cloud.ec2.attach_volume(VolumeId=volume, InstanceId=instance["InstanceId"], Device="/dev/sdf")
    address = cloud.ec2.allocate_address(Domain="vpc", **spec("elastic-ip", TAGS))["AllocationId"]
    cloud.ec2.associate_address(AllocationId=address, InstanceId=instance["InstanceId"])

    left = cloud.tear_down()

    kinds = ("volumes", "elastic_ips", "route_tables", "internet_gateways", "subnets")
    assert [kind for kind in kinds if instance["InstanceId"] not in left.get(kind, "")] == []
    assert [cloud.requests[name] for name in ("DeleteVolume", "DetachInternetGateway", "DeleteSubnet")] == [1, 1, 1]


def test_a_foreign_load_balancer_keeps_its_certificate_and_subnet_without_a_wait(cloud, certificate):
    listener = {"Protocol": "ssl", "LoadBalancerPort": 443, "InstanceProtocol": "tcp", "InstancePort": 80}
    cloud.clients["elb"].create_load_balancer(
        LoadBalancerName="theirs",
        Listeners=[listener | {"SSLCertificateId": certificate}],
        Subnets=[cloud.network.subnet],
        SecurityGroups=[cloud.network.group],
    )

    def as_on_aws(parsed, **_):
        for interface in parsed["NetworkInterfaces"]:
            if interface.get("Description") == "ELB theirs":
                interface.update(Status="in-use", RequesterManaged=True)

    cloud.ec2.meta.events.register("after-call.*.DescribeNetworkInterfaces", as_on_aws)
    left = cloud.tear_down()
    assert all("theirs" in left[kind] for kind in ("server_certificates", "subnets"))
    assert (cloud.requests["DeleteServerCertificate"], cloud.requests["DeleteSubnet"]) == (0, 1)


@pytest.mark.parametrize("profile", ["theirs", PROFILE_OF_EKS])
def test_a_role_stays_whole_for_a_foreign_instance_and_the_plan_says_so(cloud, profile):
    role = cloud.add_role("ec2")
    policy = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}
    cloud.iam.put_role_policy(RoleName="ec2", PolicyName="read", PolicyDocument=json.dumps(policy))
    cloud.add_profile(profile, "ec2")
    instance = cloud.run_instance(profile)

    plan, left = cloud.plan(), cloud.tear_down()

    assert len(cloud.iam.get_instance_profile(InstanceProfileName=profile)["InstanceProfile"]["Roles"]) == 1
    assert cloud.iam.list_role_policies(RoleName="ec2")["PolicyNames"] == ["read"]
    assert list(left) == ["iam_roles"]
    assert instance in left["iam_roles"]
    assert [(one["id"], instance in one["text"]) for one in plan["kept"]] == [(role, True)]
    assert profile in plan["kept"][0]["text"]
    assert profile in left["iam_roles"]
    assert [one["action"] for one in plan["plan"] if one["id"] == role] == ["keep"]
    assert {"name": "identities", "text": "keep 1 IAM role"} in plan["stages"]


def test_a_role_stays_in_a_foreign_profile_whose_instances_may_be_in_another_region(cloud):
    cloud.add_role("ec2")
    cloud.add_profile("theirs", "ec2")
    assert "theirs" in cloud.tear_down()["iam_roles"]
    cloud.iam.remove_role_from_instance_profile(InstanceProfileName="theirs", RoleName="ec2")
    assert cloud.tear_down() == {}


def test_the_profile_of_our_own_nodes_keeps_no_role(cloud):
    cloud.add_role("ec2")
    cloud.add_profile(PROFILE_OF_EKS, "ec2")
    node = cloud.run_instance(PROFILE_OF_EKS, [{"Key": "eks:cluster-name", "Value": OWNER.eks_cluster}])
    cloud.run_instance(PROFILE_OF_EKS, TAGS)
    assert cloud.plan()["kept"] == []
    cloud.ec2.terminate_instances(InstanceIds=[node])
    assert cloud.tear_down() == {}
