"""The plan of launch templates and auto-scaling groups."""

from __future__ import annotations

import base64
import copy
from typing import Any

import pytest
from ansible.module_utils.common.dict_transformations import camel_dict_to_snake_dict
from ansible_collections.lambdafs.cluster.plugins.module_utils.scaling.plan import (
    comparable,
    differences,
    scaling_plan,
    scaling_stop,
    template_data,
    waited_for,
)

TAGS = {"Project": "LambdaFS", "Cluster": "one"}
OWN_TAGS = {**TAGS, "Component": "LambdaFSClientVM"}
NETWORK = {"subnets": ["subnet-a", "subnet-b"], "security_group": "sg-1", "key_name": "one-key"}
TEMPLATE_ID = "lt-1"


def tier(**more: Any) -> dict[str, Any]:
    return {
        "name": "client_lambdafs",
        "component": "LambdaFSClientVM",
        "setting": "client",
        "template": "lambda_fs_clients",
        "group": "lambda_fs_clients_ags",
        "count": "",
        "max_count": 8,
        "instance_type": "r5.4xlarge",
        "image": {"id": "ami-1", "root_device_name": "/dev/sda1"},
        "root_volume_gib": 64,
    } | more


def as_aws_tells(data: dict[str, Any]) -> dict[str, Any]:
    """A template's data with tags in lists and with what AWS adds."""
    reported = copy.deepcopy(data)
    reported["metadata_options"] |= {"http_put_response_hop_limit": 1, "state": "applied"}
    reported["tag_specifications"] = [
        {**entry, "tags": [{"key": key, "value": value} for key, value in entry["tags"].items()]}
        for entry in reported["tag_specifications"]
    ]
    return reported


def template(version: int = 1, **more: Any) -> dict[str, Any]:
    return {
        "id": TEMPLATE_ID,
        "launch_template_name": "lambda_fs_clients",
        "latest_version_number": version,
        "tags": dict(OWN_TAGS),
        "latest": as_aws_tells(template_data(tier(), NETWORK, TAGS)),
    } | more


def member(number: int, version: int | str = 1, state: str = "InService", health: str = "Healthy") -> dict[str, Any]:
    return {
        "instance_id": f"i-{number}",
        "lifecycle_state": state,
        "health_status": health,
        "launch_template": {"launch_template_id": TEMPLATE_ID, "version": str(version)},
    }


def group(size: int = 0, version: int | str = 1, **more: Any) -> dict[str, Any]:
    return {
        "auto_scaling_group_name": "lambda_fs_clients_ags",
        "state": "",
        "min_size": 0,
        "max_size": 8,
        "desired_capacity": size,
        "vpc_zone_identifier": "subnet-b,subnet-a",
        "launch_template": {"launch_template_id": TEMPLATE_ID, "version": str(version)},
        "instances": [member(number, version) for number in range(size)],
        "tags": dict(OWN_TAGS),
        "health_check_grace_period": 120,
        "health_check_type": "EC2",
        "default_cooldown": 60,
        "termination_policies": ["OldestInstance"],
        "suspended_processes": [{"process_name": "AZRebalance"}],
        "enabled_metrics": [{"metric": "GroupMinSize", "granularity": "1Minute"}],
    } | more


def plan(
    one: dict[str, Any] | None = None,
    templates: list[dict[str, Any]] | None = None,
    groups: list[dict[str, Any]] | None = None,
    taken: list[dict[str, Any]] | None = None,
) -> dict[str, Any]:
    found = {"launch_templates": templates or [], "auto_scaling_groups": groups or [], "taken": taken or []}
    return scaling_plan([one or tier()], found, NETWORK, TAGS)


def test_an_empty_account_gets_a_template_and_an_empty_group() -> None:
    created = plan()
    assert [one["name"] for one in created["templates"]] == ["lambda_fs_clients"]
    (requested,) = created["groups"]
    assert (requested["min_size"], requested["desired_capacity"], requested["max_size"]) == (0, 0, 8)
    assert requested["subnets"] == ["subnet-a", "subnet-b"]
    assert {"Cluster": "one", "propagate_at_launch": False} in requested["tags"]
    assert created["wait"] == created["problems"] == created["stale"] == []
    assert created["changes"] == [
        "lambda_fs_clients: create the launch template with ami-1",
        "lambda_fs_clients_ags: create the Auto Scaling group with 0 VMs",
    ]


