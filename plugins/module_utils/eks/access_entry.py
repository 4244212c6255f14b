# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An EKS access entry: compares it with the desired state and plans the calls that update it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..common.aws_calls import Call, Item, delete, describe_all, list_all, read, without_empty
from ..common.aws_modules import Result, create, wanted_tags
from .common import apply, tag_calls

Params = Mapping[str, Any]
TYPES = ("STANDARD", "EC2_LINUX", "EC2_WINDOWS", "FARGATE_LINUX", "EC2", "HYBRID_LINUX", "HYPERPOD_LINUX")


def describe_entry(client: Any, cluster: str, principal: str, with_policies: bool = True) -> Item | None:
    """Return an access entry, or None. If requested, its policies are under associatedAccessPolicies."""
    named = {"clusterName": cluster, "principalArn": principal}
    entry = read(client, "describe_access_entry", "accessEntry", **named)
    if entry is None or not with_policies:
        return entry
    policies = list_all(client, "list_associated_access_policies", "associatedAccessPolicies", **named)
    return {**entry, "associatedAccessPolicies": policies}


def list_entries(client: Any, params: Params) -> list[Item]:
    """Return the access entries of the named principals, or all of a cluster."""
    cluster = params["cluster_name"]
    wanted = params["principal_arns"] or list_all(client, "list_access_entries", "accessEntries", clusterName=cluster)
    wanted = [principal for principal in wanted if principal not in params.get("exclude", ())]
    return describe_all(
        lambda principal: describe_entry(client, cluster, principal, params.get("policies", True)), wanted
    )


def address(params: Params) -> dict[str, str]:
    """Return the arguments that identify the entry in every call."""
    return {"clusterName": params["cluster_name"], "principalArn": params["principal_arn"]}


def policies_of(found: Item) -> dict[str, dict[str, Any]]:
    """Return the scope of each policy of an entry by the policy's ARN."""
    return {
        item["policyArn"]: scope(item["accessScope"]["type"], item["accessScope"].get("namespaces"))
        for item in found["associatedAccessPolicies"]
    }


def wanted_policies(params: Params) -> dict[str, dict[str, Any]] | None:
    """Return the scope of each requested policy by ARN, or None if no policies were specified."""
    if params["policies"] is None:
        return None
    return {item["policy_arn"]: scope(item["scope"], item["namespaces"]) for item in params["policies"]}


def scope(kind: str, namespaces: list[str] | None) -> dict[str, Any]:
    """Return a scope in the format of the API, with sorted namespaces."""
    return {"type": kind, **({"namespaces": sorted(namespaces or [])} if kind == "namespace" else {})}


def creation(params: Params) -> dict[str, Any]:
    """Return the arguments that create the entry."""
    return without_empty(
        {
            **address(params),
            "kubernetesGroups": params["kubernetes_groups"],
            "username": params["username"],
            "type": params["type"],
            "tags": params["tags"],
        }
    )


def settings_of(found: Item | None) -> dict[str, Any]:
    """Return the settings of an entry that can be compared."""
    if found is None:
        return {}
    return {
        "type": found.get("type"),
        "kubernetes_groups": sorted(found.get("kubernetesGroups") or []),
        "username": found.get("username"),
        "policies": policies_of(found),
        "tags": dict(found.get("tags") or {}),
    }


def wanted_settings(params: Params, before: Mapping[str, Any]) -> dict[str, Any]:
    """Return the desired settings. Unspecified ones keep their current values."""
    requested = without_empty({key: params[key] for key in ("type", "username")})
    if params["kubernetes_groups"] is not None:
        requested["kubernetes_groups"] = sorted(params["kubernetes_groups"])
    policies = wanted_policies(params)
    if policies is not None:
        requested["policies"] = policies if params["purge_policies"] else {**before.get("policies", {}), **policies}
    tags = wanted_tags(before.get("tags", {}), params["tags"], params["purge_tags"])
    return {**before, **requested, "tags": tags}


def policy_calls(params: Params, before: Mapping[str, Any], after: Mapping[str, Any]) -> list[Call]:
    """Return the calls that sync the policies. A policy with a different scope is associated again."""
    there, wanted = before.get("policies", {}), after.get("policies", {})
    added = [
        Call("associate_access_policy", {**address(params), "policyArn": arn, "accessScope": wanted[arn]})
        for arn in sorted(wanted)
        if there.get(arn) != wanted[arn]
    ]
    removed = [
        Call("disassociate_access_policy", {**address(params), "policyArn": arn})
        for arn in sorted(there.keys() - wanted.keys())
    ]
    return added + removed


def changes(found: Item, params: Params) -> list[Call]:
    """Return the calls that bring an entry to the desired state. Raises AnsibleAWSError if that is impossible."""
    before = settings_of(found)
    after = wanted_settings(params, before)
    if before["type"] != after["type"]:
        raise AnsibleAWSError(
            f"access entry of {params['principal_arn']} in EKS cluster {params['cluster_name']} has type "
            f"{before['type']}, which cannot be changed; expected {after['type']}; delete the entry and run again"
        )
    calls = tag_calls(found["accessEntryArn"], before["tags"], params["tags"], params["purge_tags"])
    if any(before[key] != after[key] for key in ("kubernetes_groups", "username")):
        arguments = {"kubernetesGroups": after["kubernetes_groups"], "username": after["username"]}
        calls.append(Call("update_access_entry", {**address(params), **without_empty(arguments)}))
    return calls + policy_calls(params, before, after)


def ensure_entry(client: Any, params: Params, check_mode: bool) -> Result:
    """Create, update or delete an access entry, or in check mode report what would change."""

    def describe() -> Item | None:
        return describe_entry(client, params["cluster_name"], params["principal_arn"])

    found = describe()
    before = settings_of(found)
    if params["state"] == "absent":
        if found and not check_mode:
            delete(client, "delete_access_entry", **address(params))
        return Result(found is not None, None, before, {})
    after = wanted_settings(params, before)
    calls = changes(found, params) if found else policy_calls(params, before, after)
    if not check_mode:
        if found is None:
            create(client, "create_access_entry", creation(params), describe)
        apply(client, calls, {}, 0, wait=False)
        if calls or found is None:
            found = describe()
    return Result(bool(calls) or not before, found, before, after)
