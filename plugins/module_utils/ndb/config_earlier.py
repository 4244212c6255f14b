# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the configuration of an existing cluster: from a management server, its file, or the saved copy."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..vms.state import read_text
from . import config_file
from .config_file import ConfiguredNode
from .management import Address, Management, ManagementError, Node
from .nodes import MGMD, of_kind


class Refused(Exception):
    """The requested configuration is invalid or not allowed; the message says why."""


@dataclass(frozen=True)
class Live:
    """The configuration and nodes that a management server reports; empty if none is running.

    `own` is whether it is this VM's management server.
    """

    configuration: Mapping[int, ConfiguredNode] = field(default_factory=dict)
    nodes: tuple[Node, ...] = ()
    own: bool = True

    @property
    def grouped(self) -> set[int]:
        """Ids of the data nodes with a node group."""
        return {node.id for node in self.nodes if node.node_group is not None}

    @property
    def in_contact(self) -> set[int]:
        """IDs of the connected data nodes."""
        return {node.id for node in self.nodes if node.kind == "datanode" and node.connected}

    def versions(self, clients: set[int]) -> set[str]:
        """NDB's versions on management servers and data nodes, and on the clients with these ids."""
        found = {node.version for node in self.nodes if node.kind != "api" or node.id in clients}
        return found - {""}


def query(address: Address, timeout: float, own: bool = True) -> Live:
    """Query the management server; the result is empty if it is not running.

    Raises:
        Refused: it does not respond like a management server.
    """
    try:
        with Management(address, timeout) as server:
            return Live(config_file.parse(server.show_config()), server.status(), own)
    except ConnectionRefusedError:
        return Live()
    except (OSError, ManagementError) as error:
        raise Refused(f"could not get the configuration of management server {address}: {error}") from error


def query_any(values: Mapping[str, Any]) -> Live:
    """Query this VM's management server, or another one if this one is not running.

    Raises:
        Refused: this VM's server does not respond like a management server.
    """
    live = query(Address(values["host"], values["port"]), values["answer_timeout"])
    for node in of_kind(values["nodes"], MGMD):
        if not live.configuration and node["host"] != values["host"]:
            try:
                live = query(Address(node["host"], values["port"]), values["answer_timeout"], own=False)
            except Refused:  # the other server's VM may be down
                continue
    return live


def ran_before(config_dir: Path) -> bool:
    """Whether a management server has cached its configuration in this directory."""
    return any(config_dir.glob("ndb_*_config.bin.*"))


def earlier_text(values: Mapping[str, Any], live: Live) -> str:
    """The file of the existing cluster's configuration; empty before a first start.

    Raises:
        Refused: data nodes have data, and their previous configuration cannot be found.
    """
    present = read_text(Path(values["path"])) or ""
    if live.configuration:
        return present if live.own else ""
    if ran_before(Path(values["config_dir"])):
        return present
    if not values["data_node_ids"]:
        return ""
    text = present or str(values["kept"])
    if not text and not values["confirm_new"]:
        ids = ", ".join(str(node_id) for node_id in sorted(values["data_node_ids"]))
        raise Refused(
            f"no configuration found on the management servers, but data nodes {ids} have the cluster's data, "
            "expected the copy that each run saves: copy ndb_config.ini into lambdafs_state_dir from the control "
            "node of the last run, or set ndb_mgmd_confirm_new_configuration=CLUSTER_NAME to generate a new one from "
            "the settings"
        )
    return text
