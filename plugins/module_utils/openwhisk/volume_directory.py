# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory on a node that holds OpenWhisk's volumes: its name, and the pods that protect and delete it."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any

from ..common.kubernetes import Object, Release
from .node_pods import pod_on_node, run_removals

_PARENT = "/var/lib"
_PREFIX = "lambdafs-openwhisk-"
_DIGITS = 16
_NAME = "volumes"
# The files hold API keys, and the images make them readable for everyone
_PROTECT = 'mkdir -p "$1/$2" && chmod 700 "$1/$2"'
# Deletes only what has the name of one of the chart's claims. A link stays, because it leads to data that stays
_DELETE = """
test ! -L "$1/$2" || exit 1
test -e "$1/$2" || exit 0
cd "$1/$2" || exit 1
for volume in "$3"-*-pvc "$3"-*-pvc-data "$3"-*-pvc-datalog "$3"-*-pvc*-"$3"-*-[0-9]; do
    test -L "$volume" || rm -rf "$volume"
done
cd .. && rmdir "$2"
"""


def directory_of(key: str, namespace: str, release: str) -> str:
    """Return the directory of a release. It depends on the API key, so that no other deployment has the same."""
    return f"{_PARENT}/{_PREFIX}{hashlib.sha256(f'{namespace} {release} {key}'.encode()).hexdigest()[:_DIGITS]}"


def protection_job(keeper: Object, release: str, place: Mapping[str, str]) -> dict[str, Any]:
    """Return the Job that makes the directory accessible only to root.

    Args:
        keeper: the log keeper's DaemonSet.
        place: the `node` and the `directory`.
    """
    labels = {"name": f"{release}-{_NAME}", "release": release}
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": labels["name"], "labels": labels},
        "spec": {"template": {"metadata": {"labels": labels}, "spec": _pod(keeper, place, _PROTECT)}},
    }


def remove_directory(release: Release, keeper: Object, place: Mapping[str, str], timeout: float) -> str:
    """Delete the `directory` of a place on its `node`. Return why it is still there, or an empty string."""
    pods = {place["node"]: _pod(keeper, place, _DELETE, release.name)}
    failure = run_removals(release, f"remove-{_NAME}", pods, timeout).get(place["node"], "")
    return failure and f"{failure} (a link, a mount point and files of your own also keep the directory)"


def _pod(keeper: Object, place: Mapping[str, str], script: str, *arguments: str) -> dict[str, Any]:
    security = keeper["spec"]["template"]["spec"]["containers"][0]["securityContext"]
    container = {
        "name": _NAME,
        "command": ["sh", "-c", script, _NAME, _PARENT, place["directory"].rpartition("/")[2], *arguments],
        # The files belong to the users of the images
        "securityContext": {**security, "capabilities": {"drop": ["ALL"], "add": ["DAC_OVERRIDE"]}},
        "volumeMounts": [{"name": _NAME, "mountPath": _PARENT}],
    }
    volume = {"name": _NAME, "hostPath": {"path": _PARENT, "type": "Directory"}}
    return pod_on_node(keeper, place["node"], container) | {"volumes": [volume]}
