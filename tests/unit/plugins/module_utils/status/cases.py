"""Deployments to report on: the AWS listing and the responses of the services."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import KIND_NAMES
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.report import status_report

EMPTY: dict[str, list[dict[str, Any]]] = {kind: [] for kind in KIND_NAMES}


def vm(component: str, index: int, state: str = "running", **more: Any) -> dict[str, Any]:
    return {
        "id": f"i-{component}-{index}",
        "name": f"vm-{index}",
        "state": state,
        "tags": {"Component": component, "Index": str(index)},
        "instance_type": "t3.micro",
        "image_id": "ami-1",
        "private_ip_address": f"10.0.0.{index}",
        **more,
    }


def answer(name: str, **more: Any) -> dict[str, Any]:
    silent = {"problem": "", "servers": [], "leader": "", "quorum": False, "wanted": 0, "missing": [], "roots": 20}
    return {"name": name, **silent, **more}


def server(name: str, state: str) -> dict[str, Any]:
    return {
        "name": name,
        "state": state,
        "detail": "",
        "version": "3.8.0",
        "zxid": "0x10",
        "connections": 1,
        "znodes": 105,
    }


def ensemble(missing: list[str], *states: str) -> list[dict[str, Any]]:
    servers = [server(f"vm-{index}", state) for index, state in enumerate(states)]
    return [
        answer("vm-0", servers=servers, leader="vm-1", quorum=True),
        answer("vm-1", servers=servers, leader="vm-1", quorum=True, wanted=100, missing=missing),
        answer("vm-2", problem="no SSH: timed out"),
    ]


def report(
    resources: dict[str, Any],
    answers: list[dict[str, Any]],
    ndb: list[dict[str, Any]] | None = None,
    openwhisk: dict[str, Any] | None = None,
) -> dict[str, Any]:
    return status_report(EMPTY | resources, "lambdafs", "us-east-1", answers, ndb or [], openwhisk)


def openwhisk(**changes: Any) -> dict[str, Any]:
    release = {"name": "owdev", "namespace": "openwhisk", "revision": "2", "status": "deployed", "chart": "openwhisk-1"}
    deployment = {"version": "0.0.1", "kind": "generic-namenode:10", "memory": 20000, "concurrency": 4}
    deployments = [{"name": f"namenode{number}", **deployment} for number in range(2)]
    return {"release": release, "api_host": "h", "wanted": 2, "deployments": deployments, "problem": ""} | changes


NDB_VMS = [
    vm("NDB_MGM_VM", 0, name="mgm-0"),
    vm("NDB_DataNodeVM", 0, name="data-0"),
    vm("NDB_DataNodeVM", 1, name="data-1"),
]
NDB_NODES = [
    {"id": 1, "kind": "mgmd", "connected": True, "state": "connected", "node_group": None, "version": "9.7.4"},
    {"id": 3, "kind": "datanode", "connected": True, "state": "started", "node_group": 0, "version": "9.7.4"},
    {"id": 4, "kind": "datanode", "connected": True, "state": "started", "node_group": 0, "version": "9.7.4"},
    {"id": 145, "kind": "api", "connected": True, "state": "connected", "node_group": None, "version": "9.7.4"},
    {"id": 146, "kind": "api", "connected": False, "state": "no_contact", "node_group": None, "version": ""},
]
SCHEMA = {"database": "vanilla_hopsfs", "version": "3.2.0.4", "tables": 105, "deployments": 20, "problems": []}


def scaling_group(size: int, *versions: str, **more: Any) -> dict[str, Any]:
    template = {"launch_template_id": "lt-1", "launch_template_name": "lambda_fs_clients"}
    return {
        "auto_scaling_group_name": "lambda_fs_clients_ags",
        "state": "",
        "min_size": 0,
        "desired_capacity": size,
        "max_size": 8,
        "launch_template": {**template, "version": "2"},
        "instances": [
            {
                "instance_id": f"i-{number}",
                "lifecycle_state": "InService",
                "health_status": "Healthy",
                "launch_template": {**template, "version": version},
            }
            for number, version in enumerate(versions)
        ],
    } | more


def running(**changes: Any) -> dict[str, Any]:
    """The report on a healthy deployment."""
    vms = [vm("ZooKeeperVM", index, placement={"availability_zone": f"zone-{index % 2}"}) for index in range(3)]
    servers = ensemble([], "follower", "leader", "follower")[:2]
    database = {"name": "mgm-0", "problem": "", "nodes": NDB_NODES, "schema": SCHEMA}
    return report({"instances": [*vms, *NDB_VMS]}, servers, [database], openwhisk()) | changes
