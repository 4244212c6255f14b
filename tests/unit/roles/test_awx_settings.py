"""Which of the operator's settings the role awx passes to jobs, and in which form."""

from __future__ import annotations

import json
import subprocess

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

from tests.unit.static_hosts import play

PHRASE = "open sesame"
# Stands for the lookup of awx.awx, which newer bundles lack, on an empty AWX
LOOKUP = """
from ansible.plugins.lookup import LookupBase

class LookupModule(LookupBase):
    def run(self, terms, variables=None, **options):
        return [{"is_superuser": True}] if terms == ["me"] else []
"""
PLAYBOOK = """
- hosts: localhost
  gather_facts: false
  roles: [lambdafs.cluster.values]
  tasks:
    - lambdafs.cluster._awx_plan:
        {organization: o, name: n, project_url: u, image: i, access_key: a, secret_key: s, schedules: {}, templates: [],
         private_file: "{{ playbook_dir }}/key", public_file: "{{ playbook_dir }}/key.pub", named_credentials: {},
         overrides: {zookeeper_heap_mb: 512, lambdafs_region: eu-west-1}}
      register: plan
    - ansible.builtin.copy: {content: "{{ plan | to_json }}", dest: "{{ playbook_dir }}/plan.json"}
"""
INVENTORY = """
all:
  vars:
    __lambdafs_implied: {lambdafs_zookeeper_count: 5, lambdafs_ndb_datanode_count: 2}
    lambdafs_zookeeper_count: 5
    lambdafs_ndb_datanode_count: 2
"""
SETTINGS = """
lambdafs_size: paper
lambdafs_ndb_datanode_count: 4
num_openwhisk_core_vms: 2
lambdafs_bastion: "{{ lookup('env', 'JUMP_HOST') }}"
lambdafs_hopsfs_database: "{{ lambdafs_ndb_database }}_hops"
zookeeper_data_dir: "/{{ ansible_hostname }}"
zookeeper_heap_mb: 256
lambdafs_state_dir: /mine
teardown_confirm: lambdafs
ndb_sql_password: "{{ vault_token }}"
indirect: "Bearer {{ vault_token }}"
eks_openwhisk_values: {header: "{{ indirect }}"}
zookeeper_conf_dir: "{{ indirect }}/{{ ansible_hostname }}"
lambdafs_tags:
  Key: !vault |
"""


def encrypted(text):
    return VaultLib().encrypt(text, VaultSecret(PHRASE.encode())).decode()


@pytest.fixture(scope="module")
def plan(tmp_path_factory):
    root = tmp_path_factory.mktemp("operator")
    files = {
        "hosts.yml": INVENTORY,
        "plan.yml": PLAYBOOK,
        "password": PHRASE,
        "group_vars/all/settings.yml": SETTINGS + "".join(f"    {line}\n" for line in encrypted("k3y").splitlines()),
        "group_vars/all/vault.yml": encrypted("vault_token: t0ken"),
        "group_vars/zookeeper.yml": "zookeeper_heap_mb: 1\nzookeeper_open_files: 1024",
        "more.yml": encrypted("lambdafs_ndb_user: hidden"),
        "collections/ansible_collections/awx/awx/plugins/lookup/controller_api.py": LOOKUP,
    }
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", root / "key"], check=True)
    arguments = ("--vault-password-file", str(root / "password"), "-e", f"@{root}/more.yml")
    code, output = play(root / "plan.yml", root / "hosts.yml", *arguments, JUMP_HOST="jump", LAMBDAFS_SOFTWARE="none")
    assert code == 0, output
    return json.loads((root / "plan.json").read_text(encoding="utf-8"))


def test_jobs_get_what_the_operator_has_set_but_not_the_remembered_sizing(plan):
    of_any_deployment = ("__lambdafs_repository", "lambdafs_ssh_", "lambdafs_cluster_name", "lambdafs_project")
    assert {name: value for name, value in plan["variables"].items() if not name.startswith(of_any_deployment)} == {
        "lambdafs_size": "paper",
        "lambdafs_ndb_datanode_count": 4,
        "num_openwhisk_core_vms": 2,
        "lambdafs_bastion": "jump",
        "lambdafs_software": "none",
        "lambdafs_hopsfs_database": "{{ lambdafs_ndb_database }}_hops",
        "zookeeper_data_dir": "/{{ ansible_hostname }}",
        "zookeeper_heap_mb": 512,
        "lambdafs_region": "eu-west-1",
        "lambdafs_state_store": "parameter_store",
    }


def test_a_password_goes_into_a_credential(plan):
    assert [one["inputs"] for one in plan["credentials"] if one["purpose"] == "ndb_sql_password"] == [
        {"value": "t0ken"}
    ]


def test_settings_that_cannot_be_passed_are_named(plan):
    names = ("eks_openwhisk_values", "lambdafs_ndb_user", "lambdafs_tags", "zookeeper_conf_dir", "zookeeper_open_files")
    assert sorted(name for name in names for problem in plan["problems"] if name in problem) == [*names]
    assert len(plan["problems"]) == len(names)
