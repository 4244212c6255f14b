# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.job_settings import (
    OF_A_JOB,
    job_settings,
    names_for_jobs,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.secret_parts import has_secret, marked

from tests.unit.roles.test_settings_as_typed import LOCAL_PATHS, OPTIONS

READABLE, SECRET = names_for_jobs(OPTIONS)


@pytest.mark.parametrize("name", sorted(LOCAL_PATHS & READABLE))
def test_no_path_of_the_control_node_reaches_a_job(name):
    found = job_settings({name: "~/files"}, {}, (), {})
    assert found.variables == OF_A_JOB
    assert name == "backup_location" or name in found.problems[0]


@pytest.mark.parametrize(
    "given",
    [
        {"lambdafs_software": "https://files.example/bundle"},
        {"lambdafs_software": "none"},
        {"zookeeper_archive": ""},
        {"ndb_common_archive": "{{ urls[ansible_architecture] }}"},
        {"eks_openwhisk_namenode_jar": "/only/on/the/driver.jar"},
        {"zookeeper_data_dir": "/data"},
    ],
)
def test_other_values_do(given):
    found = job_settings(given, {}, (), {})
    assert (found.variables, found.problems) == (given | OF_A_JOB, [])


@pytest.mark.parametrize("name", ["teardown_confirm", "backup_confirm_restore", "awx_aws_secret_key"])
def test_confirmations_and_the_settings_of_the_role_stay_here(name):
    assert name not in READABLE | SECRET


def test_secrets_stay_out_of_the_inventory():
    found = job_settings({"password": 1234, "blank": None}, {"key": "x"}, {"password", "blank", "key"}, {})
    assert (found.variables, found.secrets) == (OF_A_JOB, {"password": "1234", "key": "x"})


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ({"docker": {"registry": {"password": 1234}}}, True),
        ({"env": [{"name": "API_TOKEN", "value": "x"}]}, True),
        (["-Djavax.net.ssl.keyStorePassword=x"], True),
        ("https://x@git.example/chart.git", True),
        ("https://bucket.example/bundle?X-Amz-Signature=x", True),
        ("ssh://git@git.example/chart.git", False),
        ({"password": "", "useToken": True, "secret": "{{ lambdafs_ndb_password }}"}, False),
        ({"env": [{"name": "LANG", "value": "C"}]}, False),
        ({"tls": {"secretname": "ours"}, "dfs.block.access.token.enable": "true", "token.max-lifetime": 5}, False),
    ],
)
def test_what_looks_secret(value, expected):
    assert has_secret(value) is expected


def test_only_an_earlier_form_of_the_inventory_counts_as_exposed():
    clear = {"values": {"password": "x"}, "size": "trial"}
    given = {name: marked(value) for name, value in clear.items()}
    first = job_settings(given, {}, (), clear)
    assert first.exposed == ["values"]
    assert job_settings(given, {}, (), first.variables).exposed == []
