# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a benchmark writes on a host: the files of its run directory, and the utility's results."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from ..common.advice import abridged
from ..vms.edits import is_directory

RUN_DIR = "/var/tmp/lambdafs-benchmark"  # noqa: S108 - each run creates it again
MARK = "created-by-lambdafs.cluster"
_FILES = ("benchmark_namenodes.py", "plan.json", "paths.txt", "outcome.json", "outcome.new")
# One of these identifies a run directory, so they are deleted last. 0.10.0 and earlier wrote no mark
_PROOFS = ("leader.log", "follower.log", "benchmark_leader.py", MARK)
_SHOWN = 5


def _is_file(path: Path) -> bool:
    return path.is_file() and not path.is_symlink()


def run_paths(directory: Path) -> list[Path]:
    """The paths of a run that exist, each before its directory. No link is followed or listed."""
    if not is_directory(directory):
        return []
    proofs = list(filter(_is_file, (directory / name for name in _PROOFS)))
    if not proofs and any(directory.iterdir()):
        return []
    caches = list(filter(is_directory, [directory / "__pycache__"]))
    files = [directory / name for name in _FILES]
    files += [file for cache in caches for file in cache.glob("benchmark_namenodes.*.pyc")]
    return [*filter(_is_file, files), *caches, *proofs, directory]


def plan_removal(directory: Path) -> tuple[list[Path], str]:
    """The paths to delete, in that order, and why the directory stays, if it does."""
    own = run_paths(directory)
    if own:
        others = sorted({entry for path in own if path.is_dir() for entry in path.iterdir()} - {*own})
    else:
        others = [directory] if directory.exists() or directory.is_symlink() else []
    if not others:
        return own, ""
    return [path for path in own if all(path not in other.parents for other in others)], (
        f"Found {abridged(list(map(str, others)), _SHOWN)}, which no benchmark has written; expected only a "
        f"benchmark's files in {directory}: move that away before the next benchmark"
    )


def result_files(directory: Path, outputs: Iterable[str]) -> list[str]:
    """The files below these subdirectories of the utility's, relative to it. The leader's key is a hidden one."""
    found = (file for output in outputs for file in (directory / output).rglob("[!.]*"))
    return sorted(str(file.relative_to(directory)) for file in found if _is_file(file))
