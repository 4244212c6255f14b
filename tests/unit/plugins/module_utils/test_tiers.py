"""The YAML files that list tiers agree with the table."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.tiers import ALL, Tier, components

from tests.repository import ROOT

INVENTORY = "inventory/lambdafs.aws_ec2.yml"
SETTINGS = "roles/settings/meta/argument_specs.yml"
SCALING_GROUPS = "roles/aws_scaling/vars/main.yml"
SCALING_OPTIONS = "roles/aws_scaling/meta/argument_specs.yml"
STOP = "roles/stop/tasks/main.yml"
START = "playbooks/start.yml"


def load(path: str) -> Any:
    return yaml.safe_load((ROOT / path).read_text(encoding="utf-8"))


def values_of(key: str, content: Any) -> list[Any]:
    """The values of a key at any depth."""
    if isinstance(content, dict):
        return ([content[key]] if key in content else []) + values_of(key, list(content.values()))
    return [value for item in content for value in values_of(key, item)] if isinstance(content, list) else []


def powers(playbook: str, tier: Tier) -> bool:
    """Whether a playbook names the tier's component, or requests the components of its tag."""
    given = str(values_of("_aws_compute_components", load(playbook)))
    return bool(re.search(rf"\b{tier.component}\b|\b{tier.tag}\W+lambdafs\.cluster\._components", given))


def missing_entries(tier: Tier) -> list[str]:
    """One line for each entry that the tier needs in a file and does not have."""
    fields = ["count", "instance_type", "root_volume_gib", "ami" if tier.types == 1 else "amis"]
    fields += ["private_ips", "data_volume_gib"] if tier.vm_name else ["max_count"]
    declared = {name for options in values_of("options", load(SETTINGS)) for name in options}
    names = [f"lambdafs_{tier.setting}_{field}" for field in fields]
    condition = f"lambdafs_component == '{tier.component}'"
    present = {f"{SETTINGS}: {name}": name in declared for name in names}
    present[f"{INVENTORY}: {tier.group}: {condition}"] = load(INVENTORY)["groups"].get(tier.group) == condition
    present[f"{STOP}: {tier.component}"] = powers(STOP, tier)
    if tier.vm_name:
        present[f"{START}: {tier.component}"] = powers(START, tier)
    else:
        entry = {"name": tier.group, "component": tier.component, "setting": tier.setting}
        groups = load(SCALING_GROUPS)["__aws_scaling_tiers"]
        present[f"{SCALING_GROUPS}: {entry}"] = any(entry.items() <= group.items() for group in groups)
        choices = values_of("choices", load(SCALING_OPTIONS))
        present[f"{SCALING_OPTIONS}: {tier.group}"] = any(tier.group in one for one in choices)
    return [entry for entry, found in present.items() if not found]


@pytest.mark.parametrize("tier", ALL, ids=lambda tier: tier.group)
def test_every_file_lists_the_tier(tier: Tier) -> None:
    missing = missing_entries(tier)
    assert not missing, "\n".join([f"The tier {tier.group} needs these entries:", *missing])


@pytest.mark.parametrize(
    ("vm_name", "files"),
    [("absent-{index}", {START}), ("", {SCALING_GROUPS, SCALING_OPTIONS})],
    ids=["instances", "Auto Scaling group"],
)
def test_each_file_that_lacks_a_tier_is_reported(vm_name: str, files: set[str]) -> None:
    missing = missing_entries(Tier("absent", "absent", "AbsentVM", "absent", vm_name))
    assert {line.partition(":")[0] for line in missing} == {SETTINGS, INVENTORY, STOP, *files}


def test_the_inventory_has_no_other_tier() -> None:
    assert set(load(INVENTORY)["groups"]) == {tier.group for tier in ALL}


def test_components_are_selected_by_playbook_tag() -> None:
    assert {"NDB_MGM_VM", "NDB_DataNodeVM", "NDB_SQL_VM"} <= set(components("ndb"))
    assert "LambdaFSClientVM" in set(components("driver")) - set(components("driver", scaled=False))
    with pytest.raises(ValueError, match=r"'drivers'.*driver, ndb, zookeeper"):
        components("drivers")
