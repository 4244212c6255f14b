# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a deployment remembers about the user's own machines, in its state directory."""

from __future__ import annotations

import json
import re
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from itertools import count
from pathlib import Path

from ..common.advice import file_advice

HOSTS_FILE = "hosts.json"
# Format 1 lacks ssh_port and datanode_memory_mb
_FORMAT = 2
_OPTIONAL = ("generation", "is_being_removed", "former_users")


@dataclass(frozen=True)
class Host:
    """One machine.

    `indexes` has its index in each of its tiers, from which the IDs of its servers derive. `former_users` are the
    logins that preceded `user`, whose homes may have entries of the deployment.
    """

    address: str
    user: str
    group: str
    home: str
    memory_mb: int
    host_keys: list[str]
    indexes: dict[str, int] = field(default_factory=dict)
    ssh_port: int = 22
    former_users: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Record:
    """What the deployment remembers.

    Attributes:
        id: tells the deployment from others of the same name.
        hosts: by name. A host or tier that leaves the inventory stays here, because its data stays on the machine.
        datanode_memory_mb: what NDB was sized for; 0 if that is not recorded.
        generation: tells the machines from those that `confirm_new_hosts` has replaced; empty for the first ones.
        is_being_removed: whether a teardown has begun, so that a recorded host may have lost its mark.
    """

    id: str = field(default_factory=lambda: uuid.uuid4().hex)
    hosts: dict[str, Host] = field(default_factory=dict)
    datanode_memory_mb: int = 0
    generation: str = ""
    is_being_removed: bool = False

    @property
    def text(self) -> str:
        """The content of HOSTS_FILE."""
        stored = asdict(
            self, dict_factory=lambda items: {key: one for key, one in items if one or key not in _OPTIONAL}
        )
        return json.dumps({"format": _FORMAT, **stored}, indent=2, sort_keys=True) + "\n"


def read_record(directory: Path) -> Record:
    """The record in a state directory, or a new one.

    Raises:
        ValueError: the file is damaged, or of a newer format.
    """
    file = directory / HOSTS_FILE
    try:
        stored = json.loads(file.read_bytes())
        if stored["format"] not in range(1, _FORMAT + 1):
            raise ValueError(f"format {stored['format']}")
        hosts = {name: Host(**host) for name, host in stored["hosts"].items()}
        optional = {key: stored[key] for key in _OPTIONAL if key in stored}
        return Record(stored["id"], hosts, int(stored.get("datanode_memory_mb", 0)), **optional)
    except FileNotFoundError:
        return Record()
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        advice = file_advice(
            error,
            "update the collection, or move the file away and run restore.yml --tags state, without a backup also "
            "with -e confirm_lost_state=CLUSTER_NAME",
        )
        raise ValueError(f"{file} cannot be read ({error!r}); expected format {_FORMAT} or older: {advice}") from None


def assign_indexes(hosts: Sequence[str], known: Mapping[str, int]) -> dict[str, int]:
    """The index of each host of a tier, whatever their order.

    A known host keeps its index. New ones get the lowest that are free, by name, so a replacement takes the place of
    the host that was removed.
    """
    indexes = {host: known[host] for host in hosts if host in known}
    taken = set(indexes.values())
    free = (index for index in count() if index not in taken)
    return indexes | dict(zip(sorted(set(hosts) - set(indexes), key=_natural_order), free, strict=False))


def _natural_order(name: str) -> tuple[list[str | int], str]:
    """node2 precedes node10."""
    return [int(part) if place % 2 else part for place, part in enumerate(re.split("([0-9]+)", name))], name