def test_a_template_gives_vms_and_volumes_their_tags_and_safe_settings() -> None:
    data = template_data(tier(), NETWORK, TAGS)
    assert {one["resource_type"]: one["tags"] for one in data["tag_specifications"]} == {
        "instance": OWN_TAGS,
        "volume": OWN_TAGS,
    }
    assert data["metadata_options"]["http_tokens"] == "required"
    (root,) = data["block_device_mappings"]
    assert root["device_name"] == "/dev/sda1"
    assert (root["ebs"]["encrypted"], root["ebs"]["volume_type"], root["ebs"]["volume_size"]) == (True, "gp3", 64)
    (interface,) = data["network_interfaces"]
    assert interface["groups"] == ["sg-1"]
    assert interface["associate_public_ip_address"] is True


@pytest.mark.parametrize("count", ["", "2"])
def test_a_matching_tier_needs_no_change(count: str) -> None:
    found = plan(tier(count=count), [template()], [group(2)])
    assert found["members"] == 2
    assert found["present"] == {"client_lambdafs": "lambda_fs_clients_ags"}
    rest = {key: value for key, value in found.items() if key not in ("members", "present")}
    assert not any(rest.values()), rest


def test_keys_added_to_a_template_by_others_are_not_drift() -> None:
    live = template()
    live["latest"] |= {"user_data": "IyEvYmluL3No", "ebs_optimized": True}
    assert plan(templates=[live], groups=[group()])["templates"] == []


@pytest.mark.parametrize(
    ("change", "line"),
    [
        ({"image": {"id": "ami-2", "root_device_name": "/dev/sda1"}}, "image_id changes from ami-1 to ami-2"),
        ({"instance_type": "c5.large"}, "instance_type changes from r5.4xlarge to c5.large"),
        ({"root_volume_gib": 80}, "block_device_mappings.ebs.volume_size changes from 64 to 80"),
        (
            {"component": "HopsFSClientVM"},
            "tag_specifications.instance.Component changes from LambdaFSClientVM to HopsFSClientVM",
        ),
    ],
)
def test_a_changed_setting_creates_a_template_version_for_the_group(change: dict[str, Any], line: str) -> None:
    created = plan(tier(**change), [template()], [group(2)])
    assert [one["name"] for one in created["templates"]] == ["lambda_fs_clients"]
    assert f"lambda_fs_clients: {line}" in created["changes"]
    (requested,) = created["groups"]
    assert "desired_capacity" not in requested
    assert "lambda_fs_clients_ags: use a new version of lambda_fs_clients" in created["changes"]


def test_vms_that_an_older_template_launched_are_reported_and_can_be_replaced() -> None:
    created = plan(templates=[template(version=2)], groups=[group(2, version=2, instances=[member(0), member(1, 2)])])
    assert created["changes"] == []
    assert created["stale"] == [
        "i-0 of lambda_fs_clients_ags was launched from version 1 of lambda_fs_clients, new VMs use version 2; it is "
        "kept: add client_lambdafs to aws_scaling_refresh to replace it"
    ]
    assert created["refresh"] == {"client_lambdafs": "lambda_fs_clients_ags"}


def test_a_template_change_outdates_every_vm_that_is_not_terminating() -> None:
    members = [member(0), member(1), member(2, state="Terminating:Wait")]
    created = plan(tier(instance_type="c5.large"), [template()], [group(2, instances=members)])
    assert [line.split()[0] for line in created["stale"]] == ["i-0", "i-1"]
    assert "new VMs use a new version" in created["stale"][0]


@pytest.mark.parametrize(
    "launched",
    [
        {"launch_template": {"launch_template_id": TEMPLATE_ID, "version": "$Latest"}},
        {"launch_template": {"launch_template_id": "lt-other", "version": "1"}},
        {"launch_template": None, "launch_configuration_name": "old"},
    ],
)
def test_a_group_is_reset_to_the_latest_version_of_its_template(launched: dict[str, Any]) -> None:
    created = plan(templates=[template()], groups=[group(**launched)])
    assert created["changes"] == ["lambda_fs_clients_ags: use version 1 of lambda_fs_clients"]
    assert len(created["groups"]) == 1


@pytest.mark.parametrize(("size", "count"), [(0, "3"), (3, "0"), (3, "1")])
def test_a_count_scales_the_group_and_is_waited_for(size: int, count: str) -> None:
    created = plan(tier(count=count), [template()], [group(size)])
    assert created["templates"] == []
    assert created["groups"][0]["desired_capacity"] == int(count)
    assert created["changes"] == [f"lambda_fs_clients_ags: desired_capacity changes from {size} to {count}"]
    assert created["wait"] == ["lambda_fs_clients_ags"]


