# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validation of the EKS settings: pure functions that return one message per problem.

A name that is absent from ``settings`` had the wrong type, which was already reported.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .endpoint_ranges import endpoint_ranges, public_endpoint_problem

Settings = Mapping[str, Any]

# The value of lambdafs_eks_version that leaves the choice to the collection
AUTO = "auto"
ADDONS = ("aws-ebs-csi-driver", "coredns", "kube-proxy", "vpc-cni")
LOG_TYPES = ("api", "audit", "authenticator", "controllerManager", "scheduler")
GROUPS = ("core", "invoker")
# The smallest disk that EKS's AMIs boot from, and the most nodes of a managed node group (EKS's quota)
MIN_DISK_GIB = 20
MAX_NODES = 450
CLUSTER_NAME = re.compile(r"[0-9A-Za-z][0-9A-Za-z_-]{0,99}")
VERSION = re.compile(r"1\.[0-9]{1,2}")
PRINCIPAL = re.compile(r"arn:aws[\w-]*:iam::[0-9]{12}:(?:role|user)/[\w+=,.@/-]+")
# The characters that IAM allows in a path, except spaces and slashes
PATH_PART = re.compile(r"[\w+=,.@-]+")


def name_problems(settings: Settings) -> list[str]:
    """Check that AWS accepts the names and the version. The project is part of the IAM path."""
    problems = []
    name = settings.get("lambdafs_eks_cluster_name")
    if name is not None and not CLUSTER_NAME.fullmatch(name):
        problems.append(
            f"lambdafs_eks_cluster_name is {name!r}; expected 1 to 100 letters, digits, hyphens and underscores, "
            "starting with a letter or digit; choose another name"
        )
    version = settings.get("lambdafs_eks_version")
    if version not in (None, AUTO) and not VERSION.fullmatch(str(version)):
        problems.append(
            f"lambdafs_eks_version is {version!r}; expected a minor version such as 1.36, or {AUTO}; correct it"
        )
    project = settings.get("lambdafs_project")
    if project is not None and not PATH_PART.fullmatch(project):
        problems.append(
            f"lambdafs_project is {project!r}; expected only letters, digits and _+=,.@-, since it is part of the IAM "
            "path of the roles; choose another name"
        )
    return problems


def choice_problems(settings: Settings) -> list[str]:
    """Check the log types, the add-on names and the administrator ARNs."""
    problems = [
        f"lambdafs_eks_logging contains {log!r}; expected any of {', '.join(LOG_TYPES)}; correct it"
        for log in settings.get("lambdafs_eks_logging") or []
        if log not in LOG_TYPES
    ]
    problems += [
        f"lambdafs_eks_addon_versions contains {addon!r}; expected any of {', '.join(ADDONS)}; correct it"
        for addon in settings.get("lambdafs_eks_addon_versions") or {}
        if addon not in ADDONS
    ]
    problems += [
        f"lambdafs_eks_admins contains {arn!r}; expected the ARN of a role or a user, such as "
        "arn:aws:iam::123456789012:role/operator (for a session, the ARN of its role); correct it"
        for arn in settings.get("lambdafs_eks_admins") or []
        if not PRINCIPAL.fullmatch(arn)
    ]
    return problems


def endpoint_problems(settings: Settings) -> list[str]:
    """At least one endpoint of the Kubernetes API must be enabled."""
    if settings.get("lambdafs_eks_endpoint_public", True) or settings.get("lambdafs_eks_endpoint_private", True):
        return []
    return [
        "lambdafs_eks_endpoint_public and lambdafs_eks_endpoint_private are both false; expected at least one to be "
        "true; enable the private endpoint for a control node inside the VPC"
    ]


def _reachability_problems(settings: Settings) -> list[str]:
    """The endpoint that the control node uses must admit it."""
    is_public, cidrs = settings.get("lambdafs_eks_endpoint_public"), settings.get("lambdafs_eks_endpoint_cidrs")
    operators = settings.get("lambdafs_operator_cidrs") or []
    if is_public and cidrs is not None and (problem := public_endpoint_problem(endpoint_ranges(operators, cidrs))):
        return [problem]
    if (
        is_public is False
        and settings.get("lambdafs_eks_endpoint_private")
        and settings.get("lambdafs_operator_cidrs") == []
    ):
        return [
            "lambdafs_operator_cidrs is empty and lambdafs_eks_endpoint_public is false; expected the range from "
            "which the control node reaches the private endpoint; set it"
        ]
    return []


def size_problems(settings: Settings) -> list[str]:
    """Sizes of node groups and of their disks."""
    problems = []
    for group in GROUPS:
        prefix = f"lambdafs_eks_{group}"
        least, count, most = (settings.get(f"{prefix}_{name}") for name in ("min_count", "count", "max_count"))
        if least is not None and count is not None and most is not None and not 0 <= least <= count <= most:
            problems.append(
                f"{prefix}_count is {count}; expected a value from {prefix}_min_count ({least}), which must not be "
                f"negative, to {prefix}_max_count ({most}); correct one of them"
            )
        if most is not None and most < 1:
            problems.append(f"{prefix}_max_count is {most}; expected 1 or more; correct it")
        disk = settings.get(f"{prefix}_disk_gib")
        if disk is not None and disk < MIN_DISK_GIB:
            problems.append(f"{prefix}_disk_gib is {disk}; expected {MIN_DISK_GIB} GiB or more; correct it")
    return problems


def eks_problems(settings: Settings) -> list[str]:
    """All problems of the tier, or none if it is disabled."""
    if not settings.get("lambdafs_eks", False):
        return []
    rules = (name_problems, choice_problems, endpoint_problems, _reachability_problems, size_problems)
    return [problem for rule in rules for problem in rule(settings)]
