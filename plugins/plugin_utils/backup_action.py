# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared code of the actions that use a backup store."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.utils.display import Display

from ..module_utils.aws.request_advice import request_advice
from ..module_utils.backup.catalog import damage_warnings
from ..module_utils.backup.manifest import Backup
from ..module_utils.backup.s3 import S3Store
from ..module_utils.backup.store import BackupError, DirectoryStore, Store
from ..module_utils.common.advice import file_advice
from ..module_utils.ndb.part_files import PartError

with suppress(ImportError):  # preflight reports it
    from botocore.exceptions import BotoCoreError, ClientError

_STORE_OPTIONS = {name: {"type": "str", "required": True} for name in ("location", "cluster", "staging_dir", "region")}
_STORE_OPTIONS["origin"] = {"type": "str", "default": ""}
STORE_SPEC: dict[str, Any] = {"store": {"type": "dict", "required": True, "options": _STORE_OPTIONS}}


def with_store(given: Mapping[str, str], base: str, work: Callable[[Store], dict[str, Any]]) -> dict[str, Any]:
    """Run `work` on the store that the option `store` selects, and return its result or failure.

    Args:
        given: the option.
        base: the playbook's directory, from which relative paths are resolved.
        work: returns the task's result.
    """
    location, cluster = given["location"].strip(), given["cluster"]
    try:
        if not location or ("://" in location and not location.startswith("s3://")):
            raise BackupError(f"backup_location is '{location}', expected a directory or s3://BUCKET/PREFIX")
        if location.startswith("s3://"):
            staging = Path(base) / Path(given["staging_dir"]).expanduser()
            # Ansible creates this temporary directory for each run, and removes it afterwards
            copies = Path(constants.DEFAULT_LOCAL_TMP) / "lambdafs-backup"
            return work(S3Store(location, cluster, staging, copies, given["region"], given["origin"]))
        return work(DirectoryStore(Path(base) / Path(location).expanduser() / cluster, given["origin"]))
    except (BackupError, PartError) as error:
        message = str(error)
    except (BotoCoreError, ClientError) as error:
        advice = request_advice(error, "allow the actions in docs/backup.md on the bucket")
        message = f"{location}: {error}; expected to read and write backups there: {advice}"
    except OSError as error:
        message = f"{error}; expected to read and write backups there: {file_advice(error, 'check backup_location')}"
    return {"failed": True, "msg": message}


def warn_of_damage(backups: Sequence[Backup], store: Store) -> None:
    """Print a warning if any of the backups is damaged."""
    for warning in damage_warnings(backups, store.url):
        Display().warning(warning)
