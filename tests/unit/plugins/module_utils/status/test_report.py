from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import status_page
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.report import ends_soon, status_report

from tests.unit.plugins.module_utils.status.cases import (
    EMPTY,
    NDB_NODES,
    NDB_VMS,
    SCHEMA,
    answer,
    ensemble,
    openwhisk,
    report,
    scaling_group,
    server,
    vm,
)


def page(resources: dict[str, Any], answers: list[dict[str, Any]]) -> str:
    return status_page(report(resources, answers))


def test_nothing_deployed_is_reported_in_one_line() -> None:
    assert page({}, []) == "Cluster lambdafs in us-east-1: nothing is deployed"


def test_the_page_of_a_running_ensemble() -> None:
    instances = [vm("ZooKeeperVM", index) for index in (2, 0, 1)]
    text = page({"instances": instances}, ensemble([], "follower", "leader", "follower"))
    assert text == "\n".join(
        [
            "Cluster lambdafs in us-east-1",
            "",
            "Network: none",
            "",
            "VMs: ZooKeeper 3 running",
            "  VM    state    private   public  type      AMI    id",
            "  vm-0  running  10.0.0.0  -       t3.micro  ami-1  i-ZooKeeperVM-0",
            "  vm-1  running  10.0.0.1  -       t3.micro  ami-1  i-ZooKeeperVM-1",
            "  vm-2  running  10.0.0.2  -       t3.micro  ami-1  i-ZooKeeperVM-2",
            "",
            "ZooKeeper: 3 servers, quorum, leader vm-1",
            "  server  address   mode      version  zxid  connections  note",
            "  vm-0    10.0.0.0  follower  3.8.0    0x10  1            -",
            "  vm-1    10.0.0.1  leader    3.8.0    0x10  1            -",
            "  vm-2    10.0.0.2  follower  3.8.0    0x10  1            no SSH: timed out",
            "  100 znodes below 20 roots",
            "",
            "NDB: none",
        ]
    )


def test_missing_znodes_are_named_up_to_five() -> None:
    missing = ["/namenode3", *[f"/namenode3/{name}" for name in ("permanent", "guest", "ACK", "INV")], "/namenode4/INV"]
    lines = page({"instances": [vm("ZooKeeperVM", 1)]}, ensemble(missing, "leader", "leader")).splitlines()
    assert lines[-3] == (
        "  94 znodes below 19 roots, expected 100; missing: /namenode3, /namenode3/permanent, /namenode3/guest,"
        " /namenode3/ACK, /namenode3/INV and 1 more"
    )


def openwhisk_lines(answer: dict[str, Any]) -> list[str]:
    resources = {"instances": [vm("ZooKeeperVM", 0)]}
    return status_page(report(resources, [], openwhisk=answer)).partition("\n\nOpenWhisk")[2].splitlines()


def test_the_page_reports_release_api_and_deployments() -> None:
    assert openwhisk_lines(openwhisk()) == [
        ": 2 NameNode deployments registered: 2 with 20000 MB and concurrency 4",
        "  release  owdev in openwhisk, revision 2 deployed",
        "  chart    openwhisk-1",
        "  API      h",
    ]


def test_a_number_of_deployments_that_differs_is_reported_with_the_reason() -> None:
    lines = openwhisk_lines(openwhisk(deployments=[], problem="Read the deployments:\n no route"))
    assert lines[0] == ": 0 NameNode deployments registered, expected 2"
    assert lines[-1] == "  note     Read the deployments: no route"


def test_an_unreachable_openwhisk_shows_the_cause_and_an_absent_one_nothing() -> None:
    assert openwhisk_lines(openwhisk(release={}, problem="no access")) == [": no access"]
    assert openwhisk_lines(openwhisk(release={})) == []


def test_a_stopped_vm_is_down_and_an_unqueried_one_unreachable() -> None:
    instances = [vm("ZooKeeperVM", 0, "stopped"), vm("ZooKeeperVM", 1)]
    found = report({"instances": instances}, [answer("vm-1", problem="no SSH:\n  timed out")])["zookeeper"]
    assert [(item["mode"], item["note"]) for item in found["servers"]] == [
        ("down", "the VM is stopped"),
        ("unreachable", "no SSH: timed out"),
    ]
    assert (found["asked"], found["znodes"]["known"]) == (False, False)


