# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The sizing that a deployment remembers in the tags of its security group, one tag for each part.

A tag `Sizing:zookeeper` with the value `count=3 instance_type=t3.small` stands for the settings
`lambdafs_zookeeper_count` and `lambdafs_zookeeper_instance_type`. Nothing here talks to AWS.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ...settings.omissions import NODE_GROUPS, SIZING, sizing_setting
from ...settings.rules import SCALING_GROUPS, TIERS
from ...settings.upstream import SETTINGS

Sizing = dict[str, Any]
"""Values by the name of their setting."""

SIZE = "lambdafs_size"
_PREFIX = "Sizing:"
_EKS = "lambdafs_eks"
_SINGLE_ZONE = "lambdafs_single_zone"
_SPOT = "lambdafs_spot"
_DEPLOYMENTS = "lambdafs_namenode_deployments"
_NAT_GATEWAY = "lambdafs_nat_gateway"
_RELEASE_DEFAULTS = {"lambdafs_openwhisk_namespace": "openwhisk", "lambdafs_openwhisk_release": "owdev"}
_VALUE = re.compile(r"[a-z0-9.-]+")
STAGES: Mapping[str, tuple[str, ...]] = {
    "compute": ("deployment", *TIERS),
    "scaling": SCALING_GROUPS,
    "eks": NODE_GROUPS,
    "metadata": ("metadata",),
}
"""The parts that each stage of a run checks and applies."""


def sizing_tags(tags: Mapping[str, str]) -> dict[str, str]:
    """The tags that hold the sizing."""
    return {key: value for key, value in tags.items() if key.startswith(_PREFIX)}


def decode(tags: Mapping[str, str]) -> Sizing:
    """The settings in these tags. Unknown names are skipped, since a later release may add some.

    Raises:
        ValueError: a tag was edited into something else than pairs of names and values.
    """
    # It is stored only if it is true
    found: Sizing = {_SINGLE_ZONE: False} if f"{_PREFIX}deployment" in tags else {}
    for part, fields in SIZING.items():
        for pair in tags.get(_PREFIX + part, "").split():
            field, _equals, value = pair.partition("=")
            if not _VALUE.fullmatch(value):
                raise ValueError(
                    f"The security group's tag {_PREFIX}{part} has {pair!r}, expected name=value: correct the tag"
                )
            if field in fields:
                typed = int(value) if value.isdecimal() else {"true": True, "false": False}.get(value, value)
                found[sizing_setting(part, field)] = typed
    return found


def _encode(part: str, sizing: Sizing) -> str:
    values = ((field, sizing.get(sizing_setting(part, field))) for field in SIZING[part])
    return " ".join(f"{field}={str(value).strip().lower()}" for field, value in values if value is not None)


def changed_tags(
    stage: str, settings: Mapping[str, Any], tags: Mapping[str, str], pending: Mapping[str, Any] | None = None
) -> dict[str, str]:
    """The tags to write once a stage has accepted the settings: its own parts, and those that have no tag yet.

    Args:
        stage: a key of STAGES.
        settings: the values of this run.
        tags: the tags of the security group.
        pending: the settings that are not accepted yet, with the values that the resources have. They keep their
            stored value, or get that one.
    """
    stored = decode(tags)
    sizing = dict(settings)
    if pending:
        # The size too: only a size that differs from the stored one replaces the stored values
        sizing |= {name: stored.get(name, value) for name, value in {SIZE: settings.get(SIZE), **pending}.items()}
    # A run that skips an existing EKS cluster does not remove it
    sizing[_EKS] = boolean(settings[_EKS]) or stored.get(_EKS, False)
    for name in (_SINGLE_ZONE, _SPOT):
        sizing[name] = boolean(settings.get(name, False)) or None  # stored only if it is set
    # These are stored only if they differ from their defaults
    sizing[_NAT_GATEWAY] = None if boolean(settings.get(_NAT_GATEWAY, True)) else False
    sizing |= {name: None for name, default in _RELEASE_DEFAULTS.items() if sizing.get(name) == default}
    for group in NODE_GROUPS:
        if int(settings[f"lambdafs_{group}_max_count"]) == int(settings[f"lambdafs_{group}_count"]):
            del sizing[f"lambdafs_{group}_max_count"]  # it follows the count
    wanted = {part: _encode(part, sizing) for part in SIZING if part in STAGES[stage] or _PREFIX + part not in tags}
    # An interrupted run may have created some of the new deployments
    if stage == "compute" and int(settings[_DEPLOYMENTS]) > stored.get(_DEPLOYMENTS, int(settings[_DEPLOYMENTS])):
        wanted["metadata"] = _encode("metadata", stored | {_DEPLOYMENTS: settings[_DEPLOYMENTS]})
    return {_PREFIX + part: value for part, value in wanted.items() if tags.get(_PREFIX + part) != value}


def remembered(stored: Sizing, default: Callable[[str, str], Any]) -> dict[str, Any]:
    """The stored values, and the names of those that are the defaults of the stored size.

    Args:
        stored: what the deployment remembers.
        default: returns the default of a setting for a size.
    """
    sized = [name for name in stored if SIZE in stored and str(stored[name]) == str(default(name, stored[SIZE]))]
    return {"settings": stored, "from_size": sized}


def remembered_settings(sizing: Mapping[str, Any], given: Collection[str], size: str | None) -> Sizing:
    """The stored values that take the place of defaults.

    Args:
        sizing: the result of remembered().
        given: the names of the variables that the user has set; upstream's names count for ours.
        size: the value of `lambdafs_size`. If the user has changed it, the values that came from the old size end.
    """
    stored = sizing["settings"]
    replaced = {SETTINGS.get(name, name) for name in given}
    if SIZE in replaced and size != stored.get(SIZE, size):
        replaced.update(sizing["from_size"])
    return {name: value for name, value in stored.items() if name not in replaced}
