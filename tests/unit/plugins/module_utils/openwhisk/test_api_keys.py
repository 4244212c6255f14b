"""Where OpenWhisk's credentials come from."""

import re

from ansible.template import trust_as_template
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.redaction import Redactor
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.keys import installed_keys, select_keys
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.role_checks import _KEY

from tests.unit.roles.role_templates import Roles

KEYS = {"system": "a", "guest": "b", "database": "c", "namenode": "d:e"}


def test_only_the_secrets_with_keys_are_read():
    data = {
        "ow-whisk.auth": {"system": "YQ==", "guest": "Yg=="},
        "ow-db.auth": {"db_password": "Yw==", "db_username": "eA=="},
        "ow-namenode.auth": {"namenode_auth": "ZDpl"},
        "ow-other": {"system": "eA=="},
    }
    assert installed_keys([{"metadata": {"name": name}, "data": one} for name, one in data.items()]) == KEYS


def test_each_key_comes_from_the_first_source_that_has_it():
    sources = [{"system": "a", "guest": ""}, {"system": "x", "guest": "b"}, {"database": "c", "namenode": "d:e"}]
    assert select_keys(sources) == KEYS


def test_the_api_key_that_a_release_without_a_queue_uses_is_not_taken_for_the_namenodes_own():
    assert select_keys([KEYS | {"namenode": "Yg=="}, KEYS]) == KEYS


def test_a_damaged_file_does_not_matter_while_the_release_has_the_keys():
    roles = Roles(sources=[KEYS, trust_as_template("{{ 'damaged' | from_json }}")])
    assert roles.value("sources | lambdafs.cluster._select_keys") == KEYS


def test_generated_keys_are_valid_and_differ():
    keys = select_keys([])
    assert _KEY.match(keys["system"]) and _KEY.match(keys["guest"])
    assert re.fullmatch("[A-Za-z0-9]{64}", keys["database"])
    assert len({part for key in keys.values() for part in key.split(":")}) == 7


def test_the_namenodes_key_is_redacted_where_its_value_is_unknown():
    key = select_keys([])["namenode"]
    assert key.partition(":")[2] not in Redactor().text(f'{{"x-require-whisk-auth":"Basic {key}"}}')
