# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspects the ZooKeeper server on a VM: installation, configuration on disk, data and running process."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass
from importlib.util import find_spec
from pathlib import Path
from shutil import which
from typing import Any

from ..vms.processes import unit_of
from ..vms.state import (
    changed_files,
    is_running,
    is_settled,
    memory_mb,
    parse_properties,
    process_reasons,
    read_text,
    started_command,
    user_exists,
)
from ..vms.unit_drift import unit_drift
from . import settings
from .members import parse_members

PACKAGE_JARS = ("/usr/share/java/zookeeper.jar", "/usr/share/java/slf4j-simple.jar")
# The admin server needs this jar, which is not on the package's class path
SERVLET_JAR = "/usr/share/java/servlet-api.jar"
UNIT = "zookeeper.service"
EXPORTER_UNIT = "zookeeper-exporter.service"
UNIT_DIR = Path("/etc/systemd/system")
RUN_DIR = Path("/run/zookeeper")
EXPORTER_RUN_DIR = Path("/run/zookeeper-exporter")
_SERVER_CLASSES = ("QuorumPeerMain", "ZooKeeperServerMain")


@dataclass(frozen=True)
class Layout:
    """The installation method and the paths on the VM. `is_unpacked` is false if `archive_home` is incomplete."""

    method: str
    preinstalled_home: Path
    archive_home: Path
    conf_dir: Path
    data_dir: Path
    log_dir: Path
    exporter: Path
    user: str
    is_unpacked: bool = True


@dataclass(frozen=True)
class Installation:
    """A ZooKeeper installation.

    `classpath` is the Java class path without the configuration directory; `version` is empty if it is not installed.
    """

    method: str
    home: str
    installed: bool
    classpath: str
    prometheus_provider: bool
    version: str = ""


@dataclass(frozen=True)
class Data:
    """The server's data: `epoch` of the last quorum it belonged to; `blank` if it never belonged to one.

    `logs_alone` means that there are transaction logs but no snapshot, which ZooKeeper 3.4 can leave behind. Later
    versions treat that as corruption and do not start.
    """

    epoch: int
    blank: bool
    id: int | None
    logs_alone: bool = False


@dataclass(frozen=True)
class Configuration:
    """The configuration on disk; `members` are the server lines of the dynamic file, if there is one."""

    exists: bool
    members: list[str]
    member_ids: list[int]


def find_installation(layout: Layout) -> Installation:
    """Resolve the installation for the method; `auto` prefers a preinstalled one to the Debian package."""
    method = layout.method
    if method == "auto":
        method = "preinstalled" if (layout.preinstalled_home / "bin/zkServer.sh").exists() else "package"
    if method == "package":
        return Installation(
            method=method,
            home="/usr/share/zookeeper",
            installed=all(Path(jar).exists() for jar in PACKAGE_JARS),
            version=version_of([Path(PACKAGE_JARS[0])]),
            classpath=":".join([*PACKAGE_JARS, SERVLET_JAR]),
            prometheus_provider=False,
        )
    home = layout.preinstalled_home if method == "preinstalled" else layout.archive_home
    return Installation(
        method=method,
        home=str(home),
        installed=(method == "preinstalled" or layout.is_unpacked) and any(home.glob("lib/zookeeper-[0-9]*.jar")),
        # ZooKeeper 3.4 has its jar in the home directory
        version=version_of([*home.glob("lib/zookeeper-[0-9]*.jar"), *home.glob("zookeeper-[0-9]*.jar")]),
        classpath=f"{home}/conf:{home}/lib/*",
        prometheus_provider=any(home.glob("lib/zookeeper-prometheus-metrics-*.jar")),
    )


def version_of(jars: Iterable[Path]) -> str:
    """The ZooKeeper version from the name of its jar, following links; empty if there is none."""
    names = (re.match(r"zookeeper-([\d.]*\d)", jar.resolve().name) for jar in jars if jar.exists())
    return next((name[1] for name in names if name), "")


def package_version(policy: str) -> str:
    """APT's candidate version of a package, without the Debian revision; empty if there is none.

    Args:
        policy: the output of `apt-cache policy`.
    """
    found = re.search(r"^\s+Candidate: (?:\d+:)?([\d.]*\d)", policy, re.MULTILINE)
    return found[1] if found else ""


def read_data(data_dir: Path, log_dir: Path) -> Data:
    """The state of the data directories.

    Raises:
        ValueError: an epoch or ID file does not contain a number.
    """
    epoch = read_number(data_dir / "version-2/currentEpoch") or 0
    directories = {data_dir / "version-2", log_dir / "version-2"}
    logs, snapshots = (
        {path.name for directory in directories for path in directory.glob(pattern)}
        for pattern in ("log.*", "snapshot.*")
    )
    return Data(
        epoch=epoch,
        blank=epoch == 0 and not logs | snapshots - {"snapshot.0"},
        id=read_number(data_dir / "myid"),
        logs_alone=bool(logs) and not snapshots,
    )


