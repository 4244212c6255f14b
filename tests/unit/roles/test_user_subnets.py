"""What the roles plan in the user's subnets, from the report that preflight gets from the lab's API."""

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.account import Account
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight import Tier
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api import Wanted, examine
from moto import mock_aws

from lab.aws import moto_fixes
from tests.e2e.aws.private_network import create_network
from tests.unit.roles.role_templates import Roles

KINDS = ("subnets", "internet_gateways", "elastic_ips", "nat_gateways", "route_tables", "security_groups", "instances")
NOTHING = {"resources": {kind: [] for kind in KINDS}}


@pytest.fixture(scope="module")
def examined():
    """The network, and the reports for a deployment that fits, and for one that does not."""
    with pytest.MonkeyPatch.context() as patch:
        patch.delenv("AWS_ENDPOINT_URL", raising=False)
        moto_fixes.apply()
        with mock_aws():
            ec2 = boto3.Session("any", "any", region_name="us-east-1").client("ec2")
            network = create_network(ec2, "10.0.0.0/16")

            def report(invokers):
                tiers = [Tier("eks_invoker", invokers, "r5.4xlarge", managed=True)]
                wanted = Wanted("lambdafs", tiers, eks_cluster="eks", subnet_ids=network.subnets)
                return examine(
                    Account("us-east-1", None, {"aws_access_key_id": "a", "aws_secret_access_key": "b"}), wanted
                )

            ec2.delete_route(RouteTableId=network.table, DestinationCidrBlock="0.0.0.0/0")
            listed = ec2.create_managed_prefix_list(
                PrefixListName="out", AddressFamily="IPv4", MaxEntries=1, Entries=[{"Cidr": "0.0.0.0/0"}]
            )
            by_list = {"RouteTableId": network.table, "DestinationPrefixListId": listed["PrefixList"]["PrefixListId"]}
            ec2.create_route(**by_list, NatGatewayId=ec2.describe_nat_gateways()["NatGateways"][0]["NatGatewayId"])
            fitting = report(8)
            ec2.modify_vpc_attribute(VpcId=network.vpc, EnableDnsHostnames={"Value": False})
            ec2.delete_route(**by_list)
            return network, fitting, report(70)


def test_preflight_takes_the_zones_from_the_subnets_and_names_what_they_lack(examined):
    _network, fitting, unfit = examined
    assert (fitting.problems, fitting.zones) == ([], ["us-east-1c", "us-east-1b"])
    assert [word for word in ("DnsHostnames", "0.0.0.0/0", "expected 4214") if word not in str(unfit.problems)] == []


def roles(examined, name, **given):
    network, report, _unfit = examined
    return Roles(
        "settings",
        name,
        lambdafs_subnet_ids=", ".join(network.subnets),
        lambdafs_operator_cidrs=["10.8.0.0/16"],
        preflight_zones=report.zones,
        _preflight_account={"subnets": report.subnets},
        _aws_compute_found=NOTHING,
        **given,
    )


def test_only_the_security_group_is_created(examined):
    network, role = (
        examined[0],
        roles(examined, "aws_network", _aws_network_found=NOTHING, __aws_network_known={"vpcs": []}),
    )
    assert [step for step, value in role.value("_aws_network_steps").items() if value] == ["security_group"]
    assert role.value("__aws_network_private_steps") == {"wait": False, "routes": False}
    assert role.value("[__aws_network_vpc_id, __aws_network_plan.vpc.id]") == [network.vpc] * 2
    assert role.value("__aws_network_group_plan.tags")["Network:subnets"].split() == network.subnets


def test_all_instances_go_into_the_subnets_without_fixed_or_public_addresses(examined):
    first, second = examined[0].subnets
    compute = roles(examined, "aws_compute")
    assert list(compute.value("__aws_compute_subnets").items()) == [("10.0.32.0/20", first), ("10.0.48.0/20", second)]
    assert compute.value("lambdafs_zookeeper_private_ips + lambdafs_ndb_mgmd_private_ips") == []
    scaling = roles(examined, "aws_scaling", __aws_scaling_found={}).value("__aws_scaling_network")
    assert (scaling["subnets"], scaling["is_private"]) == ([first], True)
    cluster = roles(examined, "aws_eks").value("__aws_eks_plan")
    assert cluster["control_subnets"] == cluster["node_subnets"] == [first, second]


@pytest.mark.parametrize(("groups", "variables"), [([], {"ENABLE_SUBNET_DISCOVERY": "false"}), ([{}], None)])
def test_the_cni_of_a_new_cluster_uses_no_other_subnets(examined, groups, variables):
    addon = roles(examined, "aws_eks", __aws_eks_found_groups={"nodegroups": groups}).value(
        "__aws_eks_addons['vpc-cni']"
    )
    assert addon == ({"configuration_values": {"env": variables}} if variables else {})


@pytest.mark.parametrize("count", [1, 2])
def test_a_single_core_node_gets_one_subnet(examined, count):
    placement = {"resources": {"subnets": examined[1].subnets, "volumes": []}}
    role = roles(examined, "aws_eks", lambdafs_eks_core_count=str(count), __aws_eks_placement=placement)
    role.variables |= {"__aws_eks_found_groups": {"nodegroups": []}, "item": role.value("__aws_eks_groups[0]")}
    assert role.value("__aws_eks_group_subnets") == examined[0].subnets[:count]
