# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An EKS add-on: compares it with the desired state and plans the calls that update it."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ..common.aws_calls import Call, Item, describe_all, list_all, read, without_empty
from ..common.aws_modules import Result, wanted_tags
from .common import tag_calls
from .ensure import Resource, ensure

Params = Mapping[str, Any]


def describe_addon(client: Any, cluster: str, name: str) -> Item | None:
    """Return an add-on as EKS describes it, or None when it, or its cluster, does not exist."""
    return read(client, "describe_addon", "addon", clusterName=cluster, addonName=name)


def list_addons(client: Any, params: Params) -> list[Item]:
    """Return the named add-ons of a cluster that exist, or all."""
    cluster = params["cluster_name"]
    wanted = params["names"] or list_all(client, "list_addons", "addons", clusterName=cluster)
    return describe_all(lambda name: describe_addon(client, cluster, name), wanted)


def parsed(text: str | None) -> dict[str, Any]:
    """Parse an add-on's JSON configuration. A missing configuration is an empty dict.

    Raises ValueError if the text is not JSON. EKS also accepts other formats.
    """
    found: dict[str, Any] = json.loads(text) if text else {}
    return found


def configuration_of(found: Item) -> dict[str, Any] | str:
    """Return an add-on's configuration. If it is not JSON, return the text, which equals no requested value."""
    text = found.get("configurationValues")
    try:
        return parsed(text)
    except ValueError:
        return text or ""


def configuration_text(params: Params) -> str | None:
    """Return the requested configuration in the format of the API, or None."""
    values = params["configuration_values"]
    return None if values is None else json.dumps(values, sort_keys=True)


def address(params: Params) -> dict[str, str]:
    """Return the arguments that identify the add-on in every call."""
    return {"clusterName": params["cluster_name"], "addonName": params["name"]}


def conflicts(params: Params) -> str:
    """Return the conflict policy in the format of the API."""
    return str(params["resolve_conflicts"]).upper()


def creation(params: Params) -> dict[str, Any]:
    """Return the arguments that create the add-on."""
    return without_empty(
        {
            **address(params),
            "addonVersion": params["version"],
            "serviceAccountRoleArn": params["service_account_role_arn"],
            "resolveConflicts": conflicts(params),
            "configurationValues": configuration_text(params),
            "tags": params["tags"],
        }
    )


def settings_of(found: Item | None) -> dict[str, Any]:
    """Return the settings of an add-on that can be compared."""
    if found is None:
        return {}
    return {
        "version": found.get("addonVersion"),
        "service_account_role_arn": found.get("serviceAccountRoleArn"),
        "configuration_values": configuration_of(found),
        "tags": dict(found.get("tags") or {}),
    }


def wanted_settings(params: Params, before: Mapping[str, Any]) -> dict[str, Any]:
    """Return the desired settings. Unspecified ones keep their current values."""
    requested = without_empty(
        {key: params[key] for key in ("version", "service_account_role_arn", "configuration_values")}
    )
    tags = wanted_tags(before.get("tags", {}), params["tags"], params["purge_tags"])
    return {**before, **requested, "tags": tags}


def changes(found: Item, params: Params) -> list[Call]:
    """Return the calls that bring an add-on to the desired state.

    An update sends all settings, because EKS resets those that it omits.
    """
    before = settings_of(found)
    after = wanted_settings(params, before)
    calls = tag_calls(found["addonArn"], before["tags"], params["tags"], params["purge_tags"])
    if found["status"] == "UPDATE_FAILED" or any(before[key] != after[key] for key in before if key != "tags"):
        text = configuration_text(params)
        arguments = {
            **address(params),
            "addonVersion": after["version"],
            "serviceAccountRoleArn": after["service_account_role_arn"],
            "resolveConflicts": conflicts(params),
            "configurationValues": found.get("configurationValues") if text is None else text,
        }
        calls.append(Call("update_addon", without_empty(arguments), update=True))
    return calls


def ensure_addon(client: Any, params: Params, check_mode: bool) -> Result:
    """Create, update or delete an add-on, or in check mode report what would change."""
    cluster, name = params["cluster_name"], params["name"]
    resource = Resource(
        create_call="create_addon",
        delete_call="delete_addon",
        title=f"add-on {name} of EKS cluster {cluster}",
        address=address(params),
        owner={"name": cluster, "addonName": name},
        describe=lambda: describe_addon(client, cluster, name),
        settings=settings_of,
        wanted=lambda found: wanted_settings(params, settings_of(found)),
        creation=lambda: creation(params),
        changes=lambda found: changes(found, params),
        removal={"preserve": params["preserve"]},
    )
    return ensure(client, resource, params, check_mode)
