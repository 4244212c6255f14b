# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The rules that an SQL node needs in the AppArmor profile of mysqld."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import PurePosixPath

_ACCESS = {"configuration": "r", "data": "rwk", "socket": "rw"}


def sql_paths(
    directories: Mapping[str, str], tls: Mapping[str, str], extra: Mapping[str, object]
) -> list[dict[str, str]]:
    """The paths that the server uses: its directories, its TLS files, and those in the user's settings."""
    named = dict.fromkeys(str(value) for value in extra.values() if str(value).startswith("/"))
    return [
        *({"path": directories[name], "kind": "directory", "access": access} for name, access in _ACCESS.items()),
        *({"path": path, "kind": "file", "access": "r"} for path in tls.values()),
        *({"path": path, "kind": "any", "access": "rwk"} for path in named),
    ]


def _quoted(path: str, pattern: str) -> str:
    text = re.sub(r'([\\"*?\[\]{}^@])', r"\\\1", path) + pattern
    return f'"{text}"' if re.search(r"[\s,#]", path) else text


def apparmor_rules(paths: Sequence[Mapping[str, str]], resolved: Sequence[str]) -> Iterator[str]:
    """A rule for each path. AppArmor checks the target of a symbolic link, not the link.

    Args:
        paths: the result of `sql_paths`.
        resolved: the same paths without symbolic links.
    """
    for wanted, real in zip(paths, resolved, strict=True):
        path, pattern = real, {"directory": "/{,**}", "file": "", "any": "{,/**}"}[wanted["kind"]]
        if wanted["kind"] == "file" and real != wanted["path"]:
            # Allow the target's whole directory, because a certificate renewal points the link to another file there
            path, pattern = str(PurePosixPath(real).parent), "/*"
        yield f"{_quoted(path, pattern)} {wanted['access']},"