def test_without_a_response_the_page_reports_that_no_server_was_reachable() -> None:
    text = page({"instances": [vm("ZooKeeperVM", 0)]}, [])
    assert "ZooKeeper: 1 server, none could be queried" in text
    assert "znodes unknown" in text


def test_servers_without_a_leader_are_no_quorum() -> None:
    answers = [answer("vm-0", servers=[server("vm-0", "electing")])]
    assert "ZooKeeper: 1 server, no quorum" in page({"instances": [vm("ZooKeeperVM", 0)]}, answers)


def ndb_page(ndb: list[dict[str, Any]], vms: list[dict[str, Any]] | None = None) -> list[str]:
    found = report({"instances": NDB_VMS if vms is None else vms}, [], ndb)
    lines = status_page(found).splitlines()
    return lines[next(number for number, line in enumerate(lines) if line.startswith("NDB")) :]


def test_the_page_of_a_running_database() -> None:
    memory = {"data_memory_bytes": 80 << 20, "data_memory_usable_bytes": 76 << 20, "data_memory_used_bytes": 12 << 20}
    nodes = [node | memory if node["id"] == 3 else node for node in NDB_NODES]
    assert ndb_page([{"name": "mgm-0", "problem": "", "nodes": nodes, "schema": SCHEMA}]) == [
        "NDB: 1 management server, 2 data nodes in 1 group, 1 SQL node; all healthy",
        "  node    kind               id   address   state      group  memory        version  note",
        "  mgm-0   management server  1    10.0.0.0  connected  -      -             9.7.4    -",
        "  data-0  data node          3    10.0.0.0  started    0      12 of 80 MiB  9.7.4    -",
        "  data-1  data node          4    10.0.0.1  started    0      -             9.7.4    -",
        "  mgm-0   SQL node           145  10.0.0.0  connected  -      -             9.7.4    -",
        "  schema of vanilla_hopsfs: version 3.2.0.4, 105 tables, 20 deployments",
    ]


def test_unhealthy_nodes_are_counted() -> None:
    nodes = [node | {"state": "starting"} if node["id"] == 4 else node for node in NDB_NODES]
    schema = SCHEMA | {"problems": ["hdfs_inodes is missing"]}
    lines = ndb_page([{"name": "mgm-0", "problem": "", "nodes": nodes, "schema": schema}])
    assert lines[0].endswith("; 1 node unhealthy")
    assert lines[-1].endswith("20 deployments; hdfs_inodes is missing")


def test_an_unreachable_database() -> None:
    vms = [*NDB_VMS[:2], NDB_VMS[2] | {"state": "stopped"}, vm("NDB_SQL_VM", 2, name="sql-2")]
    lines = ndb_page([{"name": "mgm-0", "problem": "no SSH", "nodes": [], "schema": {}}], vms)
    assert lines[0].endswith("1 management server, 2 data nodes, 1 SQL node; none could be queried")
    assert [line.split("  ")[-1] for line in lines[2:6]] == ["no SSH", "-", "the VM is stopped", "-"]
    assert "147" in lines[5]
    assert lines[-1] == "  schema unknown: no SQL node reported it"


def test_tiers_are_sorted_by_table_order_and_index() -> None:
    instances = [vm("Other", 0), vm("NDB_MGM_VM", 0), vm("ZooKeeperVM", 10), vm("ZooKeeperVM", 9)]
    tiers = report({"instances": instances}, [])["tiers"]
    assert [(tier["name"], [item["name"] for item in tier["vms"]]) for tier in tiers] == [
        ("ZooKeeper", ["vm-9", "vm-10"]),
        ("NDB manager", ["vm-0"]),
        ("other VMs", ["vm-0"]),
    ]


def test_an_external_vpc_is_shown_as_existing() -> None:
    subnet = {
        "id": "subnet-1",
        "name": "",
        "state": "available",
        "vpc_id": "vpc-9",
        "cidr_block": "10.0.0.0/20",
        "availability_zone": "us-east-1a",
    }
    text = page({"subnets": [subnet]}, [])
    assert "  VPC     vpc-9     -  existing, not owned by the cluster" in text
    assert "  subnet  subnet-1  -  10.0.0.0/20 us-east-1a private" in text


def test_a_pending_nat_gateway_has_no_address() -> None:
    gateway = {"id": "nat-1", "name": "", "state": "pending", "nat_gateway_addresses": [{"allocation_id": "e"}]}
    assert "NAT gateway  nat-1  -  pending" in page({"nat_gateways": [gateway]}, [])


