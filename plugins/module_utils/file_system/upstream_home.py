# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Upstream's programs read files below /home/ubuntu, which on the user's own machines is not ours to write.

Such a program gets a /home of its own instead, in a mount namespace.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePosixPath

_HOME = PurePosixPath("/home")
_SCRIPT = 'mount -n -t tmpfs tmpfs /home && mkdir -p "${1%/*}" && ln -s "$2" "$1" && shift 2 && exec "$@"'


def can_replace_home(expected: str, used: Sequence[str]) -> bool:
    """Whether a private /home is possible: the `expected` path is in /home, and none of the `used` paths is."""
    return _is_in_home(expected) and not any(map(_is_in_home, used))


def with_link(link: str, target: str, command: Sequence[str]) -> list[str]:
    """Wrap a command of root so that its /home has only this link. A user namespace allows that in a container."""
    return ["unshare", "--map-root-user", "--mount", "sh", "-c", _SCRIPT, "sh", link, target, *command]


def _is_in_home(path: str) -> bool:
    return _HOME in PurePosixPath(path).parents
