# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applies the options of the module `_zookeeper_config` to a server's files and directories."""

from __future__ import annotations

import grp
import pwd
from collections.abc import Mapping
from copy import copy
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..vms.files import create_directory
from ..vms.installed import remember
from .files import IdentityChanged, WantedFile, check_identity, wanted_directories, wanted_files
from .server import read_data
from .write import take_over, write_file

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


def plan(values: Mapping[str, Any]) -> list[WantedFile]:
    """The desired files for the options.

    Raises:
        IdentityChanged: the VM already has another server's data.
        ValueError, KeyError: a file or the settings cannot be read.
    """
    data_dir = Path(str(values["settings"]["dataDir"]))
    zoo_cfg = Path(values["path"])
    check_identity(read_data(data_dir, _log_dir(values)), values["server_id"], configured=zoo_cfg.exists())
    return wanted_files(
        zoo_cfg,
        data_dir / "myid",
        Path(values["super_password_file"]),
        values["settings"],
        values["server_id"],
        values.get("members"),
    )


def apply(module: AnsibleModule, values: Mapping[str, Any], files: list[WantedFile]) -> list[str]:
    """Write the directories and files unless in check mode; returns the paths that changed."""
    owner, group, log_dir = values["owner"], values["group"], _log_dir(values)
    password_dir = Path(values["super_password_file"]).parent
    if not module.check_mode:
        remember([log_dir, *(file.path for file in files)])
    is_created = not password_dir.is_dir() and create_directory(module, password_dir, "root", "root", "0755")
    created = [password_dir] if is_created else []
    created += [
        path for path in wanted_directories(files, log_dir) if create_directory(module, path, owner, group, "0750")
    ]
    data = sorted({Path(str(values["settings"]["dataDir"])) / "version-2", log_dir / "version-2"})
    created += [path for path in data if take_over(module, path, owner, group)]
    return [str(path) for path in created] + [
        str(file.path) for file in files if write_file(module, file, owner, group)
    ]


def is_configured(module: AnsibleModule, values: Mapping[str, Any]) -> bool:
    """Whether apply() would succeed without changes. Changes nothing."""
    dry_run = copy(module)
    dry_run.check_mode = True
    try:
        pwd.getpwnam(values["owner"])  # Ansible warns about a user or group that does not exist yet
        grp.getgrnam(values["group"])
        return not apply(dry_run, values, plan(values))
    except (IdentityChanged, ValueError, KeyError, OSError):
        return False


def _log_dir(values: Mapping[str, Any]) -> Path:
    return Path(values["data_log_dir"] or values["settings"]["dataDir"])
