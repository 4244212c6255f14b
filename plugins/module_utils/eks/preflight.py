# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The EKS preflight checks: pure functions of responses from AWS and the Kubernetes API."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from ansible.module_utils.compat.version import LooseVersion

from .warnings import support_warning

Answer = Mapping[str, Any]

# The message that the EKS console shows to a principal without access
NO_ACCESS = "Your current IAM principal doesn't have access to Kubernetes objects on this cluster"
UNSUPPORTED = "UNSUPPORTED"
EXTENDED = "EXTENDED_SUPPORT"
SESSION = re.compile(r"arn:(?P<partition>[\w-]+):sts::(?P<account>\d+):assumed-role/(?P<role>[^/]+)/.*")


@dataclass(frozen=True)
class Access:
    """The response of the Kubernetes API to a check for administrator access.

    status: the HTTP status; 0 if there was no response.
    allowed: whether the principal is an administrator.
    words: the error message, if the request failed.
    """

    status: int
    allowed: bool = False
    words: str = ""


def version_problem(version: str, versions: Iterable[Answer], region: str) -> str | None:
    """The message for a Kubernetes version that AWS does not offer, or None.

    Args:
        version: such as 1.35.
        versions: ``clusterVersions`` of DescribeClusterVersions.
        region: the region's name.
    """
    offered = [item["clusterVersion"] for item in versions if item.get("versionStatus") != UNSUPPORTED]
    if version in offered:
        return None
    listed = ", ".join(sorted(offered, key=LooseVersion, reverse=True)) or "none"
    return (
        f"lambdafs_eks_version {version} is not offered by EKS in {region}; expected one of {listed}; "
        "set lambdafs_eks_version"
    )


def is_in_extended_support(version: str, versions: Iterable[Answer]) -> bool:
    """Whether EKS lists this version of Kubernetes as in extended support."""
    return any(item["clusterVersion"] == version and item.get("versionStatus") == EXTENDED for item in versions)


def version_warning(version: str, versions: Iterable[Answer]) -> str | None:
    """The warning for a version that costs more, or will within 90 days, or None."""
    found = next((item for item in versions if item["clusterVersion"] == version), None)
    if found is not None and "endOfStandardSupportDate" in found:
        return support_warning(version, found["endOfStandardSupportDate"], datetime.now(UTC))
    if found is None or found.get("versionStatus") != EXTENDED:
        return None
    return f"lambdafs_eks_version {version} is in extended support, for which AWS charges a higher hourly price"


def authentication_problem(mode: str) -> str | None:
    """The message for a new cluster that would authenticate only through the aws-auth ConfigMap, or None.

    The ConfigMap does not support roles with a path, which all of a deployment's roles have, so the nodes would never
    join. kubernetes-sigs/aws-iam-authenticator, which reads it, matches a role only by name.
    """
    if mode != "CONFIG_MAP":
        return None
    return (
        "lambdafs_eks_authentication_mode is CONFIG_MAP and the EKS cluster does not exist yet; expected "
        "API_AND_CONFIG_MAP or API, since nodes cannot join a new cluster otherwise; correct it"
    )


def principal_of(arn: str) -> str:
    """The IAM principal of a caller's ARN. For a session, this is its role without the path, which the ARN omits."""
    session = SESSION.fullmatch(arn)
    return f"arn:{session['partition']}:iam::{session['account']}:role/{session['role']}" if session else arn


def access_problem(cluster: str, caller: str, access: Access, entries: Sequence[str]) -> str | None:
    """The message for a principal with no or limited access to the Kubernetes API, or None.

    Args:
        cluster: name of the EKS cluster.
        caller: ARN of the caller.
        access: the response of the Kubernetes API.
        entries: ARNs of the principals that have access entries.
    """
    if access.allowed or access.status == 0:
        return None
    principal = principal_of(caller)
    others = ", ".join(entries) or "the cluster's creator"
    advice = (
        f"run as a principal with access ({others}), or have one add {principal} to lambdafs_eks_admins and run "
        "site.yml"
    )
    found = "has no access" if access.status == 401 else "lacks administrator access"
    return (
        f"{NO_ACCESS}: {principal} {found} to EKS cluster {cluster} (HTTP status {access.status}); expected a cluster "
        f"administrator; {advice}"
    )


def access_warning(cluster: str, access: Access) -> str | None:
    """The warning for a Kubernetes API that could not be queried, or None."""
    if access.status:
        return None
    return f"access to EKS cluster {cluster} was not checked, since its Kubernetes API did not respond: {access.words}"
