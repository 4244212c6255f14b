"""The lab's AWS API without VMs: instances, gateways and clusters change their state by themselves.

Prints its endpoint and serves until its standard input ends. The operator with the key LIMITED_KEY has the
permissions of the shipped policy, without the actions that the command line names.
"""

from __future__ import annotations

import base64
import os
import select
import socket
import sys
import tempfile
import threading
from functools import cache
from pathlib import Path
from typing import Any

from moto.core.utils import utcnow
from moto.ec2.models import ec2_backends
from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import WSGIRequestHandler, make_server

from lab.aws import moto_fixes, policy
from lab.aws.lagging_api import lagging
from lab.aws.moto_fixes import auto_scaling, eks_store, instances, nat_gateways, node_instances, vpc_endpoints
from lab.aws.moto_fixes.eks_roles import listed
from lab.aws.permissions import PolicyEnforcer
from tests.openwhisk.certificate import self_signed

TICK_SECONDS = 0.2
BOOT_TAG = "BootSeconds"
"""An instance with this tag stays pending for that long."""


class QuietHandler(WSGIRequestHandler):
    """A request handler that does not log."""

    def log_request(self, *_: Any) -> None:
        pass


@cache
def closed_port() -> socket.socket:
    """A port of this process that refuses connections."""
    reserved = socket.socket()
    reserved.bind(("127.0.0.1", 0))
    return reserved


def silent_api() -> dict[str, Any]:
    """The fields of an active cluster whose Kubernetes API does not respond."""
    with tempfile.TemporaryDirectory() as directory:
        certificate, _key = self_signed(Path(directory))
        authority = {"data": base64.b64encode(certificate.read_bytes()).decode()}
    return {"endpoint": f"https://127.0.0.1:{closed_port().getsockname()[1]}", "certificateAuthority": authority}


def settle() -> None:
    """Finish all pending state transitions."""
    for instance in list(instances.all_instances()):
        if instance.state == "pending":
            seconds = sum(int(tag["value"]) for tag in instance.get_tags() if tag["key"] == BOOT_TAG)
            if (utcnow() - instance.launch_time).total_seconds() >= seconds:
                instances.finish_start(instance, [])
        elif instance.state == "stopping":
            instances.finish_stop(instance)
        elif instance.state == "shutting-down":
            instances.finish_termination(instance)
    for cluster in eks_store.clusters():
        if cluster.status == "CREATING":
            cluster.shown.update(silent_api())
            cluster.status = "ACTIVE"
        elif cluster.status == "UPDATING":
            cluster.status = "ACTIVE"
            eks_store.finish_updates(cluster)
        elif cluster.status == "DELETING":
            delete_cluster(cluster)
        for group in list(cluster.node_groups.values()):
            settle_group(cluster, group)
        for addon in cluster.addons.values():
            if addon.shown["status"] in ("CREATING", "UPDATING"):
                addon.shown["status"] = "ACTIVE"
                eks_store.finish_updates(addon)
    node_instances.settle()
    auto_scaling.settle()
    nat_gateways.settle(utcnow())
    vpc_endpoints.settle(utcnow())


def settle_group(cluster: eks_store.Cluster, group: eks_store.NodeGroup) -> None:
    """Launch the nodes of a new node group, and terminate those of a deleted one."""
    if group.shown["status"] == "CREATING":
        desired = group.shown["scalingConfig"]["desiredSize"]
        node_instances.launch(cluster, group, desired - len(node_instances.of_group(cluster, group)))
        if len(node_instances.of_group(cluster, group)) == desired:
            group.shown["status"] = "ACTIVE"
    elif group.shown["status"] == "UPDATING":
        # Scaling in ends once the test has terminated the surplus nodes
        if len(node_instances.of_group(cluster, group)) == group.shown["scalingConfig"]["desiredSize"]:
            group.shown["status"] = "ACTIVE"
            eks_store.finish_updates(group)
    elif group.shown["status"] == "DELETING":
        for instance in node_instances.of_group(cluster, group):
            node_instances.end(instance)
        del cluster.node_groups[group.name]


def delete_cluster(cluster: eks_store.Cluster) -> None:
    """Delete a cluster and the resources that EKS created for it."""
    ec2 = ec2_backends[cluster.account][cluster.region]
    for interface in cluster.interface_ids:
        ec2.delete_network_interface(interface)
    eks_store.forget(cluster)


def main() -> None:
    """Serve."""
    moto_fixes.apply()
    denied = set(sys.argv[1:])
    operator_policy = policy.shipped()
    for statement in operator_policy["Statement"]:
        statement["Action"] = [action for action in listed(statement["Action"]) if action not in denied]
    application = PolicyEnforcer(lagging(DomainDispatcherApplication(create_backend_app)), operator_policy)
    lock = threading.Lock()  # moto is not thread-safe

    def serialized(environ: Any, start_response: Any) -> list[bytes]:
        with lock:
            return list(application(environ, start_response))

    server = make_server("127.0.0.1", 0, serialized, threaded=True, request_handler=QuietHandler)
    os.environ["MOTO_PORT"] = str(server.server_port)  # state machines call the API
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(f"http://127.0.0.1:{server.server_port}", flush=True)
    # In the main thread, so that an error stops the server: playbooks would wait an hour for a stalled cloud
    while not select.select([sys.stdin], [], [], TICK_SECONDS)[0]:
        with lock:
            settle()
    server.shutdown()


if __name__ == "__main__":
    main()
