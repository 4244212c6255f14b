"""The vCPU quotas and the service-linked role of a deployment with Spot Instances."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.account import AwsCallError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight import Tier
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api import (
    Report,
    Wanted,
    _examine_spot_role,
    _examine_vcpus,
)

TYPES = [{"InstanceType": "r5.large", "VCpuInfo": {"DefaultVCpus": 2}}]
ON_DEMAND, SPOT = "L-1216C47A", "L-34B43A08"


class Account:
    """Returns the given responses by their key, or by the code of a quota. Any other call fails."""

    region, partition, caller = "us-east-1", "aws", "arn:aws:iam::123456789012:user/me"

    def __init__(self, **responses):
        self._responses = responses

    def read(self, service, operation, key, **request):
        if (name := request.get("QuotaCode", key)) not in self._responses:
            raise AwsCallError(f"{service}:{operation} failed")
        return self._responses[name]


def instance(spot, cluster="mine"):
    return {
        "InstanceId": "i-1",
        "InstanceType": "r5.large",
        "State": {"Name": "running"},
        "CpuOptions": {"CoreCount": 1, "ThreadsPerCore": 2},
        "Tags": [{"Key": "Cluster", "Value": cluster}, {"Key": "Component", "Value": "LambdaFSClientVM"}],
    } | ({"InstanceLifecycle": "spot"} if spot else {})


def examined(instances, quotas, servers=0, clients=2, spot=True):
    tiers = [Tier("zookeeper", servers, "r5.large"), Tier("client_lambdafs", clients, "r5.large", spot=spot)]
    values = {code: [{"Value": value}] for code, value in quotas.items()}
    report = Report()
    _examine_vcpus(Account(Reservations=[{"Instances": instances}], **values), Wanted("mine", tiers), TYPES, report)
    return report


def test_each_quota_counts_only_its_own_instances():
    others = [instance(True, "other"), instance(False, "other")]
    assert examined(others, {ON_DEMAND: 4, SPOT: 6}, servers=1).problems == []
    short = examined(others, {ON_DEMAND: 4, SPOT: 5}, servers=1)
    assert short.problems == [short.vcpu_quota]
    assert f"{SPOT} --desired-value 6" in short.vcpu_quota
    assert ON_DEMAND not in short.vcpu_quota


def test_running_spot_instances_need_no_quota_request():
    report = examined([instance(True)] * 2, {})
    assert (report.grows, report.warnings) == (False, [])


@pytest.mark.parametrize("spot", [True, False])
def test_vms_that_a_switch_keeps_cause_a_warning(spot):
    (warning,) = examined([instance(not spot)], {SPOT if spot else ON_DEMAND: 4}, spot=spot).warnings
    assert "aws_scaling_refresh" in warning
    assert examined([instance(not spot)], {}, clients=0, spot=spot).warnings == []


def test_on_demand_vms_that_a_switch_keeps_still_use_their_quota():
    assert ON_DEMAND in examined([instance(False)] * 2, {ON_DEMAND: 5, SPOT: 4}, servers=1).problems[0]


@pytest.mark.parametrize(
    ("role", "decision", "warns"),
    [({}, "implicitDeny", True), ({}, "allowed", False), ({"Role": [{}]}, "implicitDeny", False)],
)
def test_a_missing_role_that_the_operator_may_not_create_causes_a_warning(role, decision, warns):
    results = [{"EvalActionName": "iam:CreateServiceLinkedRole", "EvalDecision": decision}]
    wanted = Wanted("mine", [Tier("client_lambdafs", 1, "r5.large", spot=True)], policy={"Statement": []})
    report = Report()
    _examine_spot_role(Account(EvaluationResults=results, **role), wanted, report)
    assert ["create-service-linked-role" in warning for warning in report.warnings] == [True] * warns
