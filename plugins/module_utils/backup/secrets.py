# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rejects a backup from a control node that lacks secrets, because retention would remove the backups with them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from .manifest import Backup
from .retention import rotated
from .store import BackupError

_PASSPHRASE = "backup_passphrase"  # noqa: S105 - the name of a file
_VAULT = "state.vault"


def require_secrets(directory: Path, generated: Mapping[str, bool], backups: Sequence[Backup], cluster: str) -> None:
    """Check that the state directory has the secrets that the deployment uses.

    Args:
        directory: the state directory.
        generated: by file name, whether the deployment uses that generated secret.
        backups: all backups in the store. The first backup generates the passphrase, which may be missing until then.
        cluster: name of the deployment.

    Raises:
        BackupError: a secret is missing or empty.
    """
    paths = [directory / name for name, is_used in sorted(generated.items()) if is_used]
    missing = [path.name for path in paths if not (path.is_file() and path.stat().st_size)]
    if _PASSPHRASE in missing and not any(_VAULT in backup.files for backup in rotated(backups, cluster)):
        missing.remove(_PASSPHRASE)
    if missing == [_PASSPHRASE]:
        raise BackupError(
            f"{directory} lacks {_PASSPHRASE}, expected the passphrase of the earlier backups: copy the file there, or"
            " set LAMBDAFS_BACKUP_PASSPHRASE. If it is lost, write a new one to that file; the secrets in earlier"
            " backups then stay unreadable. No backup was written or removed."
        )
    if missing:
        raise BackupError(
            f"{directory} lacks {', '.join(missing)}, expected the secrets of {cluster}: copy that directory from the"
            " control node that created the deployment, set lambdafs_state_store to parameter_store if that node"
            " does, or set LAMBDAFS_BACKUP_PASSPHRASE and run playbooks/restore.yml --tags state (on your own machines"
            f" without a backup, with -e confirm_lost_state={cluster}). If the deployment"
            " was never completed, run site.yml. No backup was written or removed."
        )
