# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides whether a state directory belongs to the deployment of a run. Makes no AWS calls."""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from dataclasses import asdict, dataclass, fields
from pathlib import Path

from ..common.advice import file_advice
from ..settings.outputs import is_foreign
from .directory import write
from .sync import IDENTITY_FILE

FALLBACK_REGION = "us-east-1"
"""The region of a deployment if nothing selects one."""
# Files that only a deployment creates, unlike caches, results and the passphrase of backups
_STATE_FILES = ("known_hosts", "kubeconfig", "namenode", "ndb_config.ini", "ndb_password", "openwhisk", "vm_ssh_key")
# Those that no other program has
_PROOFS = (".synced.json", "eks_token", "ndb_config.ini", "ndb_password", "openwhisk/keys.json", "vm_ssh_key")
_INSTANCE_ID = re.compile(r"\bi-[0-9a-f]{8,17}\b")
# Where a directory without a record names a region, the most reliable first. Any preflight rewrites the cache
_REGION_HINTS = (
    ("kubeconfig", re.compile(r"--region\W+([a-z]+(?:-[a-z]+)+-\d+)")),
    ("offers.json", re.compile(r'"region": *"([a-z]+(?:-[a-z]+)+-\d+)"')),
)


class IdentityError(Exception):
    """The directory cannot be used. The text is the message to report."""


@dataclass(frozen=True)
class Identity:
    """What distinguishes a deployment from all others.

    The account is empty in a run that does not query AWS. On the user's own machines, the region is empty too.
    """

    account: str
    region: str
    project: str
    cluster_name: str

    def __str__(self) -> str:
        account = f"account {self.account}, " if self.account else ""
        place = f"in {account}region {self.region}" if self.region else "on your own machines"
        return f"deployment {self.cluster_name} (project {self.project}) {place}"


def read_record(directory: Path) -> Identity | None:
    """The deployment that the directory belongs to, if that is recorded.

    Raises:
        IdentityError: the record cannot be read.
    """
    file = directory / IDENTITY_FILE
    try:
        stored = json.loads(file.read_bytes())
        return Identity(*(str(stored[field.name]) for field in fields(Identity)))
    except FileNotFoundError:
        return None
    except (OSError, ValueError, KeyError, TypeError) as error:
        advice = file_advice(error, "delete it so that the next run finds the deployment again")
        raise IdentityError(
            f"{file} cannot be read ({error!r}); expected the account, region, project and cluster_name of a "
            f"deployment as JSON: {advice}"
        ) from None


def write_record(directory: Path, identity: Identity) -> None:
    """Record the deployment that the directory belongs to.

    Raises:
        IdentityError: the directory is not writable.
    """
    try:
        write(directory, IDENTITY_FILE, f"{json.dumps(asdict(identity), indent=2)}\n".encode("ascii"))
    except OSError as error:
        raise IdentityError(
            f"Could not write to {directory} ({error.strerror}); expected a writable state directory: "
            f"{file_advice(error, 'correct lambdafs_state_dir')}"
        ) from None


def check_record(directory: Path, recorded: Identity, wanted: Identity) -> None:
    """Compare the directory's deployment with that of the run.

    Raises:
        IdentityError: they differ.
    """
    steps = [
        f"set lambdafs_{name}={getattr(recorded, name)}"
        for name in ("region", "project", "cluster_name")
        if getattr(recorded, name) != getattr(wanted, name)
    ]
    if bool(recorded.region) != bool(wanted.region):
        steps = [f"set lambdafs_cloud={'aws' if recorded.region else 'none'} and use its inventory"]
    elif wanted.account not in ("", recorded.account):
        steps.append(f"use credentials of account {recorded.account}")
    if steps:
        raise IdentityError(
            f"The state directory {directory} belongs to {recorded}, where it was last seen; this run targets "
            f"{wanted}. To operate or tear down the former, {' and '.join(steps)}. For a second deployment, set "
            "another lambdafs_cluster_name or lambdafs_state_dir."
        )


def check_unrecorded(directory: Path, wanted: Identity, instances: Collection[str] | None) -> None:
    """Check that the state in a directory without a record is that of the run's deployment.

    Args:
        directory: the state directory.
        wanted: the deployment of the run.
        instances: the IDs of its instances, or None if it has no resources at all.

    Raises:
        IdentityError: the directory holds the state of a deployment that was not found, or files of someone else.
    """
    files = [name for name in _STATE_FILES if _has_content(directory / name)]
    pinned = set(_INSTANCE_ID.findall(_text(directory / "known_hosts")))
    if files and not wanted.region:
        raise IdentityError(
            f"The state directory {directory} has {', '.join(files)} but no {IDENTITY_FILE}, expected an empty "
            f"directory or that of the {wanted}: set another lambdafs_state_dir, or move these entries away if no "
            "deployment uses them."
        )
    if files and instances is None:
        raise IdentityError(
            f"The state directory {directory} holds the state of a deployment ({', '.join(files)}), but there is no "
            f"{wanted}.{_last_seen(directory, wanted)} Set lambdafs_region, lambdafs_project and the credentials to "
            "those of its deployment. For a new deployment, set another lambdafs_cluster_name or lambdafs_state_dir, "
            "or move these entries away if its deployment no longer exists."
        )
    if pinned and instances and pinned.isdisjoint(instances):
        raise IdentityError(
            f"The state directory {directory} knows the instances {', '.join(sorted(pinned)[:3])}, none of which "
            f"belongs to {wanted}; expected the directory of that deployment.{_last_seen(directory, wanted)} Correct "
            "lambdafs_region, the credentials or lambdafs_state_dir. If this is its directory and all instances were "
            "replaced from another control node, delete known_hosts in it."
        )
    if not pinned and (foreign := _foreign_files(directory)):
        raise IdentityError(
            f"The state directory {directory} has {', '.join(foreign)}, which no deployment wrote; expected a "
            "directory whose files the playbooks may replace and delete: set lambdafs_state_dir to a new directory."
        )


def _foreign_files(directory: Path) -> list[str]:
    """What the playbooks would replace or delete in a directory that no deployment has used, such as ~/.ssh."""
    if any((directory / name).exists() for name in _PROOFS):
        return []
    return [
        *(name for name in ("known_hosts", "namenode", "openwhisk") if _has_content(directory / name)),
        *(name for name in ("kubeconfig", "offers.json", "prices.json", "ssh_config") if is_foreign(directory / name)),
    ]


def _last_seen(directory: Path, wanted: Identity) -> str:
    regions = [found[1] for name, pattern in _REGION_HINTS if (found := pattern.search(_text(directory / name)))]
    others = [region for region in regions if region != wanted.region]
    return f" Its deployment was last seen in region {others[0]}." if others else ""


def _has_content(path: Path) -> bool:
    return any(path.iterdir()) if path.is_dir() else path.exists() and path.stat().st_size > 0


def _text(file: Path) -> str:
    return file.read_text(encoding="utf-8", errors="replace") if file.is_file() else ""
