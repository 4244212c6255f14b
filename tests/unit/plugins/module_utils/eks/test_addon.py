from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.addon import (
    changes,
    creation,
    ensure_addon,
    list_addons,
)

from tests.unit.plugins.eks_responses import NAME, ROLE, TAGS, Exchange, addon, recorded, update

DRIVER = "aws-ebs-csi-driver"
PARAMS: dict[str, Any] = {
    "cluster_name": NAME,
    "name": DRIVER,
    "state": "present",
    "version": None,
    "resolve_conflicts": "overwrite",
    "service_account_role_arn": f"{ROLE}-csi",
    "configuration_values": {"controller": {"extraVolumeTags": {"Project": "LambdaFS"}}},
    "preserve": False,
    "tags": TAGS,
    "purge_tags": True,
    "wait": False,
    "wait_timeout": 5,
}
NAMED = {"clusterName": NAME, "addonName": DRIVER}
NOTHING: Exchange = ("describe_addon", NAMED, "ResourceNotFoundException: No addon")


def described(**differences: Any) -> Exchange:
    return ("describe_addon", NAMED, {"addon": addon(**differences)})


@pytest.mark.parametrize(
    "text", ['{"controller":{"extraVolumeTags":{"Project":"LambdaFS"}}}', addon()["configurationValues"]]
)
def test_a_matching_addon_is_unchanged_whatever_its_json_formatting(text: str) -> None:
    with recorded("eks", described(configurationValues=text)) as client:
        assert not ensure_addon(client, PARAMS, check_mode=False).changed


def test_a_missing_addon_is_created() -> None:
    created = ("create_addon", creation(PARAMS), {"addon": addon(status="CREATING")})
    with recorded("eks", NOTHING, created, described(status="CREATING")) as client:
        assert ensure_addon(client, PARAMS, check_mode=False).changed
    assert creation(PARAMS)["resolveConflicts"] == "OVERWRITE"
    assert "addonVersion" not in creation(PARAMS)


def test_a_new_addon_that_is_listed_late_is_not_taken_for_absent() -> None:
    created = ("create_addon", creation(PARAMS), {"addon": addon(status="CREATING")})
    with recorded("eks", NOTHING, created, NOTHING, described(status="CREATING")) as client:
        assert ensure_addon(client, PARAMS, check_mode=False).found


def test_an_update_sends_all_fields_because_eks_resets_the_rest() -> None:
    (call,) = changes(addon(), PARAMS | {"version": "v1.55.0-eksbuild.1", "configuration_values": None})
    assert call.arguments == {
        **NAMED,
        "addonVersion": "v1.55.0-eksbuild.1",
        "serviceAccountRoleArn": f"{ROLE}-csi",
        "resolveConflicts": "OVERWRITE",
        "configurationValues": addon()["configurationValues"],
    }


def test_a_configuration_that_is_not_json_is_replaced() -> None:
    (call,) = changes(addon(configurationValues="controller: {}"), PARAMS)
    assert call.operation == "update_addon"


def test_an_update_is_waited_for() -> None:
    requested = {"updateId": "u-1", "name": NAME, "addonName": DRIVER}
    with recorded(
        "eks",
        described(),
        described(),
        ("update_addon", None, update("InProgress")),
        ("describe_update", requested, update()),
        described(status="UPDATING"),
        described(),
    ) as client:
        assert ensure_addon(client, PARAMS | {"version": "v2", "wait": True}, check_mode=False).changed


def test_a_degraded_addon_is_reported_with_its_cause() -> None:
    issues = {"issues": [{"code": "InsufficientNumberOfReplicas", "message": "no nodes"}]}
    degraded = described(status="DEGRADED", health=issues)
    with (
        recorded("eks", NOTHING, ("create_addon", None, {"addon": addon()}), degraded) as client,
        pytest.raises(AnsibleAWSError, match=r"is DEGRADED \(InsufficientNumberOfReplicas: no nodes\)"),
    ):
        ensure_addon(client, PARAMS | {"wait": True, "wait_timeout": 0}, check_mode=False)


def test_check_mode_only_reads() -> None:
    with recorded("eks", NOTHING) as client:
        assert ensure_addon(client, PARAMS, check_mode=True).changed


def test_deleting_can_preserve_the_running_pods() -> None:
    gone = ("delete_addon", {**NAMED, "preserve": True}, {"addon": addon(status="DELETING")})
    with recorded("eks", described(), gone) as client:
        assert ensure_addon(client, PARAMS | {"state": "absent", "preserve": True}, check_mode=False).changed


def test_listing() -> None:
    listed = ("list_addons", {"clusterName": NAME}, {"addons": [DRIVER]})
    with recorded("eks", listed, described()) as client:
        (found,) = list_addons(client, {"cluster_name": NAME, "names": []})
    assert found["addonName"] == DRIVER


@pytest.mark.parametrize("status", ["CREATE_FAILED", "DELETE_FAILED"])
def test_a_failed_addon_is_replaced_only_if_it_is_ours(status: str) -> None:
    failed = described(status=status)
    deleted = ("delete_addon", NAMED | {"preserve": False}, {"addon": addon(status="DELETING")})
    created = ("create_addon", creation(PARAMS), {"addon": addon(status="CREATING")})
    with recorded("eks", failed, failed, deleted, NOTHING, created, described()) as client:
        assert ensure_addon(client, PARAMS | {"replace_failed": TAGS}, check_mode=False).changed
    with recorded("eks", failed, failed) as client:
        assert ensure_addon(client, PARAMS | {"replace_failed": TAGS}, check_mode=True).changed
    with recorded("eks", failed) as client, pytest.raises(AnsibleAWSError, match=status):
        ensure_addon(client, PARAMS | {"replace_failed": {"Cluster": "other"}}, check_mode=False)


def test_a_failed_update_is_repeated() -> None:
    assert [call.operation for call in changes(addon(status="UPDATE_FAILED"), PARAMS)] == ["update_addon"]
