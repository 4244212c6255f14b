"""Preflight asks for the ranges that a connection mode lacks, and no private range opens the Kubernetes API."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.endpoint_ranges import endpoint_ranges
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.rules import (
    settings_problems,
    ssh_source_warnings,
)

OFFICE, VPN = "11.0.0.0/24", "10.8.0.0/16"


@pytest.mark.parametrize(
    ("operators", "ranges"),
    [
        ([], ["0.0.0.0/0"]),
        ("", ["0.0.0.0/0"]),
        (["0.0.0.0/0"], ["0.0.0.0/0"]),
        (f"{VPN}, {OFFICE}", [OFFICE]),
        ([VPN, "203.0.113.7/32", "100.64.0.0/10", "2001:db8::/32"], []),
    ],
)
def test_the_default_has_the_public_ranges_of_the_operators(operators, ranges):
    assert endpoint_ranges(operators) == ranges


def settings(connection, operators, **more):
    return {
        "lambdafs_eks": True,
        "lambdafs_connection": connection,
        "lambdafs_bastion": "jump",
        "lambdafs_operator_cidrs": operators,
        "lambdafs_eks_endpoint_public": True,
        "lambdafs_eks_endpoint_private": True,
        "lambdafs_eks_endpoint_cidrs": ["auto"],
    } | {f"lambdafs_eks_{name}": value for name, value in more.items()}


@pytest.mark.parametrize(
    ("given", "missing"),
    [
        (settings("public", []), []),
        (settings("private", []), ["lambdafs_operator_cidrs"]),
        (settings("bastion", []), ["lambdafs_operator_cidrs"]),
        (settings("public", [], endpoint_public=False), ["lambdafs_operator_cidrs"]),
        (settings("bastion", [VPN]), ["lambdafs_eks_endpoint_cidrs"]),
        (settings("bastion", [VPN], endpoint_cidrs=[VPN, OFFICE]), ["lambdafs_eks_endpoint_cidrs"]),
        (settings("bastion", [VPN], endpoint_cidrs=[OFFICE]), []),
        (settings("private", [VPN], endpoint_public=False), []),
        (settings("private", [VPN]) | {"lambdafs_eks": False}, []),
        ({"lambdafs_cloud": "none", "lambdafs_eks": True, "lambdafs_operator_cidrs": [VPN]}, []),
    ],
)
def test_what_is_missing_is_named(given, missing):
    assert [problem.split()[0] for problem in settings_problems(given)] == missing


def test_a_bastion_without_a_private_range_causes_a_warning():
    assert [len(ssh_source_warnings(settings("bastion", cidrs))) for cidrs in ([OFFICE], [OFFICE, VPN])] == [1, 0]