def test_without_a_count_a_group_keeps_its_current_size() -> None:
    created = plan(templates=[template()], groups=[group(5)])
    assert created["groups"] == created["changes"] == created["wait"] == []


def test_pending_vms_are_waited_for_without_a_change() -> None:
    members = [member(0), member(1, state="Pending")]
    created = plan(tier(count="2"), [template()], [group(2, instances=members)])
    assert created["changes"] == []
    assert created["wait"] == ["lambda_fs_clients_ags"]


def test_an_update_keeps_manual_settings() -> None:
    created = plan(tier(count="3"), [template()], [group(1, min_size=1)])
    (requested,) = created["groups"]
    assert requested["min_size"] == 1
    assert requested["kept"] == {
        "health_check_type": "EC2",
        "health_check_period": 120,
        "default_cooldown": 60,
        "termination_policies": ["OldestInstance"],
        "suspend_processes": ["AZRebalance"],
        "metrics_collection": True,
        "metrics_list": ["GroupMinSize"],
    }


def test_auto_scaling_never_moves_a_vm_to_another_zone() -> None:
    assert plan()["groups"][0]["kept"] == {"suspend_processes": ["AZRebalance"]}
    existing = plan(tier(), [template()], [group(suspended_processes=[{"process_name": "HealthCheck"}])])
    assert existing["groups"][0]["kept"]["suspend_processes"] == ["AZRebalance", "HealthCheck"]


def test_vms_leave_a_zone_that_the_user_removes() -> None:
    moving = plan(tier(), [template()], [group(1, vpc_zone_identifier="subnet-a,subnet-b,subnet-c")])
    assert moving["groups"][0]["kept"]["suspend_processes"] == []


def test_other_subnets_and_a_smaller_maximum_change_the_group() -> None:
    created = plan(tier(max_count=4), [template()], [group(vpc_zone_identifier="subnet-a")])
    assert created["changes"] == [
        "lambda_fs_clients_ags: max_size changes from 8 to 4",
        "lambda_fs_clients_ags: subnets change from subnet-a to subnet-a, subnet-b",
    ]


def stopped(live: dict[str, Any]) -> dict[str, Any]:
    """A group after the changes of scaling_stop."""
    launched = {**live["launch_template"], "launch_template_name": "lambda_fs_clients"}
    created = scaling_stop([{**live, "launch_template": launched}])
    (requested,) = created["groups"]
    assert created["wait"] == ["lambda_fs_clients_ags"]
    assert requested["kept"]["suspend_processes"] == ["AZRebalance"]
    sizes = {key: requested[key] for key in ("min_size", "max_size", "desired_capacity")}
    assert set(sizes.values()) == {0}
    (tag,) = requested["tags"]
    return live | sizes | {"instances": [], "tags": live["tags"] | {"SizeBeforeStop": tag["SizeBeforeStop"]}}


@pytest.mark.parametrize(
    ("one", "sizes"),
    [
        ({}, (2, 3, 8)),
        ({"count": "1"}, (1, 1, 8)),
        ({"count": "0"}, (0, 0, 8)),
        ({"max_count": 2}, (2, 2, 2)),
    ],
    ids=["as it was", "another count", "none", "a smaller maximum"],
)
def test_a_stopped_group_gets_its_previous_size_unless_a_count_is_given(
    one: dict[str, Any], sizes: tuple[int, int, int]
) -> None:
    live = stopped(group(3, min_size=2))
    assert scaling_stop([live])["groups"] == scaling_stop([live])["wait"] == []
    created = plan(tier(**one), [template()], [live])
    (requested,) = created["groups"]
    assert (requested["min_size"], requested["desired_capacity"], requested["max_size"]) == sizes
    assert created["problems"] == []


def test_a_group_scaled_to_zero_after_a_start_stays_at_zero() -> None:
    live = stopped(group(3)) | {"max_size": 8}
    assert plan(templates=[template()], groups=[live])["groups"] == []


def test_missing_tags_are_added() -> None:
    created = plan(templates=[template(tags=dict(TAGS))], groups=[group(tags=dict(TAGS))])
    missing = {"Component": "LambdaFSClientVM"}
    assert created["retag"] == [{"id": TEMPLATE_ID, "tags": missing}]
    assert created["templates"] == []
    assert created["changes"][-1] == f"lambda_fs_clients_ags: set the tags {missing}"


