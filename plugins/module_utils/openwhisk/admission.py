# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks what the user's own Kubernetes cluster would reject during the installation, and what it would expose."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from http import HTTPStatus
from ipaddress import ip_address

from ..common.addresses import is_public
from ..common.advice import abridged, kubectl
from ..common.kubernetes import KubernetesError, Object, Release, name_of
from ..own_hosts.network import parse_subnet
from .api_host import node_addresses
from .cluster_facts import dns_service

_CHART_NODE_PORT = 31001
_SHOWN_ADDRESSES = 4
_ENFORCE = "pod-security.kubernetes.io/enforce"


def admission_problems(
    release: Release, values: Object, keeper: Object | None, has_node_volumes: bool
) -> Iterator[str]:
    """Yield a message for each conflict with the cluster's node ports, Pod Security or DNS.

    Args:
        values: the release's Helm values.
        keeper: the log keeper's DaemonSet, if the release has it.
        has_node_volumes: whether the release's volumes are in a directory of a node.
    """
    if values["whisk"]["ingress"]["type"] == "NodePort":
        yield from _port_problems(release, int(values.get("nginx", {}).get("httpsNodePort", _CHART_NODE_PORT)))
    yield from _pod_security_problems(release, keeper, has_node_volumes)
    if "dns" not in values.get("k8s", {}) and not dns_service(release):
        yield (
            "The namespace kube-system has no DNS Service, expected one for OpenWhisk's nginx: install CoreDNS, or set "
            "eks_openwhisk_values to {k8s: {dns: ADDRESS}} with the address of the cluster's name server"
        )


def _port_problems(release: Release, port: int) -> Iterator[str]:
    """Check that no other Service has the API's node port."""
    try:
        services = release.select("/api/v1/services", "")
    except KubernetesError as error:
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        services = release.select("services", "")
    for service in services:
        spec, place = service["spec"], f"{service['metadata']['namespace']}/{name_of(service)}"
        taken = (spec.get("healthCheckNodePort"), *(one.get("nodePort") for one in spec.get("ports", [])))
        if port in taken and place != f"{release.namespace}/{release.name}-nginx":
            yield (
                f"The Service {place} has the node port {port}, expected it to be free for OpenWhisk: set "
                "eks_openwhisk_values to {nginx: {httpsNodePort: PORT}} with a free port"
            )


def _pod_security_problems(release: Release, keeper: Object | None, has_node_volumes: bool) -> Iterator[str]:
    """Check that Pod Security admits pods like the chart's, and the pods with a hostPath volume that the role adds."""
    namespace, is_representative = _trial_namespace(release)
    if not is_representative:
        return
    label = kubectl(release.kubeconfig, f"label --overwrite namespace {release.namespace} {_ENFORCE}=privileged")
    advice = f"run {label}" if namespace == release.namespace else f"create the namespace and run {label}"
    found = f"Pod Security in the namespace {release.namespace} forbids"
    trial = {"containers": [{"name": "trial", "image": "trial"}]}
    if "PodSecurity" in _refusal(release, namespace, trial):
        yield f"{found} OpenWhisk's pods, expected it to admit containers that run as root: {advice}"
        return
    host_path = {"volumes": [{"name": "trial", "hostPath": {"path": "/var/lib"}}]}
    if has_node_volumes and "PodSecurity" in _refusal(release, namespace, trial | host_path):
        yield (
            f"{found} the pod that prepares OpenWhisk's volumes on a node, expected it to admit its hostPath volume: "
            f"set eks_openwhisk_storage_class to a StorageClass, or {advice}"
        )
    if keeper and "PodSecurity" in _refusal(release, namespace, keeper["spec"]["template"]["spec"]):
        yield (
            f"{found} the pods that keep the NameNodes' logs, expected it to admit their hostPath volume: set "
            f"eks_openwhisk_kept_logs_mb to 0, or {advice}"
        )


def exposure(nodes: Sequence[Object]) -> Iterator[str]:
    """Yield a warning if the API's node port is open on public addresses."""
    public = {
        f"{name_of(node)} ({entry['address']})"
        for node in nodes
        for entry in node.get("status", {}).get("addresses", [])
        if is_public(entry["address"])
    }
    if public:
        yield (
            f"Kubernetes nodes have public addresses: {', '.join(sorted(public))}. The node port of "
            "OpenWhisk's API is open there, and only its keys protect it (eks_openwhisk_ingress_type): restrict it as "
            "docs/security.md describes"
        )


def network_findings(release: Release, nodes: Sequence[Object], subnet: str) -> tuple[list[str], list[str]]:
    """Return the problems and warnings if the API would be outside `subnet`. An installed API gets only a warning."""
    network = parse_subnet(subnet)
    addresses = node_addresses(nodes, network)
    if network is None or not addresses or ip_address(addresses[0]) in network:
        return [], []
    message = (
        f"The ready Kubernetes nodes report the addresses {abridged(addresses, _SHOWN_ADDRESSES)}, expected one in "
        f"lambdafs_subnet {network} for OpenWhisk's API: start k3s on every node with --node-ip and --flannel-iface "
        "for that network, or another kubelet with --node-ip. If the nodes are not on that network, replace "
        "lambdafs_subnet with a private_ip_address for each host"
    )
    return ([], [message]) if release.get(f"services/{release.name}-nginx") else ([message], [])


def _trial_namespace(release: Release) -> tuple[str, bool]:
    """Return the namespace for dry runs of pods, and whether its Pod Security level applies to the release.

    Before the release's namespace exists, `default` stands in for it, unless `default` has a level of its own.
    """
    if release.get(f"/api/v1/namespaces/{release.namespace}"):
        return release.namespace, True
    default = release.get("/api/v1/namespaces/default") or {"metadata": {}}
    return "default", _ENFORCE not in default["metadata"].get("labels", {})


def _refusal(release: Release, namespace: str, spec: Object) -> str:
    """Return why the API server rejects a pod in a dry run, or an empty string."""
    item = {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "lambdafs-trial-"}, "spec": spec}
    try:
        release.create(f"/api/v1/namespaces/{namespace}/pods", item, dry_run=True)
    except KubernetesError as error:
        if not error.explanation:
            raise
        return error.explanation
    return ""
