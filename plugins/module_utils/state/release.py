# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The release of the collection that last configured a deployment, in its records."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..aws.deployment.kinds import Owner
from ..aws.deployment.listing import list_resources
from ..common.aws_resources import select_security_group
from .databases import default_databases
from .records import Records, in_file, in_group

TAG = "Release:lambdafs.cluster"
_VERSION = re.compile(r"(\d+)\.(\d+)\.(\d+)(?:[-+]\S+)?")
_CONFIGURING = frozenset(
    {"experiment", "namenode_jar", "renew", "restore", "rolling_restart", "scale", "site", "start", "upgrade"}
)
"""The playbooks that write configuration, which an older release would replace."""
_INSPECTING_TAGS = frozenset({"drill", "health", "preflight", "state", "verify"})


def check_release(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_release.

    Raises:
        AnsibleAWSError: EC2 refuses a request.
    """
    params = task.params
    store, name = params["store"], params["store"]["cluster_name"]
    if store.get("file"):
        return _check(task, in_file(store["file"]))
    ec2 = task.client("ec2")
    resources = list_resources({"ec2": ec2}, ["security_groups"], Owner(name, store["project"]))
    groups = resources["security_groups"]
    group = next(
        (one for one in groups if TAG in one["tags"]), select_security_group(groups, store["group_name"], name)
    )
    databases = default_databases(group["tags"] if group else {}, is_new=not group)
    found = {"resources": resources, "default_databases": databases}
    if not group:
        return {"changed": False, "pending_tags": {TAG: params["release"]}} | found
    result = _check(task, in_group(ec2, group))
    return result if result.get("failed") else result | found


def _check(task: Any, records: Records) -> dict[str, Any]:
    params = task.params
    name, release, scope = params["store"]["cluster_name"], params["release"], params["scope"]
    result: dict[str, Any] = {"changed": False}
    recorded = records.tags.get(TAG, "").strip()
    problem = _downgrade_problem(name, recorded, release)
    if problem and params["confirm_downgrade"] != name:
        return {"changed": False, "failed": True, "msg": problem}
    if recorded == release or not _records(scope, is_downgrade=bool(problem)):
        return result
    if len({*records.tags, TAG}) > records.room:  # no reason to refuse a restore
        warning = (
            f"{records.name} has {records.room} tags, expected room to record release {release}: remove one "
            "from lambdafs_tags or from the group. Until then, older releases can change the deployment"
        )
        return result | {"warnings": [warning]}
    if not task.check_mode:
        records.add({TAG: release})
    return result | {"changed": True, "diff": {"before": {TAG: recorded}, "after": {TAG: release}}}


def _downgrade_problem(name: str, recorded: str, release: str) -> str:
    """A message unless this release is known to be no older than the recorded one."""
    if recorded in ("", release):
        return ""
    theirs, ours = _number(recorded), _number(release)
    if theirs is None:
        return (
            f"The tag {TAG} of the security group of {name} is {recorded!r}, expected a version such as {release}: "
            f"correct it, or if no newer release has been used, run site.yml with -e confirm_downgrade={name}"
        )
    if ours is not None and ours >= theirs:
        return ""
    return (
        f"Deployment {name} was configured by lambdafs.cluster {recorded}, but this is {release}; expected {recorded} "
        "or newer: update the checkout or the collection. To use this release anyway, which may undo the newer one's "
        f"changes, add -e confirm_downgrade={name}. status.yml, stop.yml and teardown.yml need neither"
    )


def _number(version: str) -> tuple[int, ...] | None:
    """A pre-release counts as its release."""
    found = _VERSION.fullmatch(version)
    return tuple(map(int, found.groups())) if found else None


def _records(scope: Mapping[str, Any], is_downgrade: bool) -> bool:
    """A newer release is recorded by any change of the configuration, an older one only if it replaces all of it."""
    if is_downgrade:
        return scope["playbook"] in ("site", "start") and bool(scope["is_complete"])
    return scope["playbook"] in _CONFIGURING and not _INSPECTING_TAGS.issuperset(scope["tags"])
