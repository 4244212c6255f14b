"""Secrets reach no stored file of an experiment's results."""

from __future__ import annotations

import base64

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.manifest import without_secrets
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.redaction import Redactor
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.build_parts import build_parts
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError, read_experiment

# The default of hadoop.security.sensitive-config-keys matches the first six
NAMES = (
    "ssl.keystore.pass",
    "hadoop.security.group.mapping.ldap.bind.password",
    "fs.s3a.secret.key",
    "fs.s3a.server-side-encryption.key",
    "fs.azure.account.key.mine",
    "dfs.adls.oauth2.credential",
    "serverless.api-key",
    "mine.storepass",
)


@pytest.mark.parametrize("name", NAMES)
def test_a_secret_is_in_no_build_manifest_or_option(name: str) -> None:
    properties = {name: "hunter2", "dfs.url": "jdbc:mysql://db/x?password=hunter2", "serverless.bypass": "a?b=c"}
    file = {"path": "hdfs-site.xml", "format": "xml", "properties": properties, "overrides": {}}
    parts = build_parts({"checksum": "", "program_checksum": ""}, [file], [base64.b64encode(b"").decode()], {})
    assert "hunter2" not in str([parts, without_secrets({name: "hunter2"}), Redactor().values(f"-D{name}=hunter2")])
    assert parts["properties"]["hdfs-site.xml"]["serverless.bypass"] == "a?b=c"


@pytest.mark.parametrize(
    "part",
    [
        {"settings": {"workload_extra": {"mysql.password": "hunter2"}}},
        {"settings": {"workload_extra": {"mysql.url": "mysql://alice:hunter2@db/x"}}},
        {"variants": {"a": {}, "b": {"settings": {"workload_extra": {"ssl.keystore.pass": "hunter2"}}}}},
        {"variants": {"a": {}, "b": {"properties": {"ssl.keystore.pass": "hunter2"}}}},
        {"variants": {"a": {}, "b": {"properties": {"dfs.login": "password:hunter2"}}}},
        {"variants": {"a": {}, "b": {"jvm_options": ["-Dssl.keystore.pass=hunter2"]}}},
        {"axis": {"ssl.keystore.pass": ["hunter2"]}},
    ],
)
def test_a_secret_in_the_file_is_rejected_and_not_printed(part: dict) -> None:
    with pytest.raises(ExperimentError, match="secret") as error:
        read_experiment(yaml.safe_dump({"operations": "random_workload", **part}).encode(), "mine.yml")
    assert "hunter2" not in str(error.value)
