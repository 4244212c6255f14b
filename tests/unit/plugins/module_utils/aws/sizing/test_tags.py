"""The sizing that a deployment remembers, and the one that is derived from its resources."""

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing.live import live_sizing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing.pending import pending_sizing
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing.tags import (
    STAGES,
    changed_tags,
    decode,
    remembered,
    remembered_settings,
)
from hypothesis import given, seed
from hypothesis import strategies as st

from tests.repository import ROOT

SETTINGS = {
    "lambdafs_size": "trial",
    "lambdafs_eks": "yes",
    "lambdafs_namenode_deployments": "4",
    "lambdafs_ndb_replicas": 2,
    "lambdafs_zookeeper_count": " 5",
    "lambdafs_zookeeper_instance_type": "t3.small",
    "lambdafs_client_count": 3,
    **{f"lambdafs_eks_{group}_{name}": 2 for group in ("core", "invoker") for name in ("count", "max_count")},
}
TAGS = changed_tags("compute", SETTINGS, {})


def default(name, size):
    return {"lambdafs_zookeeper_instance_type": {"trial": "t3.small", "paper": "r5.4xlarge"}[size]}.get(name, 3)


def test_the_first_record_has_every_part_with_typed_values():
    assert decode(TAGS) == {
        "lambdafs_size": "trial",
        "lambdafs_eks": True,
        "lambdafs_single_zone": False,
        "lambdafs_namenode_deployments": 4,
        "lambdafs_ndb_replicas": 2,
        "lambdafs_zookeeper_count": 5,
        "lambdafs_zookeeper_instance_type": "t3.small",
        "lambdafs_eks_core_count": 2,
        "lambdafs_eks_invoker_count": 2,
    }
    assert [changed_tags(stage, SETTINGS, TAGS) for stage in STAGES] == [{}] * len(STAGES)


def test_a_missing_nat_gateway_and_the_place_of_openwhisk_are_remembered_unless_they_are_the_defaults():
    names = ("lambdafs_nat_gateway", "lambdafs_openwhisk_namespace", "lambdafs_openwhisk_release")
    defaults = yaml.safe_load((ROOT / "roles/settings/defaults/main.yml").read_text(encoding="utf-8"))
    assert changed_tags("compute", SETTINGS | {name: defaults[name] for name in names}, {}) == TAGS
    stored = decode(changed_tags("compute", SETTINGS | dict(zip(names, ("no", "faas", "ow-2"), strict=True)), {}))
    assert [stored[name] for name in names] == [False, "faas", "ow-2"]


def test_every_count_type_and_volume_of_the_settings_is_remembered():
    names = yaml.safe_load((ROOT / "roles/settings/defaults/main.yml").read_text(encoding="utf-8"))
    sizing = {name: 7 if "max" in name else 1 for name in names if name.endswith(("count", "instance_type", "gib"))}
    forgotten = sizing.keys() - decode(changed_tags("compute", SETTINGS | sizing, {})).keys()
    # An Auto Scaling group keeps its own size
    assert forgotten == {"lambdafs_client_count", "lambdafs_hopsfs_client_count", "lambdafs_hopsfs_namenode_count"}


@pytest.mark.parametrize(
    ("setting", "value", "stages"),
    [
        ("lambdafs_zookeeper_count", 3, ["compute"]),
        ("lambdafs_eks_core_max_count", 9, ["eks"]),
        ("lambdafs_namenode_deployments", 8, ["compute", "metadata"]),
        ("lambdafs_namenode_deployments", 2, ["metadata"]),
        ("lambdafs_ndb_replicas", 1, ["metadata"]),
        ("lambdafs_eks", False, []),
    ],
)
def test_a_value_is_recorded_only_by_a_stage_that_has_accepted_it(setting, value, stages):
    assert [stage for stage in STAGES if changed_tags(stage, SETTINGS | {setting: value}, TAGS)] == stages


@pytest.mark.parametrize(("checked", "kept"), [([], True), (["i-0"], True), (["i-0", "i-1"], False)])
def test_a_type_is_pending_until_every_vm_of_another_type_was_checked(checked, kept):
    tier = {"name": "zookeeper", "component": "ZooKeeperVM", "count": 2, "instance_type": "t3.nano"}
    common = {"state": "running", "instance_type": "t3.small"}
    servers = [common | {"id": f"i-{n}", "tags": {"Component": "ZooKeeperVM", "Index": str(n)}} for n in range(3)]
    found = pending_sizing([tier], servers, checked, [{"present": {"lambdafs_data_volume_iops": 3000}}])
    assert found == {"lambdafs_data_volume_iops": 3000} | (
        {"lambdafs_zookeeper_instance_type": "t3.small"} if kept else {}
    )


