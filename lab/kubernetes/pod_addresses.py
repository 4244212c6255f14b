"""Where emulated pods get their addresses."""

from __future__ import annotations

import threading
from ipaddress import IPv4Network
from typing import Any

from lab.aws.moto_fixes import instances
from lab.kubernetes import nodes
from lab.kubernetes.api import Object
from lab.kubernetes.pod_files import Missing


class VpcAddresses:
    """From the subnet of a pod's node, as with EKS's network plug-in.

    Args:
        lock: guards moto's data.
    """

    def __init__(self, lock: threading.RLock) -> None:
        self._lock = lock
        self._subnets: dict[str, Any] = {}

    def take(self, node: Object) -> str:
        """A free address for a pod on this node.

        Raises:
            Missing: the node's instance is gone.
        """
        with self._lock:
            instance = instances.find(node["metadata"]["annotations"][nodes.INSTANCE_ANNOTATION])
            if instance is None:
                raise Missing(f"node {node['metadata']['name']} is gone")
            address: str = instance.nics[0].subnet.get_available_subnet_ip(None)
            self._subnets[address] = instance.nics[0].subnet
            return address

    def release(self, address: str) -> None:
        """Give an address back, unless it is a node's own."""
        if address in self._subnets:
            with self._lock:
                self._subnets.pop(address).del_subnet_ip(address)


class BlockAddresses:
    """From one block for all nodes."""

    def __init__(self, block: IPv4Network) -> None:
        self._unused = block.hosts()

    def take(self, _node: Object) -> str:
        """An address that no pod has had."""
        return str(next(self._unused))

    def release(self, _address: str) -> None:
        """The block outlasts any test."""