@pytest.mark.parametrize(
    ("one", "live", "line"),
    [
        ({"count": "9"}, None, "Found lambdafs_client_count 9, expected 8 or less"),
        (
            {"max_count": 4},
            {"size": 6},
            "with 6 VMs and lambdafs_client_max_count 4, expected at least the group's size",
        ),
        ({"count": "1"}, {"size": 3, "min_size": 2}, "Found lambdafs_client_count 1 and group lambda_fs_clients_ags"),
        (
            {"count": "", "max_count": 1},
            {"size": 0, "min_size": 2},
            "with a minimum of 2, expected at least the minimum",
        ),
        ({}, {"state": "Delete in progress"}, "in state Delete in progress, expected it to be active or absent"),
    ],
)
def test_impossible_sizes_are_rejected(one: dict[str, Any], live: dict[str, Any] | None, line: str) -> None:
    groups = [] if live is None else [group(**live)]
    (problem,) = plan(tier(**one), [template()], groups)["problems"]
    assert line in problem


def test_a_smaller_maximum_is_no_problem_when_the_count_scales_the_group_down() -> None:
    created = plan(tier(count="4", max_count=4), [template()], [group(6)])
    assert created["problems"] == []
    assert created["wait"] == ["lambda_fs_clients_ags"]


@pytest.mark.parametrize(
    ("kind", "name"), [("launch template", "lambda_fs_clients"), ("auto-scaling group", "lambda_fs_clients_ags")]
)
def test_a_name_used_by_a_foreign_resource_is_rejected(kind: str, name: str) -> None:
    (problem,) = plan(taken=[{"kind": kind, "name": name, "tags": {"Cluster": "two"}}])["problems"]
    assert problem.startswith(f"Found {kind} {name} with the tags {{'Cluster': 'two'}}, expected the name to be unused")


def test_a_tier_without_an_image_is_unchanged() -> None:
    created = plan(tier(image={"id": "", "root_device_name": ""}))
    assert created["templates"] == created["groups"] == []
    assert created["skipped"] == [
        "client_lambdafs: found no AMI, so its Auto Scaling group is left unchanged: set lambdafs_client_ami"
    ]


@pytest.mark.parametrize(
    ("settings", "found", "problems", "sizes"),
    [
        ({}, group(2), 0, []),
        ({"count": "1"}, group(2), 0, [1]),
        ({"count": "3"}, group(2), 1, []),
        ({"refresh": True}, group(2), 1, []),
        ({}, group(max_size=0, tags={"SizeBeforeStop": "0 2"}), 1, []),
    ],
)
def test_only_a_launch_needs_an_image(settings, found, problems, sizes) -> None:
    planned = plan(tier(image={"id": ""}, **settings), [template()], [found])
    assert (len(planned["problems"]), [one["desired_capacity"] for one in planned["groups"]]) == (problems, sizes)


def test_data_returned_by_botocore_equals_the_data_sent() -> None:
    reported = {
        "ImageId": "ami-1",
        "InstanceType": "r5.4xlarge",
        "KeyName": "one-key",
        "NetworkInterfaces": [
            {"DeviceIndex": 0, "AssociatePublicIpAddress": True, "DeleteOnTermination": True, "Groups": ["sg-1"]}
        ],
        "BlockDeviceMappings": [
            {
                "DeviceName": "/dev/sda1",
                "Ebs": {"Encrypted": True, "DeleteOnTermination": True, "VolumeSize": 64, "VolumeType": "gp3"},
            }
        ],
        "MetadataOptions": {"HttpTokens": "required", "HttpEndpoint": "enabled"},
        "TagSpecifications": [
            {"ResourceType": kind, "Tags": [{"Key": key, "Value": value} for key, value in OWN_TAGS.items()]}
            for kind in ("instance", "volume")
        ],
    }
    live = comparable(camel_dict_to_snake_dict(reported))
    assert differences(comparable(template_data(tier(), NETWORK, TAGS)), live) == []


@pytest.mark.parametrize(
    ("wanted", "live", "texts"),
    [
        ([1, 2], [1], ["k changes from [1] to [1, 2]"]),
        ({"a": 1}, None, ["k.a changes from unset to 1"]),
        ([{"a": 1}, {"a": 2}], [{"a": 1}, {"a": 3}], ["k.1.a changes from 3 to 2"]),
    ],
)
def test_differences_name_their_path(wanted: Any, live: Any, texts: list[str]) -> None:
    assert differences(wanted, live, "k") == texts