def test_a_pending_value_is_not_recorded_and_neither_is_the_size_that_it_may_come_from():
    name = "lambdafs_zookeeper_instance_type"
    settings = SETTINGS | {name: "r5.4xlarge", "lambdafs_size": "paper", "lambdafs_zookeeper_count": 7}
    found = decode(TAGS | changed_tags("compute", settings, TAGS, {name: "m5.large"}))
    assert found == decode(TAGS) | {"lambdafs_zookeeper_count": 7}
    assert name not in remembered_settings(remembered(found, default), ["lambdafs_size"], "paper")
    assert decode(changed_tags("compute", settings, {}, {name: "m5.large"}))[name] == "m5.large"


def test_a_given_setting_wins_and_another_size_replaces_only_its_own_defaults():
    stored = decode(TAGS)
    assert remembered_settings(remembered(stored, default), [], "paper") == stored
    assert "lambdafs_zookeeper_count" not in remembered_settings(
        remembered(stored, default), ["lambdafs_zookeeper_count"], "paper"
    )
    resized = remembered_settings(remembered(stored, default), ["lambdafs_size"], "paper")
    assert resized["lambdafs_zookeeper_count"] == 5
    assert "lambdafs_zookeeper_instance_type" not in resized


@seed(30)
@given(st.text() | st.text("count=3 .t{}"))
def test_an_edited_tag_gives_plain_values_or_a_message(text):
    try:
        found = decode({"Sizing:zookeeper": text})
    except ValueError as error:
        found = {}
        assert "Sizing:zookeeper" in str(error)
    assert not set("{} ") & set("".join(map(str, found.values())))


def test_a_stopped_deployment_that_lost_a_server_is_adopted():
    def instance(component, index, kind):
        tags = {"Component": component, "Index": str(index)}
        return {"id": f"{component}{index}", "state": "stopped", "instance_type": kind, "tags": tags}

    servers = [instance("ZooKeeperVM", index, "t3.small") | {"root_device_name": "/dev/sda1"} for index in range(4)]
    scaling = {"min_size": 0, "max_size": 2, "desired_size": 0}
    nodes = {"nodegroup_name": "core-nodes", "scaling_config": scaling, "tags": {"DesiredSize": "0"}, "disk_size": 20}
    resources = {
        "instances": [*servers, instance("NDB_DataNodeVM", 0, "m5.large")],
        "volumes": [{"size": 16, "attachments": [{"instance_id": "ZooKeeperVM1", "device": "/dev/sda1"}]}],
        "eks_clusters": [{}],
        "eks_nodegroups": [nodes],
        "auto_scaling_groups": [{"tags": {"Component": "LambdaFSClientVM"}, "max_size": 0}],
    }
    found = live_sizing(resources, lambda _group: {"InstanceType": "c5.large"}, default)
    expected = {
        "size": "trial",
        "eks": True,
        "zookeeper_count": 5,
        "zookeeper_root_volume_gib": 16,
        "ndb_mgmd_count": 1,
        "ndb_datanode_data_volume_gib": 0,
        "driver_hopsfs_count": 0,
        "eks_core_count": 2,
        "eks_core_max_count": None,
        "client_instance_type": "c5.large",
        "client_max_count": None,
    }
    assert {name: found.get(f"lambdafs_{name}") for name in expected} == expected
    assert live_sizing(resources | {"instances": []}, dict, default) == {}


def test_only_a_new_deployment_gets_the_default_of_one_zone():
    assert "lambdafs_single_zone" not in decode({})
    assert decode(TAGS)["lambdafs_single_zone"] is False


def test_a_single_zone_is_remembered_until_it_is_turned_off():
    tags = TAGS | changed_tags("compute", SETTINGS | {"lambdafs_single_zone": "yes"}, TAGS)
    assert decode(tags)["lambdafs_single_zone"] is True
    assert tags | changed_tags("compute", SETTINGS | {"lambdafs_single_zone": False}, tags) == TAGS


def test_spot_is_remembered_by_the_stage_that_applies_it_until_it_is_turned_off():
    assert changed_tags("compute", SETTINGS | {"lambdafs_spot": "yes"}, TAGS) == {}
    tags = TAGS | changed_tags("scaling", SETTINGS | {"lambdafs_spot": "yes"}, TAGS)
    assert (decode(tags)["lambdafs_spot"], tags.keys()) == (True, TAGS.keys())
    assert tags | changed_tags("scaling", SETTINGS | {"lambdafs_spot": False}, tags) == TAGS
