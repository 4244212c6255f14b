"""Which of the operator's settings the role awx passes to jobs, and in which form."""

from __future__ import annotations

import json
import subprocess

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import trust_as_template

from tests.unit.roles.role_templates import Roles
from tests.unit.static_hosts import play

PHRASE = "open sesame"
# Stands for the lookup of awx.awx on an AWX with the inventory of an earlier run
LOOKUP = """
from ansible.plugins.lookup import LookupBase

class LookupModule(LookupBase):
    def run(self, terms, variables=None, **options):
        stored = '{"eks_openwhisk_auth_guest": "old", "lambdafs_tags": {"Key": "k3y"}, "lambdafs_size": "paper"}'
        return {
            "me": [{"is_superuser": True}],
            "organizations": [{"id": 1}],
            "inventories": [{"id": 2, "name": "n", "organization": 1, "variables": stored}],
        }.get(terms[0], [])
"""
PLAYBOOK = """
- hosts: localhost
  gather_facts: false
  roles: [lambdafs.cluster.values]
  tasks:
    - lambdafs.cluster._awx_plan:
        {organization: o, name: n, project_url: u, image: i, access_key: a, secret_key: s, schedules: {}, templates: [],
         private_file: "{{ playbook_dir }}/key", public_file: "{{ playbook_dir }}/key.pub", named_credentials: {},
         overrides: "{{ awx_settings }}"}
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
awx_settings:
  zookeeper_heap_mb: 512
  lambdafs_region: eu-west-1
  eks_openwhisk_auth_system: "s3cret:key"
  benchmark_environment: {AWS_SECRET_ACCESS_KEY: s3cret, LANG: C}
  benchmark_labels: {owner: "{{ vault_token }}"}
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
eks_openwhisk_values:
  header: "{{ indirect }}"
  docker: {registry: {username: alice, password: !unsafe "s3cret {{"}}
  invoker: {replicaCount: "{{ lambdafs_ndb_datanode_count }}"}
zookeeper_conf_dir: "{{ indirect }}/{{ ansible_hostname }}"
eks_openwhisk_chart_git: https://alice:s3cret@git.example/chart.git
environment_of_drivers: {API_TOKEN: s3cret}
driver_vm_environment: "{{ environment_of_drivers }}"
file_system_namenode_properties: {db.password: "{{ lambdafs_ndb_password }}"}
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
        "group_vars/ndb_sql.yml": "ndb_sql_extra_settings: {report_password: s3cret}",
        "more.yml": encrypted("lambdafs_ndb_user: hidden\nbackup_location: s3://hidden"),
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
    readable = {name: value for name, value in plan["variables"].items() if "awx_secret_values" not in str(value)}
    assert {name: value for name, value in readable.items() if not name.startswith(of_any_deployment)} == {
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
        "file_system_namenode_properties": {"db.password": "{{ lambdafs_ndb_password }}"},
    }


def test_a_password_goes_into_a_credential(plan):
    assert [one["inputs"] for one in plan["credentials"] if one["purpose"] == "ndb_sql_password"] == [
        {"value": "t0ken"}
    ]


def test_no_secret_is_outside_the_credentials(plan):
    readable = json.dumps({key: value for key, value in plan.items() if key != "credentials"})
    assert [secret for secret in ("s3cret", "t0ken", "k3y", "hidden") if secret in readable] == []


def test_a_job_puts_the_settings_together_again(plan):
    injected = {one["purpose"]: one["inputs"].get("value") for one in plan["credentials"]}
    stored = DataLoader().load(trust_as_template(json.dumps(plan["variables"])))
    expected = {
        "eks_openwhisk_values": {
            "header": "Bearer t0ken",
            "docker": {"registry": {"username": "alice", "password": "s3cret {{"}},
            "invoker": {"replicaCount": 8},
        },
        "eks_openwhisk_auth_system": "s3cret:key",
        "eks_openwhisk_chart_git": "https://alice:s3cret@git.example/chart.git",
        "benchmark_environment": {"AWS_SECRET_ACCESS_KEY": "s3cret", "LANG": "C"},
        "benchmark_labels": {"owner": "t0ken"},
        "driver_vm_environment": {"API_TOKEN": "s3cret"},
        "lambdafs_tags": {"Key": "k3y"},
        "lambdafs_ndb_user": "hidden",
        "backup_location": "s3://hidden",
    }
    job = Roles(**stored | injected | {"lambdafs_ndb_datanode_count": 8})
    assert {name: job.value(name) for name in expected} == expected


def test_secrets_that_an_earlier_run_stored_are_replaced_and_named(plan):
    assert plan["variables_differ"]
    (warning,) = plan["notices"]
    assert "eks_openwhisk_auth_guest, lambdafs_tags in clear" in warning


def test_the_advice_does_not_push_a_secret_of_some_hosts_into_the_inventory(plan):
    (problem,) = (one for one in plan["problems"] if "ndb_sql_extra_settings" in one)
    assert "copy" not in problem


def test_settings_that_cannot_be_passed_are_named(plan):
    names = ("ndb_sql_extra_settings", "zookeeper_conf_dir", "zookeeper_open_files")
    assert sorted(name for name in names for problem in plan["problems"] if name in problem) == [*names]
    assert len(plan["problems"]) == len(names)
