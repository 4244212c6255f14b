# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks whether the user's own Kubernetes cluster can run OpenWhisk."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any


def foreign_cluster_problems(found: Mapping[str, Any]) -> Iterator[str]:
    """Yield a message for another deployment's release, and for a missing node label.

    Args:
        found: the cluster's `nodes`; the `values` of the release; its `release` and `namespace`,
            and whether the release exists with keys that the state directory lacks (`is_foreign`).
    """
    if found["is_foreign"]:
        yield (
            f"The namespace {found['namespace']} has an OpenWhisk release {found['release']} whose keys are not in the "
            "state directory, expected none or this deployment's: set another lambdafs_openwhisk_namespace, or if it "
            "is this deployment's, recover its state with restore.yml --tags state, without a backup also with "
            "-e confirm_lost_state=CLUSTER_NAME"
        )
    affinity = found["values"]["affinity"]
    roles = {node["metadata"].get("labels", {}).get("openwhisk-role") for node in found["nodes"]}
    if affinity["enabled"] and affinity["coreNodeLabel"] not in roles:
        yield (
            f"No node has the label openwhisk-role={affinity['coreNodeLabel']}, expected one for OpenWhisk's own pods: "
            "label it, or set eks_openwhisk_affinity to false"
        )
