"""A lost state directory is rebuilt from the hosts. tests/e2e/test_lost_control_node.py reads real ones."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import HOSTS_FILE, Record, read_record
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_recovery.host import api_key, read_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_recovery.plan import own_recovery_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown.host import Host
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.databases import recorded_databases
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.records import in_file

from tests.unit.plugins.module_utils.own_hosts.own_plans import ADDRESSES, GROUPS, MARK, inspected, plan_of
from tests.unit.plugins.module_utils.own_teardown.test_own_teardown_host import HADOOP, Machine
from tests.unit.static_hosts import play, write_inventory

SECRETS = {"ndb_password": "hunter2", "ssh_key": "private", "ssh_public_key": "public", "api_key": "id:word"}
# Not in the order of the names, as after replacements
IDS = {
    "a": {"zookeeper": 2, "ndb_mgmd": 1, "ndb_sql": 145},
    "b": {"zookeeper": 0, "ndb_datanode": 4},
    "c": {"zookeeper": 1, "ndb_datanode": 3},
}


def host(name, read=None, **found):
    usual = {"ids": IDS.get(name, {}), "has_hadoop": name == "b", "server_addresses": [*ADDRESSES.values()], "user": ""}
    secrets = SECRETS if name == "b" else dict.fromkeys(SECRETS, "")
    return {
        "found": inspected(name, **{"owner": MARK} | found),
        "read": usual | secrets | {"database": f"of_{name}"} | (read or {}),
    }


@pytest.fixture
def recover(tmp_path):
    def recovered(confirmation="lambdafs", generates=True, groups=GROUPS, **hosts):
        settings = {"cluster": "lambdafs", "confirmation": confirmation, "first_server_id": 0}
        settings["generates"] = dict.fromkeys(SECRETS, generates)
        plan = own_recovery_plan({name: host(name) for name in "abc"} | hosts, groups, str(tmp_path), settings)
        for file in plan["files"]:
            path = Path(file["path"])
            path.write_text(file["content"], encoding="utf-8") if "content" in file else path.mkdir()
        return plan

    return recovered


def test_the_servers_keep_their_ids_and_their_network(recover, tmp_path):
    public = {"addresses": ["10.0.0.2", "128.110.0.2"], "likely_addresses": ["128.110.0.2"]}
    recover(b=host("b", **public), d=host("d", owner=""))
    plan = plan_of(recorded=read_record(tmp_path), b=inspected("b", owner=MARK, **public))
    assert (list(plan.problems()), plan.undeployed, plan.absent, plan.owner) == ([], [], [], MARK)
    assert (plan.hosts["b"].address, plan.hosts["b"].indexes) == (
        "10.0.0.2",
        {"zookeeper": 0, "ndb_datanode": 1, "driver_hopsfs": 0},
    )


def test_the_generation_and_the_login_are_those_of_the_deployment(recover, tmp_path):
    recover(**{name: host(name, {"user": "alice"}, owner="lambdafs 99 1234", user="bob") for name in "abc"})
    record = read_record(tmp_path)
    assert (record.id, record.generation, record.hosts["b"].user) == ("1234", "99", "alice")


def test_only_missing_files_are_written_and_no_secret_is_reported(recover, tmp_path):
    (tmp_path / "ndb_password").write_text("mine", encoding="ascii")
    assert [value for value in SECRETS.values() if value in str(recover()["report"])] == []
    names = ("ndb_password", "vm_ssh_key", "vm_ssh_key.pub", "openwhisk/keys.json")
    assert [(tmp_path / name).read_text(encoding="ascii") for name in names] == [
        "mine",
        "private",
        "public",
        '{"system": "id:word"}\n',
    ]
    assert recover()["files"] == []


def test_the_databases_are_those_of_the_drivers(recover, tmp_path):
    recover(groups={**GROUPS, "driver_lambdafs": ["a"]})
    assert recorded_databases(in_file(str(tmp_path / "records.json")).tags) == {"lambdafs": "of_a", "hopsfs": "of_b"}


def test_a_secret_that_a_setting_supplies_is_not_stored(recover):
    assert [Path(file["path"]).name for file in recover(generates=False)["files"]] == [HOSTS_FILE]


def test_a_password_that_differs_between_hosts_is_not_guessed(recover, tmp_path):
    assert "confirm_new_password=lambdafs" in str(recover(c=host("c", {"ndb_password": "other"}))["report"])
    assert not (tmp_path / "ndb_password").exists()


@pytest.mark.parametrize(
    ("situation", "name"),
    [
        ({"confirmation": "yes"}, "confirm_lost_state"),
        ({"c": {"found": {"problem": "timed out"}, "read": None}}, "--limit"),
        ({"c": {"found": None, "read": None}}, "--limit"),
        ({"c": host("c", owner="lambdafs 5678")}, "5678"),
        ({name: host(name, owner="other 1") for name in "abc"}, "lambdafs_cluster_name"),
        ({name: host(name, owner="") for name in "abc"}, "no mark"),
    ],
)
def test_nothing_is_written_unless_all_hosts_show_one_deployment(recover, situation, name):
    plan = recover(**situation)
    assert ([name in problem for problem in plan["problems"]], plan["files"]) == ([True], [])


def test_the_state_of_another_deployment_gets_no_secret(recover, tmp_path):
    (tmp_path / HOSTS_FILE).write_text(Record("5678").text, encoding="utf-8")
    assert "lambdafs_state_dir" in recover()["problems"][0]
    assert [path.name for path in tmp_path.iterdir()] == [HOSTS_FILE]


def test_a_host_has_the_ids_in_the_units_of_the_roles(tmp_path):
    machine = Machine(tmp_path / "root")
    machine.deploy()
    for unit, number in (("ndb-datanode", "4"), ("ndb-sql", "146")):
        machine.unit(unit, node_id=number)
    machine.create("data/zookeeper/myid", text="2\n")
    machine.create("etc/lambdafs-ndb/config.ini", text="HostName=10.0.0.7\n")
    machine.create("etc/profile.d/lambdafs.sh", text="export HADOOP_HOME=@/opt/hadoop-lambdafs\n")
    machine.create(f"{HADOOP}/etc/hadoop/ndb-config.properties", text=r"io.hops.metadata.ndb.mysqlserver.password=a\\b")
    found = read_host(Host(lambda _command: "", machine.root))
    assert found["ids"] == {"ndb_datanode": 4, "ndb_sql": 146, "zookeeper": 2}
    assert (found["server_addresses"], found["ndb_password"], found["ssh_key"]) == (["10.0.0.7"], "a\\b", "")


@pytest.mark.parametrize(("api", "key"), [("https://10.0.0.9:31001", "id:word"), ("https://10.0.0.9", ""), ("", "")])
def test_the_key_for_another_openwhisk_is_not_taken(api, key):
    assert api_key(f"APIHOST={api}\nAUTH=id:word\n", "<value>https://10.0.0.9:31001/api/v1/web</value>") == key


def test_the_playbook_binds_no_state_directory_to_hosts_that_are_down(tmp_path):
    inventory = write_inventory(tmp_path, GROUPS, unreachable=["a", "b", "c"])
    given = "lambdafs_cloud=none confirm_lost_state=lambdafs"
    code, output = play("playbooks/restore.yml", inventory, "--tags", "state", "-e", given)
    assert code != 0, output
    assert "a, b, c could not be inspected" in output, output
    assert list(tmp_path.glob("state/*/*.json")) == []
