# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Saves all znodes to a compressed file with one JSON line each, parents first, and restores them.

Ephemeral znodes, TTL znodes and ZooKeeper's own tree are not included.
"""

from __future__ import annotations

import base64
import gzip
import json
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

from ..common.advice import file_advice

if TYPE_CHECKING:
    from kazoo.client import KazooClient

OWN = "/zookeeper"
# EphemeralType.java: a container has this owner, znodes with a time to live have ones that begin with 0xff
_CONTAINER = 1 << 63
_AT_ONCE = 1000


class DamagedCopy(Exception):
    """A file is not a complete copy of a tree; the message says why."""


@dataclass(frozen=True)
class Znode:
    """A znode with its data and its ACL entries as scheme, ID and permission bits."""

    path: str
    data: bytes
    acl: tuple[tuple[str, str, int], ...]


class CopyClient(Protocol):
    """The ZooKeeper operations that are needed, in batches."""

    def read(self, paths: Sequence[str]) -> tuple[list[Znode], list[str]]:
        """The persistent znodes among the paths, and the paths of their children."""

    def write(self, missing: Sequence[Znode], differing: Sequence[Znode]) -> None:
        """Create missing znodes, parents first, and overwrite the data and ACLs of differing ones."""


def read_tree(client: CopyClient) -> list[Znode]:
    """All persistent znodes, parents first, with one batch per level."""
    found: list[Znode] = []
    level = ["/"]
    while level:
        here, below = client.read(level)
        found += [znode for znode in here if znode.path != "/"]
        level = [path for path in below if path != OWN]
    return found


def save(path: Path, znodes: Iterable[Znode]) -> None:
    """Write the file; only its owner may read it."""
    path.touch(mode=0o600)
    with gzip.open(path, "wt", encoding="ascii", newline="\n") as stream:
        for znode in znodes:
            data = base64.b64encode(znode.data).decode("ascii")
            stream.write(json.dumps({"path": znode.path, "data": data, "acl": znode.acl}) + "\n")


def load(path: Path) -> list[Znode]:
    """Read the file.

    Raises:
        DamagedCopy: it is not what `save` writes.
    """
    try:
        with gzip.open(path, "rt", encoding="ascii") as stream:
            return [_znode(json.loads(line)) for line in stream]
    except (OSError, EOFError, ValueError, KeyError, TypeError) as error:
        if advice := file_advice(error, ""):
            raise DamagedCopy(f"{path} cannot be read ({error}), expected a copy of a znode tree: {advice}") from error
        raise DamagedCopy(
            f"{path} is not a complete copy of a znode tree ({error}), expected a file written by zookeeper_copy"
        ) from error


def _znode(fields: Any) -> Znode:
    acl = tuple((str(scheme), str(name), int(permissions)) for scheme, name, permissions in fields["acl"])
    return Znode(str(fields["path"]), base64.b64decode(fields["data"], validate=True), acl)


def compare(client: CopyClient, wanted: Sequence[Znode]) -> tuple[list[Znode], list[Znode]]:
    """The znodes that are missing, and those whose data or ACLs differ."""
    here, _below = client.read([znode.path for znode in wanted])
    present = {znode.path: znode for znode in here}
    return (
        [znode for znode in wanted if znode.path not in present],
        [znode for znode in wanted if znode.path in present and znode != present[znode.path]],
    )


class KazooCopy:
    """A `CopyClient` on a kazoo session of the super user, with pipelined requests."""

    def __init__(self, client: KazooClient) -> None:
        self._client = client
        # A follower may lag, and would miss the latest writes
        client.sync("/")

    def read(self, paths: Sequence[str]) -> tuple[list[Znode], list[str]]:
        """See `CopyClient`."""
        from kazoo.exceptions import NoNodeError

        queries: tuple[Callable[[str], Any], ...] = (
            self._client.get_async,
            self._client.get_acls_async,
            self._client.get_children_async,
        )
        found: list[Znode] = []
        below: list[str] = []
        for start in range(0, len(paths), _AT_ONCE):
            part = paths[start : start + _AT_ONCE]
            for path, pending in [(path, [request(path) for request in queries]) for path in part]:
                with suppress(NoNodeError):
                    (data, stat), (acls, _stat), names = (one.get() for one in pending)
                    if stat.ephemeralOwner % (1 << 64) in (0, _CONTAINER):
                        acl = tuple((one.id.scheme, one.id.id, one.perms) for one in acls)
                        found.append(Znode(path, data or b"", acl))
                        below += [f"{path.rstrip('/')}/{name}" for name in names]
        return found, below

    def write(self, missing: Sequence[Znode], differing: Sequence[Znode]) -> None:
        """See `CopyClient`."""
        from kazoo.security import ACL, Id

        def acl_of(znode: Znode) -> list[Any]:
            return [ACL(permissions, Id(scheme, name)) for scheme, name, permissions in znode.acl]

        for start in range(0, len(missing), _AT_ONCE):
            # The server preserves the order of a session's requests, so parents are created first
            part = missing[start : start + _AT_ONCE]
            for pending in [self._client.create_async(znode.path, znode.data, acl_of(znode)) for znode in part]:
                pending.get()
        for znode in differing:
            self._client.set(znode.path, znode.data)
            self._client.set_acls(znode.path, acl_of(znode))
