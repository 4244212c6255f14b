# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether OpenWhisk and the NameNodes, whose images are for x86-64 Linux, can run on the EKS node groups."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from ansible.module_utils.compat.version import LooseVersion

from ...settings.eks_rules import AUTO
from .preflight import Tier

_LAST_WITH_AL2 = LooseVersion("1.32")


def node_type_problems(
    groups: Iterable[Tier], architectures: Mapping[str, Sequence[str]], ami_types: Sequence[str], version: str
) -> Iterator[str]:
    """Check the instance type and the AMI type of each node group.

    Args:
        groups: the tiers that EKS manages.
        architectures: those of each instance type that exists.
        ami_types: all that botocore knows.
        version: the cluster's Kubernetes version.
    """
    lacks_al2 = version != AUTO and LooseVersion(version) > _LAST_WITH_AL2
    excluded = ("WINDOWS_", "AL2_") if lacks_al2 else ("WINDOWS_",)
    usable = [name for name in ami_types if "_x86_64" in name and not name.startswith(excluded)]
    for group in groups:
        if "x86_64" not in (supported := architectures.get(group.instance_type, ["x86_64"])):
            yield (
                f"lambdafs_{group.name}_instance_type is {group.instance_type}, which runs {', '.join(supported)}; "
                "expected x86_64, for the images of OpenWhisk and the NameNodes; choose another instance type"
            )
        if group.ami_type and group.ami_type not in usable:
            newer = "" if group.ami_type in ami_types else " (a new AMI type needs a newer botocore)"
            yield (
                f"lambdafs_{group.name}_ami_type is {group.ami_type}; expected x86-64 Linux for Kubernetes {version}, "
                f"one of {', '.join(sorted(usable))}; correct it{newer}"
            )
