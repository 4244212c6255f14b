# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Problems with the IAM roles of an EKS cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any


def eks_role_ownership_problems(roles: Sequence[Mapping[str, Any]], path: str) -> Iterator[str]:
    """Check that the existing roles with the deployment's names are below its path."""
    if foreign := [role["arn"] for role in roles if role["path"] != path]:
        yield (
            f"Found the IAM roles {', '.join(foreign)}, expected none of those names outside the path {path}: choose "
            "another lambdafs_cluster_name."
        )


def eks_role_binding_problems(
    accounts: Sequence[Mapping[str, Any]], account: str, path: str, role: str
) -> Iterator[str]:
    """Check that a service account, if Kubernetes has listed it, is bound to the role."""
    bound = accounts[0]["metadata"].get("annotations", {}).get("eks.amazonaws.com/role-arn", "") if accounts else ""
    if not bound.endswith(f":role{path}{role}"):
        yield (
            f"Found role {bound or 'none'} on service account kube-system/{account}, expected {role}: run site.yml "
            "--tags eks."
        )
