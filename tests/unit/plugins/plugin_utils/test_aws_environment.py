"""The region follows the AWS CLI's order of precedence, and paths do not need HOME."""

import os
import pwd

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_environment import default_region

from tests.unit.roles.role_templates import Roles


@pytest.fixture
def files(tmp_path):
    (tmp_path / "config").write_bytes(b"[default]\r\nregion = eu-west-1\r\n[profile work]\r\nregion = eu-north-1\r\n")
    return {"AWS_CONFIG_FILE": str(tmp_path / "config"), "AWS_SHARED_CREDENTIALS_FILE": str(tmp_path / "credentials")}


@pytest.mark.parametrize(
    ("variables", "region"),
    [
        ({"AWS_REGION": "us-west-1", "AWS_DEFAULT_REGION": "us-west-2"}, "us-west-1"),
        ({"AWS_REGION": "", "AWS_DEFAULT_REGION": "us-west-2", "AWS_PROFILE": "work"}, "us-west-2"),
        ({"AWS_PROFILE": "work"}, "eu-north-1"),
        ({}, "eu-west-1"),
        ({"AWS_PROFILE": "unknown"}, "us-east-1"),
    ],
)
def test_precedence(files, variables, region):
    assert default_region(files | variables) == region


def test_an_unreadable_file_is_reported(files, tmp_path):
    (tmp_path / "config").write_text("[default]\nregion = eu-west-1\n", encoding="utf-16")
    with pytest.raises(ValueError, match=str(tmp_path / "config")):
        default_region(files)


@pytest.mark.parametrize("setting", ["__backup_location", "lambdafs_state_dir", "lambdafs_ssh_private_key_file"])
def test_paths_are_in_the_home_directory_of_the_account_without_the_variable(monkeypatch, setting):
    monkeypatch.delenv("HOME", raising=False)
    monkeypatch.delenv("LAMBDAFS_STATE_DIR", raising=False)
    assert Roles("settings", "backup").value(setting).startswith(f"{pwd.getpwuid(os.getuid()).pw_dir}/")
