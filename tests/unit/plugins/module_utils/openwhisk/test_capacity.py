"""Whether NameNodes fit on the invoker nodes."""

from __future__ import annotations

import re
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import (
    LEAST,
    Nodes,
    Room,
    pool_memory_mb,
    problem,
    room_for_actions,
    stem_cells,
)

from tests.unit.roles.role_templates import Roles

KIND = "generic-namenode:10"


def instance(vcpus: int, gib: int, interfaces: int, addresses: int) -> dict[str, Any]:
    """What EC2 says of an instance type."""
    network = {"MaximumNetworkInterfaces": interfaces, "Ipv4AddressesPerInterface": addresses}
    return {
        "VCpuInfo": {"DefaultVCpus": vcpus},
        "MemoryInfo": {"SizeInMiB": gib * 1024},
        "NetworkInfo": network,
    }


R5_4XLARGE = room_for_actions(instance(16, 128, 8, 30), 2048)


def test_a_node_keeps_what_eks_says_for_itself() -> None:
    # 16 vCPUs: 60 + 10 + 5 + 5 + 12 * 2.5 thousandths; 234 pods: 255 + 11 * 234 MiB
    assert Room(16000 - 110 - 340, int(128 * 1024 * 0.925) - 2829 - 100 - 512 - 2048) == R5_4XLARGE


@pytest.mark.parametrize(
    ("size", "instance_type", "room"),
    [("paper", "r5.4xlarge", R5_4XLARGE), ("trial", "r5.2xlarge", room_for_actions(instance(8, 64, 4, 15), 2048))],
)
def test_the_defaults_fit_each_other(size: str, instance_type: str, room: Room) -> None:
    settings = Roles("settings", "eks_openwhisk", lambdafs_size=size, groups={})
    assert settings.value("lambdafs_eks_invoker_instance_type") == instance_type
    pod = Room(settings.value("eks_openwhisk_namenode_millicpus"), settings.value("eks_openwhisk_namenode_memory_mb"))
    nodes = Nodes(instance_type, settings.value("lambdafs_eks_invoker_count"), room)
    cells, wrong = stem_cells(settings.value("eks_openwhisk_runtimes"), KIND, pod.memory_mib)
    invokers = settings.value("eks_openwhisk_invoker_replicas")
    assert (problem(nodes, pod, settings.value("lambdafs_namenode_deployments"), cells * invokers), wrong) == ("", "")
    assert pool_memory_mb(nodes, pod, invokers) * invokers <= nodes.count * nodes.room.memory_mib
    assert pod.holds(LEAST)
    # No node takes two invokers
    assert 1 <= invokers <= nodes.count


@pytest.mark.parametrize("pod", [Room(6250, 20000), Room(3000, 60000), Room(7000, 50000)])
@pytest.mark.parametrize(("count", "deployments", "waiting"), [(8, 20, 6), (3, 20, 0), (1, 7, 3)])
def test_each_advice_would_do(pod: Room, count: int, deployments: int, waiting: int) -> None:
    message = problem(Nodes("t", count, R5_4XLARGE), pod, deployments, waiting)
    assert message
    nodes = re.search(r"lambdafs_eks_invoker_count to (\d+)", message)
    assert nodes
    assert not problem(Nodes("t", int(nodes[1]), R5_4XLARGE), pod, deployments, waiting)
    assert problem(Nodes("t", int(nodes[1]) - 1, R5_4XLARGE), pod, deployments, waiting)
    memory = re.search(r"memory_mb to (\d+)", message)
    millicpus = re.search(r"millicpus to (\d+)", message)
    assert memory or millicpus
    less = Room(int(millicpus[1]) if millicpus else pod.millicpus, int(memory[1]) if memory else pod.memory_mib)
    assert not problem(Nodes("t", count, R5_4XLARGE), less, deployments, waiting)


def test_no_namenode_is_advised_to_have_less_memory_than_its_heap() -> None:
    message = problem(Nodes("t", 1, R5_4XLARGE), Room(3000, 20000), 20)
    assert message.endswith("set lambdafs_eks_invoker_count to 4")


def test_a_node_that_is_too_small_is_told_as_such() -> None:
    small = Nodes("t3.small", 4, room_for_actions(instance(2, 2, 3, 4), 2048))
    assert problem(small, Room(3000, 20000), 1).endswith("choose a larger lambdafs_eks_invoker_instance_type")


@pytest.mark.parametrize(("memory", "fits"), [("20000 MB", True), ("20000m", True), ("40000 MB", False), ("", False)])
def test_stem_cells_serve_namenodes_of_their_own_memory_alone(memory: str, fits: bool) -> None:
    cell = {"initialCount": 2, "memory": memory, "reactive": {"minCount": 1, "maxCount": 3}}
    cells, wrong = stem_cells({"namenode": [{"kind": KIND, "stemCells": [cell]}]}, KIND, 20000)
    assert cells == (3 if fits else 0)
    assert bool(wrong) is not fits


@pytest.mark.parametrize(
    ("room", "count", "invokers", "pool"),
    [
        (room_for_actions(instance(8, 64, 4, 15), 2048), 1, 1, 50512),
        (Room(5000, 60000), 3, 3, 50512),
        (Room(5000, 50100), 1, 1, 50100),
        (Room(5000, 60000), 8, 3, 133333),
    ],
)
def test_a_pool_full_of_namenodes_has_headroom_if_the_nodes_do(
    room: Room, count: int, invokers: int, pool: int
) -> None:
    assert pool_memory_mb(Nodes("t", count, room), Room(1000, 10000), invokers) == pool
