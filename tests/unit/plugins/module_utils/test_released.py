"""Every released name of module_utils exists and accepts its released parameters."""

from __future__ import annotations

import re
from importlib import import_module
from inspect import signature
from operator import attrgetter
from pathlib import Path
from types import SimpleNamespace

import boto3
import pytest
import yaml
from botocore.stub import Stubber

RELEASED = yaml.safe_load(Path(__file__).with_name("released.yml").read_text(encoding="utf-8"))


def released(file):
    return import_module(f"ansible_collections.lambdafs.cluster.plugins.module_utils.{file}")


@pytest.mark.parametrize("file", RELEASED)
def test_released_names_and_parameters_exist(file):
    for name, call in re.findall(r"([\w.]+)(\(.*?\))?", RELEASED[file]):
        found = attrgetter(name)(released(file))
        if call:
            former = re.findall(r"\w+", call)
            now = [one for one in signature(found).parameters.values() if one.kind != one.VAR_POSITIONAL]
            assert [one.name for one in now[: len(former)]] == former, name
            signature(found).bind(**dict.fromkeys(former))  # newer parameters are optional


def test_a_deleted_cluster_is_no_change_and_an_error_is_returned():
    client = boto3.client("eks", "us-east-1", aws_access_key_id="none", aws_secret_access_key="none")  # noqa: S106
    with Stubber(client) as aws:
        aws.add_client_error("describe_cluster", "ResourceNotFoundException")
        aws.add_client_error("delete_cluster", "AccessDeniedException")
        aws.add_response("delete_cluster", {})
        wanted = {"name": "one", "wait": False, "wait_timeout": 1}
        assert not released("eks_cluster").ensure_absent(client, wanted, False).changed
        refusal_of = released("eks_common").refusal_of
        assert "AccessDenied" in str(refusal_of(client, "delete_cluster", {"name": "one"}))
        assert refusal_of(client, "delete_cluster", {"name": "one"}) is None


def test_one_file_of_hadoop_is_compared_with_its_secrets_hidden(tmp_path):
    module = SimpleNamespace(
        params={"properties": {"db.password": "hidden", "db.port": 3306}},
        check_mode=True,
        load_file_common_arguments=lambda given, path: {**given, "path": path},
        set_fs_attributes_if_different=lambda _attributes, changed: changed,
    )
    result = released("hadoop_config").write_config(module, tmp_path / "a.properties", "properties")
    assert (result["changed"], result["properties"]) == (True, ["db.password", "db.port"])
    assert module.no_log_values == {"hidden"}


def test_the_file_of_ndb_counts_once_a_management_server_has_run(tmp_path):
    apply = released("ndb_config_apply")
    file = tmp_path / "config.ini"
    file.write_text("[ndbd]\nNodeId=3\nHostName=10.0.0.3\n", encoding="utf-8")
    module = SimpleNamespace(params={"path": str(file), "config_dir": str(tmp_path), "program": ""})
    assert apply.known_before(module, apply.Live()) == {}
    (tmp_path / "ndb_1_config.bin.1").touch()
    assert list(apply.known_before(module, apply.Live())) == [3]
    found = apply.compare(module, apply.Live(), "[ndbd]\nNodeId=4\nHostName=10.0.0.4\n")
    assert (list(found.before), list(found.after)) == ([3], [4])
