"""A volume that has to wait is reported with a time, and the others are modified."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.volume_modification import (
    expected_end,
    modify_volumes,
)
from botocore.exceptions import ClientError

NOW = datetime(2026, 1, 1, 12, tzinfo=UTC)


def modify(code, check_mode=False):
    modified = []

    def modify_volume(**request):
        if request["VolumeId"] == "vol-1":
            raise ClientError({"Error": {"Code": code, "Message": "Wait until noon."}}, "ModifyVolume")
        modified.append(request)

    running = {"VolumesModifications": [{"StartTime": datetime.now(UTC), "Progress": 25}]}
    ec2 = SimpleNamespace(modify_volume=modify_volume, describe_volumes_modifications=lambda **_: running)
    common = {"name": "data volume", "changes": {"size": 9}, "present": {"a_setting": 8}}
    params = {"volumes": [common | {"id": "vol-1"}, common | {"id": "vol-2"}]}
    return modify_volumes(SimpleNamespace(params=params, check_mode=check_mode, client=lambda _: ec2)), modified


@pytest.mark.parametrize(
    ("code", "time"), [("VolumeModificationRateExceeded", "noon"), ("IncorrectModificationState", "UTC")]
)
def test_a_volume_that_has_to_wait_does_not_stop_the_others(code, time):
    result, modified = modify(code)
    assert (result["changed"], list(result["deferred"])) == (True, ["vol-1"])
    assert time in result["deferred"]["vol-1"]
    assert modified == [{"VolumeId": "vol-2", "Size": 9}]


def test_another_error_names_its_cause_and_the_setting():
    with pytest.raises(AnsibleAWSError, match=r"vol-1.*VolumeLimitExceeded.*a_setting"):
        modify("VolumeLimitExceeded")


def test_check_mode_modifies_nothing():
    result, modified = modify("", check_mode=True)
    assert (result["changed"], modified) == (True, [])


@pytest.mark.parametrize(("progress", "hours"), [(25, 3), (0, 6)])
def test_the_end_of_a_modification_is_extrapolated(progress, hours):
    modification = {"StartTime": NOW - timedelta(hours=1), "Progress": progress}
    assert expected_end(modification, NOW) == NOW + timedelta(hours=hours)
