"""The network plan reports a part as current only if it matches the settings."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.plan import network_plan

TAGS = {"Project": "LambdaFS", "Cluster": "ours"}
WANTED = {
    "cluster_name": "ours",
    "region": "us-east-1",
    "tags": TAGS,
    "vpc_id": "",
    "vpc_name": "net",
    "vpc_cidr": "10.0.0.0/16",
    "public_cidrs": ["10.0.1.0/24", "10.0.2.0/24"],
    "private_cidrs": ["10.0.3.0/24"],
    "nat_gateway": True,
    "vpc_subnets": [],
    "vpc_gateways": ["igw-2"],
}
VPC = {
    "id": "vpc-1",
    "tags": TAGS | {"Name": "net"},
    "enable_dns_support": True,
    "enable_dns_hostnames": True,
    "cidr_block_association_set": [{"cidr_block": "10.0.0.0/16", "cidr_block_state": {"state": "associated"}}],
}
EXTERNAL = VPC | {"id": "vpc-2", "tags": {"Name": "net"}}
LOCAL = {"destination_cidr_block": "10.0.0.0/16", "gateway_id": "local", "state": "active"}
DEFAULT = {"destination_cidr_block": "0.0.0.0/0", "gateway_id": "igw-1", "state": "active"}
PUBLIC = {
    "id": "rtb-1",
    "name": "ours-public",
    "tags": TAGS | {"Name": "ours-public"},
    "associations": [{"subnet_id": "subnet-2"}, {"subnet_id": "subnet-1"}],
    "routes": [LOCAL, DEFAULT],
}
PRIVATE = PUBLIC | {
    "id": "rtb-2",
    "name": "ours-private",
    "tags": TAGS | {"Name": "ours-private"},
    "associations": [{"subnet_id": "subnet-3"}],
    "routes": [LOCAL, {"destination_cidr_block": "0.0.0.0/0", "nat_gateway_id": "nat-1", "state": "active"}],
}
INTERNET = {"id": "igw-1", "tags": TAGS, "attachments": [{"vpc_id": "vpc-1"}]}
NAT = {"id": "nat-1", "tags": TAGS, "state": "available", "subnet_id": "subnet-1"}
RESOURCES = {
    "subnets": [
        {
            "id": f"subnet-{number}",
            "cidr_block": f"10.0.{number}.0/24",
            "vpc_id": "vpc-1",
            "availability_zone": "ba"[number % 2],
        }
        for number in (1, 2, 3)
    ],
    "internet_gateways": [INTERNET],
    "elastic_ips": [{"id": "eipalloc-1"}],
    "nat_gateways": [NAT],
    "route_tables": [PUBLIC, PRIVATE],
}
EMPTY = {kind: [] for kind in RESOURCES}
NOTHING_CREATED = {"vpc": {}, "internet_gateway": {}, "subnets": {}, "nat_gateway": {}}


def plan(resources=None, vpcs=(VPC,), created=None, **wanted):
    return network_plan(RESOURCES | (resources or {}), vpcs, WANTED | wanted, NOTHING_CREATED | (created or {}))


def outdated(found):
    return [name for name, part in found.items() if name != "problems" and not part["is_current"]]


def test_a_complete_network_is_current():
    found = plan()
    assert (outdated(found), found["vpc"]["problems"]) == ([], [])
    assert (found["public"]["table_id"], found["private"]["table_id"]) == ("rtb-1", "rtb-2")


@pytest.mark.parametrize(
    "change",
    [
        {"tags": TAGS | {"Project": "Other", "Name": "net"}},
        {"tags": TAGS},
        {"enable_dns_hostnames": False},
        {"cidr_block_association_set": []},
    ],
)
def test_a_vpc_that_differs_is_not_current(change):
    found = plan(vpcs=[VPC | change])
    assert "vpc" in outdated(found)


@pytest.mark.parametrize(
    "change",
    [
        {"name": "other"},
        {"tags": {"Project": "LambdaFS"}},
        {"associations": PUBLIC["associations"][:1]},
        {"routes": [LOCAL]},
        {"routes": [DEFAULT | {"state": "blackhole"}]},
    ],
)
def test_a_route_table_that_differs_is_not_current(change):
    found = plan({"route_tables": [PUBLIC | change]})
    assert "public" in outdated(found)


@pytest.mark.parametrize(
    "change",
    [
        {"internet_gateways": [INTERNET | {"attachments": []}]},
        {"internet_gateways": [INTERNET | {"tags": {}}]},
        {"nat_gateways": [NAT | {"state": "pending"}]},
        {"nat_gateways": [NAT | {"subnet_id": "subnet-2"}]},
    ],
)
def test_a_gateway_that_differs_is_not_current(change):
    assert outdated(plan(change)) != []


def peered(cidr):
    return {"destination_cidr_block": cidr, "vpc_peering_connection_id": "pcx-1", "state": "active"}


def test_foreign_routes_and_associations_are_not_drift():
    associations = [*PUBLIC["associations"], {"subnet_id": "subnet-9"}]
    table = PUBLIC | {"routes": [LOCAL, DEFAULT, peered("10.9.0.0/16")], "associations": associations}
    assert "public" not in outdated(plan({"route_tables": [table]}))


def test_without_a_nat_gateway_only_the_default_route_is_removed():
    table = PRIVATE | {"routes": [*PRIVATE["routes"], peered("10.9.0.0/16")]}
    found = plan({"route_tables": [table]}, nat_gateway=False)["private"]
    assert (found["routes"], found["purge_routes"], found["is_current"]) == ([{"dest": "10.9.0.0/16"}], True, False)


def test_a_foreign_default_route_is_not_replaced():
    tables = {"route_tables": [PUBLIC, PRIVATE | {"routes": [LOCAL, peered("0.0.0.0/0")]}]}
    (problem,) = plan(tables)["problems"]
    assert "pcx-1" in problem
    assert "lambdafs_nat_gateway" in problem
    without = plan(tables, nat_gateway=False)
    assert (without["problems"], without["private"]["is_current"]) == ([], True)


def test_an_overlapping_subnet_is_rejected_with_a_free_range():
    theirs = [{"id": "subnet-9", "cidr_block": "10.0.0.0/23"}]
    (problem,) = plan(EMPTY, [EXTERNAL], vpc_subnets=theirs)["problems"]
    assert "10.0.1.0/24 overlaps subnet-9" in problem
    assert '"lambdafs_public_subnet_cidrs": ["10.0.4.0/24", "10.0.2.0/24"]' in problem


def test_a_first_run_uses_the_ids_of_what_it_created():
    created = {
        "vpc": {"vpc": {"id": "vpc-9"}},
        "internet_gateway": {"gateway_id": "igw-9"},
        "subnets": {"results": [{"item": {"cidr": "10.0.2.0/24"}, "subnet": {"id": "subnet-9"}}]},
        "nat_gateway": {"nat_gateway_id": "nat-9"},
    }
    found = plan(EMPTY, [], created)
    assert (found["vpc"]["id"], found["vpc"]["exists"]) == ("vpc-9", False)
    assert found["public"]["subnet_ids"] == ["unmade", "subnet-9"]
    assert found["public"]["routes"] == [{"dest": "0.0.0.0/0", "gateway_id": "igw-9"}]
    assert found["private"]["routes"] == [{"dest": "0.0.0.0/0", "nat_gateway_id": "nat-9"}]


def test_check_mode_uses_placeholders():
    created = {
        "vpc": {"vpc": {}},
        "internet_gateway": {"gateway_id": None},
        "subnets": {"results": [{"item": {"cidr": "10.0.1.0/24"}, "subnet": {}}]},
    }
    found = plan(EMPTY, [], created)
    ids = [found[part]["id"] for part in ("vpc", "internet_gateway", "nat_gateway")]
    assert {*ids, *found["public"]["subnet_ids"]} == {"unmade"}


@pytest.mark.parametrize("vpc_id", ["", "vpc-2"])
def test_an_external_vpc_is_used_as_it_is(vpc_id):
    found = plan(vpcs=[EXTERNAL | {"enable_dns_support": False}], vpc_id=vpc_id)["vpc"]
    assert found == {
        "id": "vpc-2",
        "exists": True,
        "is_external": True,
        "external_cidrs": ["10.0.0.0/16"],
        "is_current": True,
        "problems": [],
    }


@pytest.mark.parametrize("vpc_id", ["", "vpc-2"])
def test_an_external_vpc_never_gets_an_internet_gateway(vpc_id):
    connected, private = (plan(EMPTY, [EXTERNAL], vpc_id=vpc_id, vpc_gateways=ids) for ids in (["igw-2"], []))
    assert (connected["internet_gateway"], connected["problems"]) == ({"id": "igw-2", "is_current": True}, [])
    (problem,) = private["problems"]
    assert private["internet_gateway"]["is_current"] is True
    assert "lambdafs_subnet_ids" in problem


def test_the_vpc_of_another_deployment_is_not_selected_by_name():
    assert plan(vpcs=[VPC | {"tags": {"Name": "net", "Cluster": "theirs"}}])["vpc"]["exists"] is False


@pytest.mark.parametrize(
    ("given", "problem"),
    [
        ({"vpcs": [VPC, EXTERNAL]}, "Found 2 VPCs for cluster ours, named net or with its tags: vpc-1, vpc-2;"),
        ({"vpcs": [], "vpc_id": "vpc-3"}, "Found no VPC vpc-3 in us-east-1;"),
        (
            {"vpcs": [EXTERNAL], "private_cidrs": ["10.7.0.0/24"]},
            "Found subnet 10.7.0.0/24 in the settings, but VPC vpc-2 spans 10.0.0.0/16.",
        ),
    ],
)
def test_problems(given, problem):
    (found,) = plan(**given)["vpc"]["problems"]
    assert found.startswith(problem)


@pytest.mark.parametrize(
    ("wanted", "setting"),
    [
        ({"zones": ["b", "a"]}, "lambdafs_availability_zones"),
        ({"private_cidrs": ["10.0.9.0/24"]}, "lambdafs_private_subnet_cidrs"),
        ({"vpc_id": "vpc-2", "vpcs": [EXTERNAL]}, "lambdafs_vpc_id"),
        ({"vpcs": []}, "set lambdafs_vpc_id to vpc-1"),
        ({"vpcs": [EXTERNAL]}, "set lambdafs_vpc_id to vpc-1"),
    ],
)
def test_a_setting_that_cannot_take_effect_is_rejected(wanted, setting):
    (problem,) = plan(**wanted)["problems"]
    assert setting in problem
    assert plan(EMPTY, **wanted)["problems"] == plan(zones=["a", "b"])["problems"] == []


def test_forced_steps_leave_an_external_vpc_and_its_gateway_alone(monkeypatch):
    monkeypatch.setenv("LAMBDAFS_FORCE_STEPS", "1")
    assert outdated(plan()) == ["vpc", "internet_gateway", "nat_gateway", "public", "private"]
    assert outdated(plan(vpcs=[EXTERNAL])) == ["nat_gateway", "public", "private"]
