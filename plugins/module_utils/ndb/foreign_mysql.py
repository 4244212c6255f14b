# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells a MariaDB or MySQL of the host's owner from NDB's own binaries and packages."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence
from pathlib import Path

from ..vms.state import parse_properties

PACKAGE_DIRS = (Path("/usr/sbin"), Path("/usr/bin"))
_QUERY = ("dpkg-query", "--show", "--showformat", r"${db:Status-Status} ${Package}\n")
_NDB_SERVER = re.compile(r"mysql-cluster-\w+-server(-core)?")
_FOREIGN = re.compile(r"(mariadb|mysql(-community|-commercial)?|percona-(server|xtradb-cluster))-(server|client)\b.*")
# Metapackages of the distributions, and of MySQL's repository too
_EMPTY = ("mysql-client", "mysql-server")
_NDB_VERSION = re.compile(r"\bVer \S+-(cluster|ndb)\b")


def _packages(run: Callable[[Sequence[str]], str]) -> list[str]:
    """The installed packages. A server that was removed without a purge counts, since its data and settings remain."""
    listed = re.findall(r"^([a-z-]+) (\S+)$", run([*_QUERY, "mariadb-*", "mysql-*", "percona-*"]), re.MULTILINE)
    return [
        name for status, name in listed if status != "not-installed" and (status != "config-files" or "-server" in name)
    ]


def is_foreign_server(mysqld: Path, run: Callable[[Sequence[str]], str]) -> bool:
    """Whether a mysqld exists that did not come with NDB."""
    if not mysqld.exists():
        return False
    binary = mysqld.resolve()
    version = run([str(binary), "--no-defaults", "--version"])
    if _NDB_VERSION.search(version):
        return False
    if "MariaDB" in version:
        return True
    # The version is inconclusive: a build from source need not name NDB, and a binary that lacks a library prints none
    if binary.parent in PACKAGE_DIRS:
        return not any(map(_NDB_SERVER.fullmatch, _packages(run)))
    return not any(binary.parent.glob("ndb*"))


def package_conflicts(
    missing: Collection[str], foreign: Collection[Path], run: Callable[[Sequence[str]], str]
) -> list[str]:
    """Return the packages that MySQL's would remove or alter; if there are none, the conflicting binaries and unit.

    Args:
        missing: the programs to install.
        foreign: the binaries for which `is_foreign_server` is true.
        run: returns everything that a command wrote.
    """
    packages = _packages(run)
    if conflicting := [name for name in packages if _FOREIGN.fullmatch(name) and name not in _EMPTY]:
        return conflicting
    if "mysqld" not in missing:
        return []
    # A masked unit is no conflict, because the role masks this unit before it installs the server
    unit = parse_properties(run(["systemctl", "show", "mysql.service"]))
    is_foreign_unit = unit.get("LoadState") not in (None, "not-found", "masked")
    return sorted(map(str, foreign)) + (["mysql.service"] if is_foreign_unit else [])