@pytest.mark.parametrize(
    ("live", "refresh", "text"),
    [
        (group(2), None, ""),
        (group(2), {"status": "Successful"}, ""),
        (group(2), {"status": "InProgress", "percentage_complete": 50}, "an instance refresh at 50 %"),
        (group(3, instances=[member(0)]), None, "1 of 3 VMs in service"),
        (
            group(1, instances=[member(0), member(1, state="Terminating")]),
            None,
            "1 of 1 VMs in service; i-1 Terminating Healthy",
        ),
        (
            group(1, instances=[member(0, health="Unhealthy")]),
            None,
            "0 of 1 VMs in service; i-0 InService Unhealthy",
        ),
        (group(1, instances=[member(0), member(1, state="Standby")]), None, ""),
    ],
)
def test_a_group_is_waited_for_until_it_is_settled(
    live: dict[str, Any], refresh: dict[str, Any] | None, text: str
) -> None:
    assert waited_for(live, refresh=refresh) == text


def test_a_template_loses_a_removed_tag_and_keeps_those_of_others() -> None:
    live = template(latest=as_aws_tells(template_data(tier(), NETWORK, TAGS | {"Grant": "old", "Theirs": "1"})))
    found = {"launch_templates": [live], "auto_scaling_groups": [group()], "taken": []}
    assert scaling_plan([tier()], found, NETWORK, TAGS)["templates"] == []
    (changed,) = scaling_plan([tier()], found, NETWORK | {"removed_tags": ["Grant"]}, TAGS)["templates"]
    assert [one["tags"] for one in changed["data"]["tag_specifications"]] == [OWN_TAGS | {"Theirs": "1"}] * 2


OPERATORS = ["ssh-ed25519 Ann", "ssh-ed25519 Bob"]


def plan_for_operators(latest: dict[str, Any], keys: list[str]) -> dict[str, Any]:
    found = {"launch_templates": [template(latest=latest)], "auto_scaling_groups": [group()], "taken": []}
    return scaling_plan([tier()], found, NETWORK | {"operator_keys": keys, "key_name": "bob"}, TAGS)


def test_a_template_changes_with_the_operators_but_not_with_who_runs() -> None:
    latest = as_aws_tells(template_data(tier(), NETWORK | {"operator_keys": OPERATORS}, TAGS))
    same = plan_for_operators(latest, OPERATORS)
    assert same["changes"] == same["problems"] == []
    (changed,) = plan_for_operators(latest, OPERATORS[1:])["templates"]
    assert changed["data"]["key_name"] == "bob"
    assert b"Ann" not in base64.b64decode(changed["data"]["user_data"])
    (problem,) = plan_for_operators(latest, [])["problems"]
    assert all(key in problem for key in OPERATORS)


def test_user_data_of_others_is_not_replaced() -> None:
    latest = template()["latest"] | {"user_data": base64.b64encode(b"#!/bin/sh\n").decode()}
    assert plan_for_operators(latest, [])["problems"] == []
    assert "user data" in plan_for_operators(latest, OPERATORS)["problems"][0]


def spot_template(**fields: Any) -> dict[str, Any]:
    return template(latest=as_aws_tells(template_data(tier(spot=True), NETWORK, TAGS)) | fields)


def test_spot_gets_a_new_version_once_and_running_vms_are_named() -> None:
    switched = plan(tier(spot=True), [template()], [group(1)])
    assert switched["templates"][0]["data"]["instance_market_options"]["market_type"] == "spot"
    assert "source_version" not in switched["templates"][0]
    assert (len(switched["groups"]), len(switched["stale"])) == (1, 1)
    assert plan(tier(spot=True), [spot_template()], [group(1)])["changes"] == []


def test_the_version_after_spot_does_not_inherit_its_options() -> None:
    switched = plan(tier(), [spot_template()], [group(1)])
    (entry,) = switched["templates"]
    assert entry["source_version"] == ""
    assert "instance_market_options" not in entry["data"]
    assert switched["problems"] == []


def test_a_return_from_spot_does_not_lose_fields_that_someone_has_added() -> None:
    (problem,) = plan(tier(), [spot_template(iam_instance_profile={"name": "mine"})], [group()])["problems"]
    assert "iam_instance_profile" in problem


def test_the_default_keeps_and_reports_spot_options_that_someone_has_added() -> None:
    kept = plan(tier(), [spot_template(instance_market_options={"market_type": "spot"})], [group()])
    assert kept["changes"] == kept["problems"] == []
    assert "lambdafs_spot" in kept["skipped"][0]
