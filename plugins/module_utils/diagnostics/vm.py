# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Collects a VM's state, configuration and logs.

Paths are read from the installed units, so they are right even if the settings have changed since.
"""

from __future__ import annotations

import os
import re
import shlex
import subprocess
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from time import monotonic

from ..common.redaction import named_secrets
from ..file_system.hadoop_files import parse
from .evidence import Evidence, last_lines

_UNITS = ("zookeeper*.service", "ndb-*.service", "hopsfs-*.service", "lambdafs-*.service")
_PROFILE = "etc/profile.d/lambdafs.sh"
_JOURNAL = "journalctl --quiet --all --output=short-iso-precise --utc --lines=20000"
_COMMANDS = {
    "system/kernel.txt": "uname --all",
    "system/uptime.txt": "uptime",
    "system/memory.txt": "free --mebi",
    "system/disks.txt": "df --human-readable --local",
    "system/processes.txt": "ps -eo pid,user,etime,pcpu,rss,comm --sort=-rss",
    "system/ports.txt": "ss --listening --tcp --numeric --processes",
    "system/services.txt": "systemctl list-units --all --type=service --plain",
    "system/packages.txt": "dpkg-query --show",
    "system/archives.txt": "ls -l /opt",
    "journal/warnings.log": f"{_JOURNAL} --priority=warning",
}
# Where a unit or the profile names a directory, and the files to take from it
_REFERENCES = {
    r"QuorumPeerMain (\S+)/zoo\.cfg": ("zoo.cfg", "zoo.cfg.dynamic*"),
    r"--config-file=(\S+)/": ("*.ini",),
    r"--defaults-file=(\S+)/": ("my.cnf",),
    r"--configdir=(\S+)": ("ndb_*_cluster.log", "ndb_*_out.log"),
    r"RequiresMountsFor=(\S+)": ("ndb_*_error.log", "ndb_*_out.log", "ndb_*_trace.log.*"),
    r"export HADOOP_CONF_DIR='?([^'\n]+)": ("core-site.xml", "hdfs-site.xml", "ndb-config.properties", "hadoop-env.sh"),
}
_NEWEST = 10


def collect_vm(log_dir: Path, super_password_file: Path, max_bytes: int, seconds: float) -> Evidence:
    """Everything that can be read in that time."""
    evidence, root, deadline = Evidence(), Path("/"), monotonic() + seconds
    paths = evidence.gather({"files": lambda: list(find_files(root, log_dir))}, deadline - seconds / 2).get("files", [])
    journals = {f"journal/{unit.stem}.log": f"{_JOURNAL} --unit={shlex.quote(unit.name)}" for unit in _units(root)}
    stores = [super_password_file, *(p for p in paths if p.suffix == ".properties")]
    secrets = evidence.gather({str(path): partial(_secrets, path) for path in stores if path.is_file()}, deadline)
    evidence.secrets = [secret for found in secrets.values() for secret in found]
    jobs: dict[str, Callable[[], str]] = {
        **{name: partial(_output, line, max_bytes, seconds) for name, line in {**journals, **_COMMANDS}.items()},
        **{f"files{os.path.normpath(path)}": partial(_end_of, path, max_bytes) for path in paths},
    }
    evidence.files = evidence.gather(jobs, deadline)
    return evidence


def find_files(root: Path, log_dir: Path) -> Iterator[Path]:
    """The configuration files and logs that exist in a file system."""
    yield from _newest(root, ("usr/lib/os-release", "var/log/cloud-init-output.log"))
    yield from _newest(log_dir, ("*.log",))
    for path in [*_units(root), *_newest(root, (_PROFILE,))]:
        yield path
        text = path.read_text(encoding="utf-8", errors="replace")
        for reference, patterns in _REFERENCES.items():
            for directory in re.findall(reference, text):
                yield from _newest(root / directory.lstrip("/"), patterns)


def _units(root: Path) -> list[Path]:
    return list(_newest(root / "etc/systemd/system", _UNITS))


def _newest(directory: Path, patterns: Sequence[str]) -> Iterator[Path]:
    """Links are skipped, because a service's user could point one at a file that only root may read."""
    for pattern in patterns:
        files = [path for path in directory.glob(pattern) if path.is_file() and not path.is_symlink()]
        yield from sorted(files, key=lambda path: path.stat().st_mtime)[-_NEWEST:]


def _secrets(path: Path) -> list[str]:
    text = path.read_text(encoding="utf-8", errors="replace")
    return named_secrets(parse(text, "properties")) if path.suffix == ".properties" else [text]


def _end_of(path: Path, limit: int) -> str:
    with path.open("rb") as stream:
        stream.seek(max(path.stat().st_size - limit - 1, 0))
        return last_lines(stream.read(), limit)


def _output(command: str, limit: int, seconds: float) -> str:
    done = subprocess.run(  # pylint: disable=ansible-bad-function
        shlex.split(command), stdin=subprocess.DEVNULL, capture_output=True, timeout=seconds, check=False
    )
    if done.returncode and not done.stdout:
        raise OSError(f"{command} exited with {done.returncode}: {done.stderr.decode(errors='replace')}")
    return last_lines(done.stdout + done.stderr, limit)
