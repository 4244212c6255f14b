"""Which parts of the settings are secrets, without Ansible Vault. test_plan_secrets.py has those from Vault."""

import json

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.secret_parts import (
    SECRET_VALUES,
    Secret,
    with_references,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.redacting_action import with_hidden
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.secret_values import for_sharing, secrets_in


@pytest.fixture
def host(tmp_path):
    return lambda **variables: (Templar(variables=variables | {"playbook_dir": str(tmp_path)}), DataLoader())


def test_a_job_of_awx_finds_the_values_of_its_credential(host):
    parts = {}
    template = with_references("driver_vm_environment", Secret("from-vault"), parts)
    variables = {"driver_vm_environment": {"A": trust_as_template(template)}, SECRET_VALUES: json.dumps(parts)}
    assert secrets_in(*host(**variables)) == {"from-vault"}


def test_a_value_that_cannot_be_evaluated_hides_no_other_secret(host):
    environment = {"A": trust_as_template("{{ missing }}"), "A_TOKEN": "hunter2", "B": "ordinary"}
    assert secrets_in(*host(driver_vm_environment=environment)) == {"hunter2"}


def test_a_host_is_told_only_the_secrets_that_it_gets(host):
    settings = host(zookeeper_jvm_options=["-Dpassword=hunter2"], ndb_sql_extra_settings={"a_password": "hunter3"})
    assert with_hidden({"files": [{"content": "a hunter2"}]}, *settings)["hidden"] == ["hunter2"]


def test_a_weak_password_does_not_change_a_measurement(host):
    redactor = for_sharing(*host(benchmark_java_options=["-Dpassword=1234"]))
    assert redactor.values("-Dpassword=1234 took 1234 ms") == "-Dpassword=(hidden) took 1234 ms"
