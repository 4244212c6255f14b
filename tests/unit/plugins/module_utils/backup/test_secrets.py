"""A backup needs the secrets that the deployment uses."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.manifest import Backup
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.secrets import require_secrets
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError

from tests.unit.roles.role_templates import Roles

EARLIER = Backup("20261220T030000Z", cluster="own", files={"state.vault": {}})
ALL = ("backup_passphrase", "ndb_password", "vm_ssh_key")


def check(directory, files, backups, driver=None, **settings):
    """With the secrets that the role requires of a deployment with NDB and a driver."""
    for name, content in files.items():
        (directory / name).write_text(content, encoding="ascii")
    given = {"backup_passphrase": "", "lambdafs_ndb_password": "", "__backup_has_ndb": True} | settings
    role = Roles("backup", groups={"driver_hopsfs": ["driver"]}, hostvars={"driver": driver or {}}, **given)
    require_secrets(directory, role.value("__backup_generated_secrets"), backups, "own")


def test_files_that_are_not_secrets_do_not_count(tmp_path):
    with pytest.raises(BackupError, match=r"lacks backup_passphrase, ndb_password, vm_ssh_key, .* --tags state"):
        check(tmp_path, {"lock": "x", "deployment.json": "{}", "ndb_config.ini": "x"}, [EARLIER])


@pytest.mark.parametrize("name", ALL)
def test_each_secret_is_required_and_must_not_be_empty(tmp_path, name):
    check(tmp_path, dict.fromkeys(ALL, "x"), [EARLIER])
    with pytest.raises(BackupError, match=f"lacks {name}, expected"):
        check(tmp_path, {name: ""}, [EARLIER])


def test_the_first_backup_needs_no_passphrase(tmp_path):
    check(tmp_path, {"ndb_password": "x", "vm_ssh_key": "x"}, [Backup("before-restore-1", cluster="own")])


@pytest.mark.parametrize("database", [{"lambdafs_ndb_password": "x"}, {"__backup_has_ndb": False}])
def test_secrets_that_are_supplied_or_unused_need_no_file(tmp_path, database):
    check(tmp_path, {}, [EARLIER], {"driver_vm_ssh_key": "/keys/own"}, backup_passphrase="x", **database)  # noqa: S106
