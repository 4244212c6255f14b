"""The Kubernetes version and the node types of a cluster, against the lab's EKS on a given day."""

from datetime import UTC, datetime, timedelta

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws import costs
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks import preflight_api
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight import Tier
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services import with_support
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks import preflight
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.cluster_plan import eks_cluster_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import cost_lines
from moto import mock_aws

from lab.aws import moto_fixes
from lab.aws.moto_fixes import eks_clusters, eks_versions
from tests.unit.lab.test_eks_api import Account
from tests.unit.problems import assert_names
from tests.unit.roles.role_templates import Roles

DEFAULT = Roles("settings").value("lambdafs_eks_version")
RELEASE_DAY = "2026-12-01"


@pytest.fixture
def on(monkeypatch):
    """Sets the day of the lab's EKS and of the checks."""

    def set_day(day):
        today = datetime.fromisoformat(day).replace(tzinfo=UTC)
        monkeypatch.setattr(eks_clusters, "now", lambda: today)
        for module in (preflight, costs):
            monkeypatch.setattr(module, "datetime", type("Clock", (datetime,), {"now": lambda _zone: today}))
        return today

    set_day(RELEASE_DAY)
    return set_day


@pytest.fixture
def aws(monkeypatch, on):
    for name in ("AWS_PROFILE", "AWS_ENDPOINT_URL"):
        monkeypatch.delenv(name, raising=False)
    moto_fixes.apply()
    with mock_aws():
        yield Account()


def examined(*tiers, version=DEFAULT):
    report = preflight_api.Report()
    wanted = preflight_api.Wanted("lambdafs", tiers, eks_cluster="one", eks_version=version)
    preflight_api._examine_eks(preflight_api.Account("us-east-1", None, {}), wanted, report)
    return report


@pytest.mark.parametrize("day", ["2027-03-28", "2028-01-01"])
def test_a_new_cluster_has_months_of_standard_support(aws, on, day):
    today = on(day)
    report = examined()
    assert (report.problems, report.warnings, report.eks_extended_support) == ([], [], False)
    (end,) = (one.end_of_standard for one in eks_versions.versions(today) if one.name == report.eks_version)
    assert end - today > timedelta(days=270)


def test_an_existing_cluster_keeps_its_version_with_a_warning(aws, on):
    aws.create(version="1.35")
    on("2028-01-01")
    report = examined()
    assert (report.problems, report.eks_version, report.eks_extended_support) == ([], "1.35", True)
    assert_names(report.warnings, "lambdafs_eks_version")


@pytest.mark.parametrize(
    ("setting", "status", "requested", "is_rejected"),
    [
        (DEFAULT, None, "1.40", False),
        (DEFAULT, "ACTIVE", "", False),
        (DEFAULT, "UPDATING", "", False),
        (DEFAULT, "FAILED", "1.40", False),
        ("1.36", "ACTIVE", "1.36", True),
    ],
)
def test_only_the_setting_changes_the_version_of_a_cluster(setting, status, requested, is_rejected):
    role = Roles("settings", "aws_eks", lambdafs_eks_version=setting, _preflight_account={"eks_version": "1.40"})
    role.variables |= {"lambdafs_region": "us-east-1", "lambdafs_cluster_name": "lambdafs"}
    role.variables |= {f"__lambdafs_{kind}_subnet_cidrs": [] for kind in ("public", "private")}
    cluster = {"version": "1.35", "status": status, "tags": role.value("__aws_eks_owner")}
    plan = eks_cluster_plan([], [], [cluster] if status else [], role.value("__aws_eks_wanted"))
    assert plan["version"] == requested
    assert bool(plan["problem"]) == is_rejected


@pytest.mark.parametrize(("day", "is_named"), [(RELEASE_DAY, False), ("2027-01-01", True), ("2028-01-01", True)])
def test_the_costs_name_a_surcharge_that_is_near_or_due(aws, on, day, is_named):
    cluster = aws.create(version="1.35")
    on(day)
    lines = cost_lines(costs.aws_costs({"eks_clusters": with_support(aws.eks, [cluster])}, "us-east-1"))
    assert any("2027-03-27" in line and "$365.00" in line for line in lines) is is_named


@pytest.mark.parametrize(
    ("instance_type", "ami_type", "rejected"),
    [
        ("r5.large", "AL2023_x86_64_STANDARD", []),
        ("r5.large", "BOTTLEROCKET_x86_64", []),
        ("r6g.large", "AL2023_x86_64_STANDARD", ["instance_type"]),
        ("r6g.large", "AL2023_ARM_64_STANDARD", ["instance_type", "ami_type"]),
        ("r5.large", "AL2023_x86_64_STANDRD", ["ami_type"]),
        ("r5.large", "WINDOWS_CORE_2022_x86_64", ["ami_type"]),
        ("r5.large", "AL2_x86_64", ["ami_type"]),
    ],
)
def test_nodes_are_x86_64_linux(aws, instance_type, ami_type, rejected):
    report = examined(Tier("eks_core", 0, instance_type, managed=True, ami_type=ami_type))
    assert_names(report.problems, *(f"lambdafs_eks_core_{name}" for name in rejected))
