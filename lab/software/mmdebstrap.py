"""Debian root file systems, created by mmdebstrap: VMs boot from them, and programs are built in them."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from lab import commands
from lab.report import Report

_KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")
_KEYS = Path(__file__).resolve().with_name("debian-archive.asc")
"""The keys of Debian 12 and 13: an older distribution's keyring package does not have them."""
_OPTIONS = (
    "--mode=root",
    "--aptopt=APT::Install-Recommends false",
    "--aptopt=Acquire::Languages none",
    "--dpkgopt=force-unsafe-io",
    "--dpkgopt=path-exclude=/usr/share/doc/*",
)


EXTRACT = ("--variant=extract",)
"""Unpack the packages and all that they depend on, and install nothing."""
INSTALL = ("--variant=minbase",)


def create(
    suite: str, target: Path, packages: Iterable[str], on_line: Callable[[str], None], *options: str, scratch: Path
) -> None:
    """Create a root file system.

    Args:
        suite: Debian's name of the release, such as `trixie`.
        target: where it is written; an option selects the format.
        packages: what it contains besides the essential packages.
        on_line: called with each line that mmdebstrap prints.
        options: more options of mmdebstrap.
        scratch: a directory on a disk to build in, since /tmp may be in memory.

    Raises:
        LabError: it could not be created.
    """
    with _keys() as keys:
        # In its own mount namespace, so that a killed run leaves no mounts behind
        command = [
            "unshare",
            "--mount",
            "mmdebstrap",
            *_OPTIONS,
            f"--keyring={keys}",
            f"--include={','.join(packages)}",
            *options,
        ]
        commands.stream(
            [*command, suite, str(target), "--verbose"],
            on_line,
            "check that apt can reach its Debian mirror, then run again",
            environment={**os.environ, "TMPDIR": str(scratch)},
        )


def once(suite: str, target: Path, packages: Sequence[str], report: Report, *options: str) -> Path:
    """Create a root file system as a directory, unless it exists; returns `target`.

    Args:
        report: called with one line for each step, and whether it is a detail.
        options: more options of mmdebstrap, such as `EXTRACT`.

    Raises:
        LabError: it could not be created.
    """
    if target.exists():
        return target
    report(f"fetching {', '.join(packages)} from Debian {suite}")
    partial = target.with_name(f".{target.name}")
    shutil.rmtree(partial, ignore_errors=True)
    create(
        suite,
        partial,
        packages,
        lambda line: report(line, detail=True),
        "--format=directory",
        *options,
        scratch=target.parent,
    )
    partial.rename(target)
    return target


def step(line: str) -> tuple[str, bool] | None:
    """The progress message for a line of mmdebstrap's output and whether it is a detail, or None."""
    if line.startswith("I: "):
        return line[3:], False
    if line.startswith(("Unpacking ", "Setting up ", "Get:")):
        return line.rstrip(" ."), True
    return None


@contextmanager
def _keys() -> Iterator[Path]:
    """A directory with this machine's and the lab's Debian archive keys, readable by apt's own user."""
    with tempfile.TemporaryDirectory(prefix="lambdafs-lab-keys-", dir="/tmp") as name:
        directory = Path(name)
        directory.chmod(0o755)
        for source in (_KEYRING, _KEYS):
            if source.exists():
                shutil.copyfile(source, directory / source.name)
                (directory / source.name).chmod(0o644)
        yield directory
