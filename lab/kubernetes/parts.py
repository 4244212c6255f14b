"""The parts that a reconciler runs."""

from __future__ import annotations

import threading
from collections.abc import Callable, Mapping

from lab.aws.moto_fixes.eks_store import Cluster
from lab.kubernetes.access import Access
from lab.kubernetes.addons import Addons
from lab.kubernetes.api import Api
from lab.kubernetes.control_plane import ControlPlane
from lab.kubernetes.kubelets import Kubelets
from lab.kubernetes.load_balancers import LoadBalancers
from lab.kubernetes.node_groups import NodeGroups
from lab.kubernetes.node_ports import EksNodePorts
from lab.kubernetes.pod_addresses import VpcAddresses
from lab.kubernetes.pods import Pods
from lab.kubernetes.reconciler import Part
from lab.kubernetes.volumes import Volumes
from lab.node.containers import Containers
from lab.node.dns import Dns
from lab.settings import LabSettings


def parts_of(
    settings: LabSettings,
    cluster: Cluster,
    plane: ControlPlane,
    api: Api,
    lock: threading.RLock,
    publish: Callable[[str, Mapping[str, str]], None],
) -> list[Part]:
    """The parts of one cluster's reconciler, in the order in which they run."""
    is_real = settings.has_real_nodes
    return [
        plane,
        NodeGroups(cluster, api, lock, Containers(settings, plane) if is_real else Kubelets(plane, api)),
        Access(cluster, api),
        Addons(cluster, api, lock),
        Volumes(cluster, api, plane.directory / "volumes", lock, is_real),
        Dns(plane, api) if is_real else Pods(settings.name, plane, api, VpcAddresses(lock), enforces_policies=False),
        LoadBalancers(cluster, plane, api, lock, publish),
        *([] if is_real else [EksNodePorts(plane, api, [])]),
    ]
