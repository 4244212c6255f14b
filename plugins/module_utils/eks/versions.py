# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the Kubernetes version of an EKS cluster."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible.module_utils.compat.version import LooseVersion

from ..settings.eks_rules import AUTO

_REPLACED = ("FAILED", "DELETING")


def keeps_version(cluster: Mapping[str, Any] | None) -> bool:
    """Whether a cluster exists and will not be replaced."""
    return cluster is not None and cluster.get("status") not in _REPLACED


def select_version(setting: str, cluster: Mapping[str, Any] | None, versions: Iterable[Mapping[str, Any]]) -> str:
    """Return the version that the cluster has after this run. By default, a new cluster gets the newest one.

    Args:
        setting: lambdafs_eks_version.
        cluster: the existing cluster, if there is one.
        versions: ``clusterVersions`` of DescribeClusterVersions.
    """
    if setting not in ("", AUTO):
        return setting
    if cluster is not None and keeps_version(cluster):
        return str(cluster["version"])
    standard = (item for item in versions if item.get("versionStatus") == "STANDARD_SUPPORT")
    newest = max(standard, key=lambda item: LooseVersion(item["clusterVersion"]), default={})
    return str(newest.get("clusterVersion", AUTO))
