"""The teardown on AWS with one instance that answers, one that is unreachable and one that is stopped."""

from __future__ import annotations

import json

from tests.unit.static_hosts import play, write_inventory

INSTANCES = (
    ("sql", "NDB_MGM_VM", "running"),
    ("data", "NDB_DataNodeVM", "running"),
    ("driver", "PrimaryHopsFSClientVM", "stopped"),
)
PLAYBOOK = """
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - ansible.builtin.add_host: {name: "{{ item }}", instance_id: "i-{{ item }}"}
      loop: "{{ groups['all'] }}"
    - ansible.builtin.import_role: {name: lambdafs.cluster.teardown, tasks_from: inspect_instances.yml}
    - ansible.builtin.import_role: {name: lambdafs.cluster.teardown, tasks_from: confirm.yml}
"""


def test_what_could_not_be_inspected_is_deleted_only_by_name(tmp_path):
    inventory = write_inventory(tmp_path, {"ndb_mgmd": ["sql"], "ndb_datanode": ["data"]}, unreachable=["data"])
    (tmp_path / "play.yml").write_text(PLAYBOOK, encoding="ascii")
    instances = [
        {"id": f"i-{name}", "name": name, "state": state, "private_ip_address": "", "tags": {"Component": component}}
        for name, component, state in INSTANCES
    ]
    variables = {
        "__teardown_listed_vms": {"resources": {"instances": instances}},
        "__teardown_listed": "them",
        "lambdafs_region": "us-east-1",
        "lambdafs_connection": "private",
        "lambdafs_host_keys": "first_contact",
        "backup_location": str(tmp_path / "backups"),
        "confirm_teardown": "lambdafs",
    }
    arguments = (tmp_path / "play.yml", inventory, "-e", json.dumps(variables))

    code, output = play(*arguments)
    assert code != 0, output
    assert "-e confirm_data_loss=ndb,driver " in output, output

    code, output = play(*arguments, "-e", "confirm_data_loss=ndb,driver")
    assert code == 0, output
    assert str(tmp_path / "backups") in output, output
