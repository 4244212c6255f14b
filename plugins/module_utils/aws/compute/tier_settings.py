# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the settings of the tiers. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...common.tiers import FIXED, Tier
from ...settings.text import as_list

Settings = Mapping[str, Any]

# In upstream's configuration file, false means "do not create a driver", never "terminate it"
_UPSTREAM_SWITCHES = {"driver_lambdafs": "create_lambda_fs_client_vm", "driver_hopsfs": "create_hops_fs_client_vm"}
_NUMBERS = ("count", "root_volume_gib", "data_volume_gib")


def vm_tiers(settings: Settings, images: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the FIXED tiers as instance_plan() takes them.

    Args:
        settings: the tiers' variables by name. Numbers and lists may be strings.
        images: the images that the preflight has selected; empty in playbooks that create no VM.
    """
    return [_vm_tier(tier, settings, images) for tier in FIXED]


def _vm_tier(tier: Tier, settings: Settings, images: Mapping[str, Any]) -> dict[str, Any]:
    own = settings_of(tier.setting, settings)
    return {
        "name": tier.setting,
        "component": tier.component,
        "vm_name": tier.vm_name,
        "types": tier.types,
        "images": [images[key] for key in tier.images if key in images],
        "instance_type": own["instance_type"],
        "private_ips": as_list(own["private_ips"]),
        **{name: _number_setting(f"lambdafs_{tier.setting}_{name}", settings) for name in _NUMBERS},
        "performance": {kind: settings_of(f"{kind}_volume", settings) for kind in ("root", "data")},
        "shrink": "confirmed" if _UPSTREAM_SWITCHES.get(tier.setting) in settings else tier.shrink,
    }


def _number_setting(name: str, settings: Settings) -> int:
    """Return a setting as an integer. Playbooks such as status.yml read it without validating the settings."""
    try:
        return number(settings[name])
    except (TypeError, ValueError, OverflowError):
        raise ValueError(f"{name} is {settings[name]!r}, expected a number without a unit: correct it") from None


def settings_of(part: str, settings: Settings) -> dict[str, Any]:
    """Return the settings lambdafs_<part>_* by the rest of their names."""
    prefix = f"lambdafs_{part}_"
    return {name.removeprefix(prefix): settings[name] for name in settings if name.startswith(prefix)}


def number(value: Any) -> int:
    """Return a setting as an integer; 0 if it is empty."""
    return int(float(value or 0))
