# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings whose omission does not restore their default: the deployment remembers them, or rejects the run.

docs/reference.md shows OMISSIONS. Removing any other setting has the same effect as never having set it.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum

from ..common.tiers import FIXED, SCALED


class Outcome(Enum):
    """What happens to a run that omits a setting with which the deployment was made."""

    REMEMBERED = "remembered"
    REJECTED = "rejected"


@dataclass(frozen=True)
class Omission:
    """Settings with the same outcome. `detail` tells users where the value is stored, or when the run is rejected."""

    settings: tuple[str, ...]
    outcome: Outcome
    detail: str


@dataclass(frozen=True)
class DataDirectory:
    """A directory that is the value of `key` in the `file` that `unit` names. `data` is a pattern of its content."""

    unit: str
    file: str
    key: str
    data: str


DATABASES: Mapping[str, str] = {"lambdafs": "lambdafs_ndb_database", "hopsfs": "lambdafs_hopsfs_database"}
"""The setting that names the database of each file system."""

DATA_DIRECTORIES: Mapping[str, DataDirectory] = {
    "zookeeper_data_dir": DataDirectory("zookeeper.service", "zoo.cfg", "dataDir", "version-2/snapshot.*"),
    "zookeeper_data_log_dir": DataDirectory("zookeeper.service", "zoo.cfg", "dataLogDir", "version-2/log.*"),
    "ndb_sql_data_dir": DataDirectory("ndb-sql.service", "my.cnf", "datadir", "mysql.ibd"),
}

_TIERS, _GROUPS = ([tier.setting for tier in tiers] for tiers in (FIXED, SCALED))
NODE_GROUPS = ("eks_core", "eks_invoker")
_PERFORMANCE = ("root_volume_iops", "root_volume_throughput", "data_volume_iops", "data_volume_throughput")
_SCALING_FIELDS = ("max_count", "instance_type", "root_volume_gib")
SIZING: Mapping[str, tuple[str, ...]] = {
    "deployment": ("size", "eks", *_PERFORMANCE, "single_zone", "nat_gateway"),
    "metadata": ("namenode_deployments", "ndb_replicas", "openwhisk_namespace", "openwhisk_release"),
    **dict.fromkeys(_TIERS, ("count", "instance_type", "root_volume_gib", "data_volume_gib")),
    **dict.fromkeys(_GROUPS, _SCALING_FIELDS),
    # One value for all Auto Scaling groups. It shares a tag, because a security group has at most 50
    "client": (*_SCALING_FIELDS, "spot"),
    **dict.fromkeys(NODE_GROUPS, ("count", "min_count", "max_count", "instance_type", "disk_gib")),
}
"""The fields of each tag `Sizing:PART`, by part."""


def sizing_setting(part: str, field: str) -> str:
    """The name of the setting that a field of SIZING stores."""
    is_global = part in ("deployment", "metadata") or field == "spot"
    return f"lambdafs_{field}" if is_global else f"lambdafs_{part}_{field}"


def _sizing(*parts: str) -> tuple[str, ...]:
    return tuple(sizing_setting(part, field) for part in parts for field in SIZING[part])


def _remembered(detail: str, *settings: str) -> Omission:
    return Omission(settings, Outcome.REMEMBERED, detail)


def _rejected(detail: str, *settings: str) -> Omission:
    return Omission(settings, Outcome.REJECTED, detail)


