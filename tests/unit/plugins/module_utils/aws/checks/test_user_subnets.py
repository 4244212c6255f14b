"""Preflight names what keeps a deployment from running in the user's subnets."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks import user_subnets
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight import Tier
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.user_subnet_rules import (
    given_setting_messages,
    subnet_id_problems,
)

IDS = ["subnet-0000000a", "subnet-0000000b"]
FIRST, SECOND = ({"SubnetId": one, "VpcId": "vpc-1", "AvailabilityZone": one[-1]} for one in IDS)


@pytest.mark.parametrize(
    ("ids", "connection", "names"),
    [
        (IDS, "private", []),
        ([], "public", []),
        (IDS, "public", ["lambdafs_connection"]),
        *((ids, "bastion", ["lambdafs_subnet_ids"]) for ids in (IDS[:1], IDS[:1] * 2, [IDS[0], "10.0.0.0/24"])),
    ],
)
def test_the_settings(ids, connection, names):
    found = subnet_id_problems({"lambdafs_subnet_ids": ids, "lambdafs_connection": connection})
    assert [problem.split()[0] for problem in found] == names


def test_a_public_load_balancer_is_rejected_and_unused_settings_are_named():
    assert given_setting_messages({"eks_openwhisk_internal": True}) == ([], [])
    (problem,), (warning,) = given_setting_messages({"eks_openwhisk_internal": "no", "lambdafs_nat_gateway": True})
    assert "eks_openwhisk_internal" in problem
    assert "lambdafs_nat_gateway" in warning


@pytest.mark.parametrize(
    ("second", "zones", "words"),
    [
        ([], [], IDS[1]),
        ([SECOND | {"VpcId": "vpc-2"}], [], "vpc-2"),
        ([SECOND | {"AvailabilityZone": "a"}], [], "two Availability Zones"),
        ([SECOND | {"AvailabilityZoneId": "use1-az3"}], [], "use1-az3"),
        ([SECOND | {"MapPublicIpOnLaunch": True}], [], "public address"),
        ([SECOND], ["b", "a"], "lambdafs_availability_zones"),
    ],
)
def test_the_placement(second, zones, words):
    (problem,) = user_subnets.placement_problems(IDS, [FIRST, *second], zones, with_eks=True)
    assert words in problem
    assert list(user_subnets.placement_problems(IDS, [FIRST, SECOND], ["a", "b"], with_eks=True)) == []


def table(association, **route):
    return {"Associations": [association], "Routes": [{"DestinationCidrBlock": "0.0.0.0/0", **route}] if route else []}


@pytest.mark.parametrize(
    ("own", "works"),
    [
        ([], True),
        ([table({"SubnetId": "other"})], True),
        ([table({"SubnetId": "ours"}, TransitGatewayId="tgw-1")], True),
        ([table({"SubnetId": "ours"})], False),
        ([table({"SubnetId": "ours"}, GatewayId="igw-1")], False),
        ([table({"SubnetId": "ours"}, VpcPeeringConnectionId="pcx-1")], False),
        ([table({"SubnetId": "ours"}, NatGatewayId="nat-2", State="blackhole")], False),
    ],
)
def test_the_route_out_is_that_of_the_subnets_table_or_else_of_the_main_one(own, works):
    routes = user_subnets.routes_out("ours", [table({"Main": True}, NatGatewayId="nat-1"), *own], {}.__getitem__)
    assert (user_subnets.route_problems("ours", routes) == []) is works


@pytest.mark.parametrize(
    ("ranges", "works"),
    [(["0.0.0.0/0"], True), (["0.0.0.0/1", "128.0.0.0/1"], True), (["0.0.0.0/1"], False), (["10.0.0.0/8"], False)],
)
def test_a_prefix_list_is_a_route_out_if_it_covers_the_internet(ranges, works):
    main = table({"Main": True}) | {"Routes": [{"DestinationPrefixListId": "pl-1", "TransitGatewayId": "tgw-1"}]}
    routes = user_subnets.routes_out("ours", [main], {"pl-1": ranges}.__getitem__)
    assert (user_subnets.route_problems("ours", routes) == []) is works


TIERS = [
    Tier("zookeeper", 10, "big"),
    Tier("eks_core", 3, "small", managed=True),
    Tier("eks_invoker", 8, "big", managed=True),
]
TYPES = [
    {"InstanceType": name, "NetworkInfo": {"Ipv4AddressesPerInterface": size}}
    for name, size in (("small", 15), ("big", 30))
]


def test_only_missing_instances_need_addresses():
    def nodes(group, count):
        return [{"Tags": [{"Key": "eks:nodegroup-name", "Value": f"{group}-nodes"}]}] * count

    assert user_subnets.needed_addresses(TIERS, TYPES, [], True, True) == [14 + 10 + 60 + 480, 14 + 60]
    assert user_subnets.needed_addresses(TIERS, TYPES, [], False, False) == [5 + 60 + 240] * 2
    running = [*[{}] * 12, *nodes("core", 3), *nodes("invoker", 7)]
    assert user_subnets.needed_addresses(TIERS, TYPES, running, True, False) == [60, 0]
