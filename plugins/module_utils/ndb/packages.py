# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The installed and the pinned version of the MySQL packages on a VM."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..vms.state import read_text
from .versions import numbers

PREFIX = "mysql-cluster-community-"
SERVER_PACKAGES = {
    "ndb_mgmd": f"{PREFIX}management-server",
    "ndbmtd": f"{PREFIX}data-node",
    "mysqld": f"{PREFIX}server",
}
NO_VERSIONS: dict[str, Any] = {"package_version": "", "held_version": "", "server_packages": {}}
UPGRADED = "its package is upgraded"
_PREFERENCES = Path("/etc/apt/preferences.d/lambdafs-ndb")
_SOURCES = Path("/etc/apt/sources.list.d/mysql.sources")
_QUERY = ("dpkg-query", "--show", "--showformat", r"${db:Status-Status} ${Package} ${Version}\n")


def package_versions(run: Callable[[Sequence[str]], str], preferences: Path = _PREFERENCES) -> dict[str, Any]:
    """The version of each installed server, the oldest of them, and the pinned one, such as 8.4.7 or empty."""
    listing = run([*_QUERY, *SERVER_PACKAGES.values()])
    installed = dict(re.findall(r"^installed (\S+) ([\d.]+)-", listing, re.MULTILINE))
    held = re.search(r"^Pin: version ([\d.]+)-", read_text(preferences) or "", re.MULTILINE)
    return {
        "package_version": min(installed.values(), key=lambda version: numbers(version) or (), default=""),
        "held_version": held[1] if held else "",
        "server_packages": installed,
    }


def is_repository_disabled(sources: Path = _SOURCES) -> bool:
    """Whether APT ignores MySQL's repository, and so its key."""
    return "Enabled: no" in (read_text(sources) or "").splitlines()


def upstream_version(setting: object) -> str:
    """A version as a user has typed it, without the revision that APT prints after it."""
    return str(setting or "").strip().partition("-")[0]


def _replaced_binaries(processes: Iterable[Mapping[str, Any]], proc: Path) -> Iterator[str]:
    """The units whose process runs a file that has been deleted since."""
    for process in processes:
        with suppress(OSError):
            if (proc / str(process["pid"]) / "exe").readlink().name.endswith(" (deleted)"):
                yield process["unit"]


def compare_packages(found: Mapping[str, Any], setting: str, upgrading: bool, proc: Path = Path("/proc")) -> str:
    """In an upgrade, add `UPGRADED` to the restart reasons of the units that it concerns.

    Args:
        found: the description of the host.
        setting: the version that the packages should have; may be empty.
        upgrading: whether this run replaces installed servers.
        proc: where the processes are listed.

    Returns:
        A warning if the setting does not apply to this host in this run; otherwise empty.
    """
    wanted = upstream_version(setting)
    other = sorted({own for own in found["server_packages"].values() if wanted and own != wanted})
    if upgrading and found["server_packages"]:
        replaced = set(_replaced_binaries(found["processes"], proc))
        for name, unit in found["units"].items():
            if unit["running"] and (other or name in replaced):
                unit["restart_reasons"].append(UPGRADED)
    if upgrading or not other:
        return ""
    return (
        f"ndb_common_package_version is {wanted}, but servers with NDB {' and '.join(other)} are installed and keep "
        "that version: run playbooks/upgrade.yml to upgrade them"
    )