def read_number(path: Path) -> int | None:
    """The number in a file, or None if the file does not exist.

    Raises:
        ValueError: the file does not contain a number.
    """
    text = read_text(path)
    if text is None:
        return None
    if not text.strip().isdigit():
        raise ValueError(f"{path} contains {text.strip()!r}, expected a number")
    return int(text)


def read_configuration(zoo_cfg: Path) -> Configuration:
    """The membership that zoo.cfg points to."""
    text = read_text(zoo_cfg)
    if text is None:
        return Configuration(exists=False, members=[], member_ids=[])
    dynamic = settings.parse(text).get(settings.DYNAMIC_FILE_KEY)
    members = parse_members(read_text(Path(dynamic)) or "") if dynamic else ()
    return Configuration(
        exists=True, members=[member.line for member in members], member_ids=[member.id for member in members]
    )


def restart_reasons(started_dir: Path, zoo_cfg: Path, unit_file: Path) -> list[str]:
    """How the files on disk differ from those that the running server was started with.

    Args:
        started_dir: where the unit copies zoo.cfg and itself before each start; systemd removes it at a stop.
        zoo_cfg: the configuration on disk.
        unit_file: the unit on disk.
    """
    started = settings.parse(read_text(started_dir / zoo_cfg.name) or "")
    reasons = settings.differences(started, settings.parse(read_text(zoo_cfg) or ""))
    return reasons + changed_files(started_dir, [unit_file])


def foreign_pids(proc: Path, own_pid: int, own_unit: str | None = None) -> list[int]:
    """Processes that run a ZooKeeper server which the unit did not start.

    A server that keeps failing gets a new PID every few seconds, so the processes of `own_unit` are skipped too.
    """
    found: list[int] = []
    for process in proc.glob("[0-9]*"):
        with suppress(FileNotFoundError, ProcessLookupError):  # ended meanwhile
            words = (process / "cmdline").read_bytes().split(b"\0")
            names = {word.decode("utf-8", "replace").rpartition(".")[2] for word in words}
            if names & set(_SERVER_CLASSES) and int(process.name) != own_pid and unit_of(process) != own_unit:
                found.append(int(process.name))
    return sorted(found)


def _foreign_unit(unit: Mapping[str, str]) -> str:
    """The file of a zookeeper.service that ours would override, such as the init script of the package zookeeperd."""
    file = unit.get("SourcePath") or unit.get("FragmentPath", "")
    return "" if file == str(UNIT_DIR / UNIT) else file


def describe_server(
    layout: Layout, run: Callable[[Sequence[str]], str], restart_asked_ago: float = 0
) -> dict[str, Any]:
    """Gather the facts that the role needs about the server, as a module returns them.

    Args:
        layout: the installation method and locations.
        run: returns the standard output of a command.
        restart_asked_ago: seconds since a restart was requested, or 0 if none was.

    Raises:
        ValueError: a file is malformed.
    """
    unit = parse_properties(run(["systemctl", "show", UNIT]))
    exporter = parse_properties(run(["systemctl", "show", EXPORTER_UNIT]))
    installation = find_installation(layout)
    apt = which("apt-get") is not None
    version = installation.version
    if installation.method == "package" and not installation.installed and apt:
        version = package_version(run(["apt-cache", "policy", "zookeeper"]))
    zoo_cfg = layout.conf_dir / "zoo.cfg"
    return {
        **asdict(installation),
        "version": version,
        "data": asdict(read_data(layout.data_dir, layout.log_dir)),
        "configuration": asdict(read_configuration(zoo_cfg)),
        "running": is_running(unit),
        # The JVM options are removed, because they may hold secrets
        "command": re.sub(" -.* -cp ", " -cp ", started_command(RUN_DIR, UNIT)) if is_running(unit) else "",
        "started_at": unit.get("ExecMainStartTimestamp", ""),
        "restart_reasons": (
            restart_reasons(RUN_DIR, zoo_cfg, UNIT_DIR / UNIT) + process_reasons(unit, restart_asked_ago)
            if is_running(unit)
            else []
        ),
        "unit_loaded": unit.get("LoadState") == "loaded",
        "settled": is_settled(unit),
        "drift": unit_drift(UNIT, unit) + unit_drift(EXPORTER_UNIT, exporter),
        "exporter_restart_reasons": (
            changed_files(EXPORTER_RUN_DIR, [UNIT_DIR / EXPORTER_UNIT, layout.exporter]) if is_running(exporter) else []
        ),
        "exporter_loaded": exporter.get("LoadState") == "loaded",
        "exporter_settled": is_settled(exporter),
        "foreign_unit": _foreign_unit(unit),
        "foreign_pids": foreign_pids(
            Path("/proc"), int(unit.get("MainPID") or 0), None if _foreign_unit(unit) else UNIT
        ),
        "memory_mb": memory_mb(),
        "java": which("java") or "",
        "kazoo": find_spec("kazoo") is not None,
        "user_exists": user_exists(layout.user),
        "apt": apt,
    }
