# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the deployment's files outside its own directories on drivers, clients and HopsFS NameNodes."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from ..vms.edits import Edit, content_of, is_directory
from .home_ssh import is_pair

HADOOP_LOGS = r"SecurityAuth-[\w-]+\.audit|(hadoop|fairscheduler-statedump)\.log"
"""The files that Hadoop's log4j.properties creates."""
_BENCHMARK_KEY_COMMENT = "benchmark utility"
_NAMED_FILES = ("etc/profile.d/lambdafs.sh", "etc/chrony/sources.d/lambdafs.sources")


def home_leftovers(home: Path, checksums: Sequence[str], api_key_id: str) -> Iterator[Edit]:
    """The files in the login user's home, apart from the SSH entries of `home_ssh.py`.

    Args:
        home: its path.
        checksums: those of the deployment's software, as `sha256:` and the hex digest.
        api_key_id: the part of OpenWhisk's system key before the colon; empty if there is none.
    """
    yield from _benchmark_key(home / ".ssh")
    properties = content_of(home / ".wskprops").decode(errors="replace")
    if api_key_id and re.search(rf"^AUTH={re.escape(api_key_id)}:", properties, re.MULTILINE):
        yield Edit(home / ".wskprops")
    jar = home / "BasicTest.jar"
    with suppress(FileNotFoundError):
        if jar.lstat().st_uid == 0 and checksum_of(jar) in checksums:
            yield Edit(jar)
    yield from _logs(home / ".hadoop/logs")


def host_leftovers(root: Path, links: Mapping[str, str]) -> Iterator[Edit]:
    """The files that root wrote.

    Args:
        root: the root directory.
        links: the target that each symbolic link has if it is ours.
    """
    yield from (Edit(root / name) for name in _NAMED_FILES if (root / name).is_file())
    yield from (Edit(Path(link)) for link, target in links.items() if target_of(link) == target)


def _benchmark_key(directory: Path) -> Iterator[Edit]:
    """Yield the deletion of the key pair generated for benchmarks, unless the user has replaced or authorized it."""
    private, public = directory / "id_rsa", directory / "id_rsa.pub"
    text = content_of(public).decode(errors="replace").strip()
    if text.split(None, 2)[2:] != [_BENCHMARK_KEY_COMMENT]:
        return
    if text.split()[1].encode() in content_of(directory / "authorized_keys"):
        return
    if is_pair(content_of(private), text):
        yield Edit(private)
    yield Edit(public)


def _logs(directory: Path) -> Iterator[Edit]:
    """Yield the deletion of Hadoop's empty logs, and of their directory if it holds nothing else.

    A directory that is a link is skipped, because it may lead to other people's logs.
    """
    if is_directory(directory.parent) and is_directory(directory):
        files = sorted(directory.iterdir())
        logs = [file for file in files if re.fullmatch(HADOOP_LOGS, file.name) and file.is_file()]
        empty = [file for file in logs if not file.lstat().st_size]
        yield from map(Edit, empty)
        if empty == files:
            is_alone = [*directory.parent.iterdir()] == [directory]
            yield from map(Edit, [directory, *([directory.parent] if is_alone else [])])


def checksum_of(path: Path) -> str:
    """Return a file's checksum as the settings write it: `sha256:` and the hex digest."""
    return f"sha256:{hashlib.sha256(content_of(path)).hexdigest()}"


def target_of(link: str) -> str:
    """Return the target of a symbolic link; empty if the path is not a readable link."""
    try:
        return os.readlink(link)  # noqa: PTH115 # the exact text, which Path would normalize
    except OSError:
        return ""
