"""No default moves a deployment or widens its exposure, and an explicit value does what it says."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.omitted_settings import (
    cluster_problems,
    group_problems,
)

OFFICE, HOME, EVERYONE = "11.1.0.0/16", "11.2.0.7/32", "0.0.0.0/0"
OPERATORS, ENDPOINT = "lambdafs_operator_cidrs", "lambdafs_eks_endpoint_cidrs"
DEFAULTS = {
    "lambdafs_subnet_ids": [],
    "lambdafs_security_group_name": "vms",
    OPERATORS: [],
    "lambdafs_eks_endpoint_public": True,
    "lambdafs_eks_endpoint_private": True,
    ENDPOINT: [EVERYONE],
    "lambdafs_eks_logging": [],
    "lambdafs_eks_authentication_mode": "API_AND_CONFIG_MAP",
}


def with_defaults(given):
    return DEFAULTS | {ENDPOINT: given.get(OPERATORS) or [EVERYONE]} | given


def problems(deployed, given):
    """The problems of a run with the `given` settings, on a deployment that was created with the `deployed` ones."""
    live = with_defaults(deployed)
    ranges = [{"cidr_ip": cidr, "description": "SSH from the operator"} for cidr in live[OPERATORS]]
    ranges = ranges or [{"cidr_ip": HOME, "description": "SSH from the operator, last used 2027-01-01"}]
    group = {
        "group_name": live["lambdafs_security_group_name"],
        "tags": {"Network:subnets": " ".join(live["lambdafs_subnet_ids"])},
        "ip_permissions": [{"ip_protocol": "tcp", "from_port": 22, "to_port": 22, "ip_ranges": ranges}],
    }
    cluster = {
        "resources_vpc_config": {
            "endpoint_public_access": live["lambdafs_eks_endpoint_public"],
            "endpoint_private_access": live["lambdafs_eks_endpoint_private"],
            "public_access_cidrs": live[ENDPOINT],
        },
        "logging": {"cluster_logging": [{"enabled": True, "types": live["lambdafs_eks_logging"]}]},
        "access_config": {"authentication_mode": live["lambdafs_eks_authentication_mode"]},
    }
    run = with_defaults(given), DEFAULTS.keys() - given.keys()
    return " ".join([*group_problems([group], "ours", *run), *cluster_problems(cluster, group, *run)])


@pytest.mark.parametrize(
    ("name", "value"),
    [
        (OPERATORS, [OFFICE]),
        (ENDPOINT, [OFFICE]),
        ("lambdafs_eks_endpoint_public", False),
        ("lambdafs_eks_endpoint_private", False),
        ("lambdafs_eks_logging", ["audit"]),
        ("lambdafs_eks_authentication_mode", "API"),
    ],
)
def test_a_default_applies_only_if_it_is_set(name, value):
    assert name in problems({name: value}, {})
    assert problems({name: value}, {name: value}) == problems({name: value}, {name: DEFAULTS[name]}) == ""
    assert problems({}, {name: value}) == problems({}, {}) == ""


def test_the_security_group_keeps_its_name():
    name = "lambdafs_security_group_name"
    assert f"set {name} to mine" in problems({name: "mine"}, {})
    assert problems({name: "vms-ours"}, {}) == ""


def test_the_endpoint_follows_the_operators_unless_it_was_restricted_separately():
    assert problems({OPERATORS: [OFFICE]}, {OPERATORS: [OFFICE, HOME]}) == ""
    separate = {OPERATORS: [OFFICE, HOME], ENDPOINT: [OFFICE]}
    assert ENDPOINT in problems(separate, {OPERATORS: [OFFICE, HOME]})
    assert problems(separate, {OPERATORS: ["11.1.2.0/24"]}) == "", "it gets narrower"


@pytest.mark.parametrize(("deployed", "given"), [(["a", "b"], []), ([], ["a", "b"]), (["a", "b"], ["b", "a"])])
def test_a_deployment_neither_enters_nor_leaves_the_users_subnets(deployed, given):
    name = "lambdafs_subnet_ids"
    assert name in problems({name: deployed}, {name: given})
    assert problems({name: deployed}, {name: deployed}) == ""
