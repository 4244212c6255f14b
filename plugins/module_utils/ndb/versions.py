# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The NDB upgrades that a running cluster can make in one step."""

from __future__ import annotations

import re
from collections.abc import Iterable

# For each step of the upgrade path, the release that upgrades to the next. Calendar versions (26.7, …) follow 9.7
_SERIES = ((7, 6), (8, 0), (8, 4), (9, 7))
# The LTS release that Oracle has announced as the next
_LAST_KNOWN = (28, 4)
_VERSION = re.compile(r"(\d+)\.(\d+)(?:\.(\d+))?")
# The oldest 8.0 release from which the MySQL manual supports an online upgrade to 8.4
_OLDEST = (8, 0, 19)


def _is_older(version: str, than: str) -> bool:
    """Whether a version is older than another. Patch levels are compared only if both have one."""
    own, other = ([number for number in numbers(one) or () if number is not None] for one in (version, than))
    return own[: len(other)] < other[: len(own)]


def release_step(version: str) -> int | None:
    """A version's position on MySQL's upgrade path (7.x, 8.0 to 8.3, 8.4, 9.x, later); None if it is no version."""
    found = numbers(version)
    if not found:
        return None
    major, minor, _patch = found
    if major < 8:
        return 0
    return min(major - 6, len(_SERIES)) if major > 8 else 2 if minor >= 4 else 1


def numbers(version: str) -> tuple[int, int, int | None] | None:
    """Parse a version, whose patch level is optional; None if it is not a version."""
    found = _VERSION.match(version)
    return (int(found[1]), int(found[2]), int(found[3]) if found[3] else None) if found else None


def is_too_old(version: str) -> bool:
    """Whether an 8.0 release must first be upgraded to a newer 8.0 release."""
    found = numbers(version)
    return found is not None and found[2] is not None and found[:2] == _OLDEST[:2] and found[2] < _OLDEST[2]


def _series_of(version: str) -> tuple[int, ...]:
    return tuple(number or 0 for number in (numbers(version) or ())[:2])


def _skipped_series(version: str, goal: int) -> str:
    """The first release that an upgrade to a step would skip; empty if there is none."""
    own = _series_of(version)
    skipped = (f"{major}.{minor}" for major, minor in _SERIES[1:goal] if own and own < (major, minor))
    return next(skipped, "")


def upgrade_warnings(running: Iterable[str], wanted: str) -> list[str]:
    """A warning for an upgrade to a series whose path Oracle had not published when this release was made."""
    goal = _series_of(wanted)
    earlier = sorted({version for version in running if () < _series_of(version) < goal})
    if not earlier or goal <= _LAST_KNOWN:
        return []
    return [
        f"the upgrade path from NDB {', '.join(earlier)} to {wanted} was not checked: SQL nodes do not start if it "
        "skips an LTS release, so compare it with the chapter Upgrade Paths of the MySQL manual"
    ]


def upgrade_problems(running: Iterable[str], wanted: str) -> list[str]:
    """Why a running cluster cannot move to a version in one step; empty if it can, or if a version is unknown.

    Args:
        running: versions of the running nodes.
        wanted: the target version.
    """
    goal = release_step(wanted)
    if goal is None:
        return []
    found: list[str] = []
    for version in sorted(set(running)):
        step = release_step(version)
        if between := _skipped_series(version, goal):
            found.append(
                f"NDB {version} is running and {wanted} is requested, expected {between} between them, because SQL "
                f"nodes cannot skip a release: upgrade to NDB {between} first, and to {wanted} in a later run"
            )
        elif step is not None and goal > step and is_too_old(version):
            found.append(
                f"NDB {version} is running and {wanted} is requested, expected 8.0.19 or newer before it: upgrade to "
                f"the newest NDB 8.0 first, and to {wanted} in a later run"
            )
        elif step is not None and _is_older(wanted, version):
            found.append(
                f"NDB {version} is running and {wanted} is requested, expected {version} or newer, because SQL nodes "
                "cannot be downgraded: choose the running release"
            )
    return found
