# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The table of a deployment's tiers. Every other list of tiers is derived from it, or tested against it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

DATA_DEVICE = "/dev/sdf"
"""The first of the names that AWS recommends for EBS data volumes (sdf to sdp)."""
HOPSFS_PORT, HOPSFS_WEB_PORT = 8020, 50070
"""The ports of a HopsFS NameNode. No setting moves them."""


class Tier(NamedTuple):
    """EC2 instances with one job.

    Attributes:
        group: its inventory group.
        title: its name in reports.
        component: the value of the tag Component of its instances.
        tag: the playbook tag that selects it, also in stop.yml and start.yml: zookeeper, ndb or driver.
        vm_name: the format of its instances' names; empty for an Auto Scaling group.
        shrink: when instances may be removed: free, confirmed, never_below_quorum or never.
        types: the number of AMIs between which its instances are split.
        prefix: replaces the group in the names of its settings.
    """

    group: str
    title: str
    component: str
    tag: str
    vm_name: str = ""
    shrink: str = "free"
    types: int = 1
    prefix: str = ""

    @property
    def setting(self) -> str:
        """Its settings are named lambdafs_<setting>_*."""
        return self.prefix or self.group

    @property
    def images(self) -> list[str]:
        """The keys of its AMIs in `preflight_images`."""
        return [f"{self.group}_type{index + 1}" for index in range(self.types)] if self.types > 1 else [self.group]


ALL = (
    Tier("zookeeper", "ZooKeeper", "ZooKeeperVM", "zookeeper", "lambdafs-zookeeper-{index}", "never_below_quorum"),
    Tier("ndb_mgmd", "NDB manager", "NDB_MGM_VM", "ndb", "ndb-manager-node-{index}", "confirmed"),
    Tier("ndb_datanode", "NDB data nodes", "NDB_DataNodeVM", "ndb", "ndb-datanode-type{type}-{index}", "never", 2),
    Tier("ndb_sql", "NDB SQL nodes", "NDB_SQL_VM", "ndb", "ndb-sql-node-{index}"),
    Tier("driver_lambdafs", "λFS driver", "PrimaryLambdaFSClientVM", "driver", "lambda-fs-client-driver-{index}"),
    Tier("driver_hopsfs", "HopsFS driver", "PrimaryHopsFSClientVM", "driver", "hops-fs-client-driver-{index}"),
    Tier("client_lambdafs", "λFS clients", "LambdaFSClientVM", "driver", prefix="client"),
    Tier("client_hopsfs", "HopsFS clients", "HopsFSClientVM", "driver", prefix="hopsfs_client"),
    Tier("namenode_hopsfs", "HopsFS NameNodes", "HopsFSNameNodeVM", "driver", prefix="hopsfs_namenode"),
)
FIXED = tuple(tier for tier in ALL if tier.vm_name)
"""The tiers whose instances the role aws_compute creates."""
SCALED = tuple(tier for tier in ALL if not tier.vm_name)
"""The tiers that are Auto Scaling groups."""
NDB_GROUPS = tuple(tier.group for tier in ALL if tier.tag == "ndb")
COMPONENTS = {tier.group: tier.component for tier in ALL}
TITLES = {tier.component: tier.title for tier in ALL}
OTHER_TITLE = "other VMs"


def title_of(tags: Mapping[str, str]) -> str:
    """Return the title of the tier of a resource with these tags."""
    return TITLES.get(tags.get("Component", ""), OTHER_TITLE)


def components(tag: str, scaled: bool = True) -> list[str]:
    """Return the components of the tiers that a playbook tag selects, with or without the Auto Scaling groups."""
    found = [tier.component for tier in (ALL if scaled else FIXED) if tier.tag == tag]
    if not found:
        raise ValueError(f"no tier has the tag {tag!r}, expected one of {', '.join(sorted({one.tag for one in ALL}))}")
    return found
