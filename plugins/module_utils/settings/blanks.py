# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides what a blank setting means. YAML reads `name:` as null, which replaces the role's default."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

# Settings for which an empty value has a meaning, although their default is not the empty string
_OPTIONAL = frozenset(
    {
        "awx_aws_access_key",
        "awx_aws_secret_key",
        "awx_nightly_backup",
        "awx_nightly_verify",
        "backup_confirm_restore",
        "backup_passphrase",
        "driver_vm_ndb_password",
        "driver_vm_openwhisk_api_host",
        "eks_openwhisk_chart_git",
        "file_system_basic_test_config",
        "file_system_confirm_format",
        "lambdafs_software",
        "lambdafs_ssh_private_key_file",
        "lambdafs_ssh_public_key_file",
        "lambdafs_tags",
        "ndb_datanode_data_device",
        "preflight_ubuntu_release",
        "teardown_confirm",
    }
)
_EXPECTED = {"list": "a list, or [] for an empty one", "dict": "a dictionary, or {} for an empty one", "path": "a path"}


def or_empty(value: Any) -> Any:
    """An empty string for null. Unlike `default('', true)`, it keeps 0 and false."""
    return "" if value is None else value


def is_optional(name: str, spec: Mapping[str, Any]) -> bool:
    """Whether a blank value means the empty string."""
    return spec.get("default") == "" or name in _OPTIONAL


def blank_problem(name: str, kind: str = "str") -> str:
    """The message for a setting that needs a value."""
    return f"{name} is empty; expected {_EXPECTED.get(kind, 'a value')}; set it, or remove it to use the default"
