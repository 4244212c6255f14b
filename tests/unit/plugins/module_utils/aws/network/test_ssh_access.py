"""The operator's addresses are allowed and expire; other rules are reported before they are removed."""

from datetime import date
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network import ssh_access
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.security_group_plan import (
    security_group_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.ssh_access import (
    DESCRIPTION,
    allow_ssh,
    rules_with_address,
)

DAY = date(2027, 3, 31)
OWN, OTHER = "192.0.2.1/32", "192.0.2.2/32"


def used(day):
    return f"{DESCRIPTION}, last used 2027-{day}"


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({}, {OWN: used("03-31")}),
        ({OWN: used("03-25"), OTHER: used("03-01")}, {OWN: used("03-25"), OTHER: used("03-01")}),
        ({OWN: used("03-24"), OTHER: used("02-28")}, {OWN: used("03-31")}),
        ({OWN: used("01-01")}, {OWN: used("03-31")}),
        ({OWN: DESCRIPTION, OTHER: used("13-45")}, {OWN: DESCRIPTION, OTHER: used("13-45")}),
    ],
)
def test_the_own_address_is_allowed_and_unused_ones_expire(before, after):
    assert rules_with_address(before, "192.0.2.1", DAY) == after


def test_the_network_stage_dates_rules_so_that_they_expire():
    assert rules_with_address({OTHER: DESCRIPTION}, "192.0.2.1", DAY, dates_all=True) == dict.fromkeys(
        (OTHER, OWN), used("03-31")
    )


def test_a_failed_address_lookup_is_a_warning_with_its_cause(monkeypatch, tmp_path):
    monkeypatch.setattr(ssh_access, "own_group", lambda _ec2, _params: {"id": "sg-1"})
    (tmp_path / "page").write_text("<html>", encoding="ascii")
    params = {"group_name": "group", "cidrs": [], "address_url": (tmp_path / "page").as_uri()}
    warnings = []
    assert allow_ssh(SimpleNamespace(params=params, client=str), warnings.append) == {"changed": False}
    assert "did not return this machine's IPv4 address" in warnings[0]


def test_a_run_without_the_configured_ranges_adds_no_address(monkeypatch):
    ranges = [{"cidr_ip": OTHER, "description": DESCRIPTION}]
    group = {
        "id": "sg-1",
        "ip_permissions": [{"ip_protocol": "tcp", "from_port": 22, "to_port": 22, "ip_ranges": ranges}],
    }
    monkeypatch.setattr(ssh_access, "own_group", lambda _ec2, _params: group)
    monkeypatch.setattr(ssh_access, "_own_address", lambda _url: "192.0.2.1")
    task, warnings = SimpleNamespace(params={"cidrs": [], "address_url": ""}, client=str, check_mode=True), []
    assert allow_ssh(task, warnings.append)["changed"] is False
    assert OTHER in warnings[0]


ALONE = {"cluster_name": "ours", "others": [], "instances": []}


def plan(*extra, cidrs=(OWN,)):
    members = [{"group_id": "sg-1", "description": "Everything between members"}]
    ssh = [{"cidr_ip": OWN, "description": DESCRIPTION}]
    group = {
        "id": "sg-1",
        "group_name": "own",
        "vpc_id": "vpc-1",
        "tags": {"Name": "own", "Sizing:zookeeper": "count=1"},
        "ip_permissions": [
            {"ip_protocol": "-1", "user_id_group_pairs": members},
            {"ip_protocol": "tcp", "from_port": 22, "to_port": 22, "ip_ranges": ssh},
            *extra,
        ],
        "ip_permissions_egress": [{"ip_protocol": "-1", "ip_ranges": [{"cidr_ip": "0.0.0.0/0"}]}],
    }
    wanted = {"name": "own", "vpc_id": "vpc-1", "tags": {"Name": "own"}, "cidrs": cidrs, "node_group": ""}
    found = security_group_plan([group], ALONE | wanted)
    return found["is_current"], found["removed"]


def test_rules_that_are_removed_are_reported():
    assert plan() == (True, [])
    by_hand = {"ip_protocol": "tcp", "from_port": 80, "to_port": 81, "ipv6_ranges": [{"cidr_ipv6": "::/0"}]}
    assert plan(by_hand) == (False, ["inbound tcp 80-81 from ::/0"])
    assert plan(cidrs=[OTHER]) == (False, [f"inbound tcp 22 from {OWN} ({DESCRIPTION})"])


def test_a_control_node_keeps_the_operators_of_its_own_group():
    def group(name, cidr):
        ssh = {"ip_protocol": "tcp", "from_port": 22, "to_port": 22, "ip_ranges": [{"cidr_ip": cidr}]}
        return {"id": f"sg-{name}", "group_name": name, "vpc_id": "vpc-1", "tags": {}, "ip_permissions": [ssh]}

    def admitted(*groups):
        wanted = {"name": "own", "vpc_id": "vpc-1", "tags": {}, "cidrs": [], "address": "192.0.2.1", "node_group": ""}
        rules = security_group_plan(groups, ALONE | wanted)["rules"]
        return sorted(rule["cidr_ip"] for rule in rules if "cidr_ip" in rule)

    assert admitted(group("other", "10.0.0.1/32"), group("own", OTHER)) == [OWN, OTHER]
    assert admitted() == [OWN]


def test_without_configured_ranges_an_existing_vpc_reaches_the_private_kubernetes_endpoint():
    api = {"connection": "public", "is_public": True, "vpc_cidrs": ["10.9.0.0/16"]}
    wanted = {"name": "own", "vpc_id": "vpc-1", "tags": {}, "address": "192.0.2.1", "node_group": "", "api": api}

    def admitted(*cidrs):
        rules = security_group_plan([], ALONE | wanted | {"cidrs": cidrs})["rules"]
        return [rule["cidr_ip"] for rule in rules if rule.get("ports") == [443]]

    assert (admitted(), admitted("11.0.0.0/24", "10.9.1.0/24")) == (["10.9.0.0/16"], ["10.9.1.0/24"])


def new_group(*taken, instances=()):
    wanted = {"name": "own", "vpc_id": "vpc-1", "tags": {"Project": "P"}, "cidrs": [OWN], "node_group": ""}
    others = [{"group_name": name, "group_id": f"sg-{name}"} for name in taken]
    found = security_group_plan([], ALONE | wanted | {"others": others, "instances": instances})
    return found["name"], " ".join(found["problems"])


def test_a_new_group_avoids_names_in_use():
    assert [new_group(), new_group("own")] == [("own", ""), ("own-ours", "")]
    assert "lambdafs_security_group_name" in new_group("own", "own-ours")[1]


def test_a_group_that_lost_its_tags_is_neither_adopted_nor_replaced():
    _name, problem = new_group("own", instances=[{"security_groups": [{"group_id": "sg-own"}]}])
    assert "sg-own" in problem
    assert "Cluster=ours" in problem
