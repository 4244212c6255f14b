"""The configuration files of a node."""

from __future__ import annotations

import json

from lab.kubernetes.control_plane import ControlPlane
from lab.node import dns, software


def files(plane: ControlPlane, pods: str, mirror: str) -> dict[str, str]:
    """Names and contents.

    Args:
        pods: the CIDR block of the node's pods.
        mirror: URL of the registry mirror.
    """
    network = {"type": "ptp", "ipam": {"type": "host-local", "subnet": pods, "routes": [{"dst": "0.0.0.0/0"}]}}
    kubelet = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "authentication": {"x509": {"clientCAFile": str(plane.files.ca)}},
        "clusterDNS": [dns.resolver(plane)],
        "clusterDomain": "cluster.local",
        "registerNode": False,
        "serializeImagePulls": False,
        # Swap, disk and the order of OOM kills are the host's
        "failSwapOn": False,
        "evictionHard": {"memory.available": "100Mi"},
        "imageGCHighThresholdPercent": 100,
        "localStorageCapacityIsolation": False,
        "oomScoreAdj": 0,
    }
    containerd = f"""\
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{software.IDLE_IMAGE}"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {{bin_dir = "/usr/lib/cni", conf_dir = "/node/cni"}}
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
base_runtime_spec = "/run/base-spec.json"
[plugins."io.containerd.grpc.v1.cri".registry.mirrors."*"]
endpoint = ["{mirror}"]
"""
    return {
        "cni/pods.conflist": json.dumps({"cniVersion": "1.0.0", "name": "pods", "plugins": [network]}),
        "containerd.toml": containerd,
        "kubelet.json": json.dumps(kubelet),
    }