def test_an_eks_cluster_is_shown_with_its_own_node_groups_and_addons() -> None:
    sizes = {"min_size": 0, "desired_size": 3, "max_size": 6}
    group = {
        "cluster_name": "eks",
        "nodegroup_name": "core-nodes",
        "state": "DEGRADED",
        "version": "1.35",
        "scaling_config": sizes,
        "instance_types": ["r5.xlarge"],
        "health": {"issues": [{"code": "x", "message": "no\nroom"}]},
    }
    addon = {"cluster_name": "eks", "addon_name": "coredns", "state": "ACTIVE", "addon_version": "v1"}
    resources = {
        "eks_clusters": [{"name": "eks", "state": "ACTIVE", "version": "1.35", "endpoint": "https://e"}],
        "eks_nodegroups": [group, group | {"cluster_name": "other"}],
        "eks_addons": [addon],
    }
    lines = page(resources, []).splitlines()
    assert lines[-4] == "EKS: cluster eks ACTIVE, Kubernetes 1.35, https://e"
    assert lines[-3:] == [
        "  part        name        state     version  nodes       type       note",
        "  node group  core-nodes  DEGRADED  1.35     3 (0 to 6)  r5.xlarge  no room",
        "  add-on      coredns     ACTIVE    v1       -           -          -",
    ]


def test_a_scaling_group_is_one_line_with_its_sizes_and_its_old_vms() -> None:
    resources = {
        "instances": [vm("LambdaFSClientVM", 0), vm("HopsFSNameNodeVM", 0)],
        "auto_scaling_groups": [scaling_group(3, "1", "2")],
    }
    lines = page(resources, []).splitlines()
    start = lines.index("Auto Scaling groups: 2 of 3 VMs in service")
    columns = {"group", "desired", "min", "max", "running", "template", "old template", "note"}
    assert columns <= {cell.strip() for cell in lines[start + 1].split("  ")}
    assert lines[start + 2].split() == [
        *("lambda_fs_clients_ags", "3", "0", "8", "2", "lambda_fs_clients", "version", "2", "i-0", "-")
    ]
    assert "VMs: λFS clients 1 running; HopsFS NameNodes 1 running" in lines


def test_terminating_vms_and_a_group_on_the_latest_version_are_not_outdated() -> None:
    leaving = scaling_group(0, "1")
    leaving["instances"][0]["lifecycle_state"] = "Terminating"
    latest = scaling_group(1, "1", launch_template={"launch_template_id": "lt-1", "version": "$Latest"})
    found = report({"auto_scaling_groups": [leaving, latest]}, [])["scaling_groups"]
    assert [group["old"] for group in found] == [[], []]
    assert [group["running"] for group in found] == [0, 1]


NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)


def certificate(what: str, left: timedelta, now: datetime = NOW) -> dict[str, str]:
    return {"what": what, "not_after": (now + left).strftime("%Y%m%d%H%M%SZ")}


def test_expiries_within_30_days_are_reported_earliest_first() -> None:
    is_alive = [timedelta(days=30), timedelta(days=29, hours=23), timedelta(hours=1), timedelta(hours=-1)]
    found = ends_soon([certificate(f"c{number}", left) for number, left in enumerate(is_alive)], NOW)
    assert found == [
        {"what": "c3", "ends": "2026-12-01T11:00:00Z", "days": -1},
        {"what": "c2", "ends": "2026-12-01T13:00:00Z", "days": 0},
        {"what": "c1", "ends": "2026-12-31T11:00:00Z", "days": 29},
    ]


def test_the_page_names_only_certificates_that_expire_soon() -> None:
    is_alive = {"API": timedelta(days=9, hours=1), "old": timedelta(days=-9), "good": timedelta(days=99)}
    certificates = [certificate(what, left, datetime.now(UTC)) for what, left in is_alive.items()]
    resources = EMPTY | {"instances": [vm("ZooKeeperVM", 0)]}
    lines = status_page(status_report(resources, "c", "r", certificates=certificates)).partition("\nExpires soon\n")[2]
    assert [(line.split()[0], " ".join(line.split()[2:])) for line in lines.splitlines()] == [
        ("old", "expired"),
        ("API", "in 9 days"),
    ]
