"""teardown.yml on own machines that are down. tests/e2e/test_own_machines.py has those that are up."""

from __future__ import annotations

import json

from tests.unit.static_hosts import play, write_inventory

GROUPS = {"zookeeper": ["a"], "ndb_mgmd": ["a"], "ndb_datanode": ["b"]}


def test_the_state_stays_until_the_user_gives_up_the_hosts(tmp_path):
    inventory, state = write_inventory(tmp_path, GROUPS, unreachable=["a", "b"]), tmp_path / "state/lambdafs"
    login = {"user": "alice", "group": "alice", "home": "/users/alice", "memory_mb": 8000, "host_keys": []}
    hosts = {
        "a": {"address": "10.0.0.1", "indexes": {"zookeeper": 0, "ndb_mgmd": 0}, **login},
        "b": {"address": "10.0.0.2", "indexes": {"ndb_datanode": 0}, **login},
    }
    files = {
        "hosts.json": {"format": 1, "id": "0123", "hosts": hosts},
        "deployment.json": {"account": "", "region": "", "project": "LambdaFS", "cluster_name": "lambdafs"},
        "ndb_password": "secret",
        "backup_passphrase": "secret",
    }
    state.mkdir(parents=True, mode=0o700)
    for name, content in files.items():
        (state / name).write_text(json.dumps(content), encoding="utf-8")
    arguments = ("playbooks/teardown.yml", inventory, "-e", "lambdafs_cloud=none confirm_teardown=lambdafs")

    code, output = play(*arguments)
    assert code != 0, output
    assert "confirm_lost_hosts=a,b" in output, output
    assert {path.name for path in state.iterdir()} >= files.keys()

    code, output = play(*arguments, "-e", "confirm_lost_hosts=a,b")
    assert code == 0, output
    assert {path.name for path in state.iterdir()} & files.keys() == {"backup_passphrase"}
