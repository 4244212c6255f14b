# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What only AWS has, and the settings that follow from the inventory of the user's own machines."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ..common.tiers import ALL, FIXED
from ..settings.upstream import SETTINGS as UPSTREAM_SETTINGS
from .record import Host

Groups = Mapping[str, Sequence[str]]

NO_CLOUD = "none"
"""The value of `lambdafs_cloud` for the user's own machines."""
_ONLY_FOR_AWS = "Only for AWS."
_AWS_CONFIRMATIONS = ("confirm_eks_upgrade", "confirm_resize", "confirm_shrink")
_INSTEAD = {
    "lambdafs_ssh_user": "set ansible_user",
    "lambdafs_ssh_private_key_file": "set ansible_ssh_private_key_file",
    "lambdafs_bastion": "set ProxyJump in your SSH configuration",
    **{f"lambdafs_{tier.setting}_count": f"change the group {tier.group} of the inventory" for tier in ALL},
    **{f"lambdafs_{tier.setting}_private_ips": "set private_ip_address for each host" for tier in FIXED},
}
_PLAYBOOKS = {
    "awx": "its job templates need the EC2 inventory",
    "iam_policy": "your own machines need no IAM policy",
    "scale": "add hosts to the inventory and run site.yml",
    "start": "power the machines on and run site.yml",
    "stop": "shut the machines down yourself",
}
_TAGS = frozenset({"compute", "eks", "network", "provision", "scaling"})


def aws_settings(specs: Mapping[str, Mapping[str, Any]]) -> set[str]:
    """The settings whose description has the sentence "Only for AWS.", with upstream's names for them.

    Args:
        specs: the options in the argument specs of each role.
    """
    marked = {name for role in specs.values() for name in role if _ONLY_FOR_AWS in str(role[name]["description"])}
    return {*marked, *_AWS_CONFIRMATIONS, *(name for name, ours in UPSTREAM_SETTINGS.items() if ours in marked)}


def unchecked_settings(specs: Mapping[str, Mapping[str, Any]]) -> set[str]:
    """The settings that preflight skips. The rules for the counts of tiers apply to the inventory's groups."""
    return aws_settings(specs) - {f"lambdafs_{tier.setting}_count" for tier in ALL}


def scope_problems(playbook: str, tags: Collection[str]) -> Iterator[str]:
    """Reject the playbooks and tags that work on AWS resources."""
    if playbook in _PLAYBOOKS:
        yield f"{playbook}.yml is only for AWS, and lambdafs_cloud is {NO_CLOUD}: {_PLAYBOOKS[playbook]}"
    else:
        for tag in sorted(_TAGS.intersection(tags)):
            yield f"--tags {tag} is only for AWS, and lambdafs_cloud is {NO_CLOUD}: remove it"


def fixed_settings(groups: Groups) -> dict[str, Any]:
    """The values that the settings of AWS have here."""
    return {
        **{f"lambdafs_{tier.setting}_count": len(groups.get(tier.group, ())) for tier in ALL},
        **{f"lambdafs_{tier.setting}_instance_type": "" for tier in ALL},
        **{f"lambdafs_eks_{group}_count": 0 for group in ("core", "invoker")},
        **{f"lambdafs_eks_{group}_instance_type": "" for group in ("core", "invoker")},
        "lambdafs_ndb_datanode_data_volume_gib": 0,
        "lambdafs_region": "",
        "lambdafs_state_store": "folder",
        "eks_openwhisk_iam_certificate": False,
    }


def defaults(given: Mapping[str, Any], datanode_memory_mb: int, host: Host | None) -> dict[str, Any]:
    """The defaults that differ from those on AWS, for a host or the control node; not those that are given."""
    found: dict[str, Any] = {
        "lambdafs_size": "trial",
        "lambdafs_eks": "lambdafs_kubeconfig" in given,
        # No disk is formatted, and no clock is set
        "ndb_datanode_data_device": "",
        "driver_vm_time_sync": False,
        "ndb_mgmd_datanode_memory_mb": datanode_memory_mb,
        # What works on any Kubernetes
        "eks_openwhisk_ingress_type": "NodePort",
        "eks_openwhisk_affinity": False,
    }
    if host:
        found |= {
            "ndb_sql_bind_address": host.address,
            # Root reads both, and the home may deny root
            "ansible_remote_tmp": "/var/tmp",  # noqa: S108 # Ansible creates a private directory in it
            "driver_vm_basic_test_jar": "/usr/local/lib/lambdafs/BasicTest.jar",
        }
    return {name: value for name, value in found.items() if name not in given}


def given_problems(given: Mapping[str, Any], groups: Groups, of_aws: Collection[str]) -> Iterator[str]:
    """Reject the settings of AWS. Those of a backup have the fixed values, and pass."""
    fixed = fixed_settings(groups)
    for name, value in sorted(given.items()):
        if name in of_aws and not (name in fixed and str(fixed[name]) == str(value)):
            advice = f"remove it, and {_INSTEAD[name]}" if name in _INSTEAD else "remove it"
            yield f"{name} is only for AWS, and lambdafs_cloud is {NO_CLOUD}: {advice}"
    if str(given.get("backup_location", "")).strip().startswith("s3://"):
        yield f"backup_location in S3 is only for AWS, and lambdafs_cloud is {NO_CLOUD}: set it to a directory"


def in_terms_of_groups(problem: str) -> str:
    """A message about the counts of tiers, for a user who lists hosts instead."""
    for tier in ALL:
        problem = problem.replace(f"lambdafs_{tier.setting}_count", f"the number of hosts in the group {tier.group}")
    return problem