_IN_TAGS = "On AWS, in the [sizing tags](resizing.md#the-deployment-remembers-its-sizing)."
OMISSIONS: tuple[Omission, ...] = (
    _remembered(
        "In the [deployment's records](schema.md#databases). Rejected until `site.yml` has recorded them.",
        *DATABASES.values(),
    ),
    _remembered(_IN_TAGS, *_sizing("deployment")),
    _remembered(
        f"{_IN_TAGS} On your own machines, fewer deployments, other replicas and another release are rejected.",
        *_sizing("metadata"),
    ),
    *(_remembered(_IN_TAGS, *_sizing(*parts)) for parts in (_TIERS, _GROUPS, NODE_GROUPS)),
    _remembered("The Auto Scaling group keeps its size.", *(f"lambdafs_{group}_count" for group in _GROUPS)),
    _remembered("In the tags of the security group. `{}` removes the tags.", "lambdafs_tags"),
    _remembered("With the timer. `never` removes it.", "lambdafs_stop_after"),
    _remembered(
        "In the [deployment's records](software.md). Naming a bundle discards the remembered jar.",
        "lambdafs_software",
        "eks_openwhisk_namenode_jar",
        "eks_openwhisk_namenode_jar_checksum",
    ),
    _remembered(
        "The installed version stays.",
        "lambdafs_eks_version",
        "lambdafs_eks_addon_versions",
        "ndb_common_package_version",
    ),
    _remembered(
        "NDB keeps the value until an initial restart.",
        "ndb_mgmd_fragment_log_file_size",
        "ndb_mgmd_max_execution_threads",
        "ndb_mgmd_num_cpus",
    ),
    _remembered("In each [backup](backup.md#retention). At least 7 are kept.", "backup_keep"),
    _remembered(
        "In the state directory.",
        "backup_location",
        "eks_openwhisk_auth_system",
        "eks_openwhisk_auth_guest",
        "eks_openwhisk_database_password",
    ),
    _remembered(
        "The drivers keep the file until you delete it.", "driver_vm_copy_operator_key", "driver_vm_kubeconfig"
    ),
    _remembered("The subnets stay in their zones.", "lambdafs_availability_zones"),
    _remembered("Only on a cluster without access entries, in its ConfigMap `aws-auth`.", "lambdafs_eks_admins"),
    _remembered("Your own machines keep their recorded addresses.", "lambdafs_subnet"),
    _rejected(
        "If the run needs a secret that the state directory then lacks.",
        "lambdafs_state_dir",
        "lambdafs_state_store",
        "lambdafs_ndb_password",
        "backup_passphrase",
    ),
    _rejected("The state directory belongs to one deployment.", "lambdafs_project", "lambdafs_region"),
    _rejected(
        "A deployment cannot move, so another value is rejected too.",
        "lambdafs_subnet_ids",
        "lambdafs_vpc_id",
        "lambdafs_vpc_name",
        "lambdafs_vpc_cidr",
        "lambdafs_public_subnet_cidrs",
        "lambdafs_private_subnet_cidrs",
        "lambdafs_security_group_name",
        "lambdafs_eks_cluster_name",
        *(f"lambdafs_{group}_ami_type" for group in NODE_GROUPS),
    ),
    _rejected(
        "On AWS, if the default would [widen the exposure](security.md#a-forgotten-setting).",
        "lambdafs_operator_cidrs",
        "lambdafs_eks_endpoint_public",
        "lambdafs_eks_endpoint_private",
        "lambdafs_eks_endpoint_cidrs",
        "lambdafs_eks_logging",
        "lambdafs_eks_authentication_mode",
        "eks_openwhisk_ingress_type",
    ),
    _rejected("While the server's directory has data. Another value is rejected too.", *DATA_DIRECTORIES),
    _rejected("If a server has the data of another ID.", "zookeeper_first_server_id"),
    _rejected(
        "If the change needs a [system or initial restart](ndb.md#changing-the-configuration) that is not confirmed.",
        "ndb_common_datanode_data_dir",
        "ndb_mgmd_datanode_port",
        "ndb_mgmd_fragment_log_parts",
        "ndb_mgmd_fragment_log_files",
        "ndb_mgmd_extra_parameters",
    ),
    _rejected("If the rows would not fit.", "ndb_mgmd_data_memory"),
    _rejected("By Kubernetes, if a volume would shrink.", "eks_openwhisk_volume_sizes_mib"),
    _rejected("The data volume keeps its file system.", "ndb_datanode_filesystem"),
    _rejected(
        "If OpenWhisk would lose a volume or its database.",
        "eks_openwhisk_storage_class",
        "eks_openwhisk_persistence",
        "eks_openwhisk_values",
    ),
)
