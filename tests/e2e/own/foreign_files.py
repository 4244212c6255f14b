"""Files of a machine's owner, in every directory that a deployment has created or written to."""

from __future__ import annotations

import shlex
from collections.abc import Iterable
from fnmatch import fnmatchcase
from functools import partial
from pathlib import PurePosixPath

from lab.own_machines import HOME
from tests.e2e.own.own_machines import HOSTS, Researcher
from tests.e2e.own.snapshots import STAYING, Snapshot, differences

NAMES = ("notes.txt", "lambdafs.old", "ndb_1_thesis.log", "snapshot.1.mine", "dump.sql", "zoo.cfg.bak")
"""An ordinary name, and some that resemble those of the deployment."""
REPLACED_JAR = "/opt/hadoop-lambdafs-*/share/hadoop/hdfs/hadoop-hdfs-[0-9]*.jar"
_REPLACED = (REPLACED_JAR, "*/BasicTest.jar", "*/server-key.pem")
"""The deployment's files that the owner overwrites on the first host."""
_TEXT = "the owner's"


def plant(user: Researcher, host: str, before: Snapshot) -> list[str]:
    """Create the files, where the host differs from the snapshot. Returns their paths."""
    of_others = [pattern for pattern in STAYING if "lambdafs" not in pattern]
    # systemd deletes a service's private /tmp when it stops
    changed = differences(before, partial(user.on, host), [*of_others, "*/tmp/systemd-private-*"])
    directories = set()
    for name, (_earlier, now) in changed.items():
        if name.startswith("/") and now:
            directories |= {str(PurePosixPath(name).parent), *([name] if now.startswith("d ") else [])}
    paths = [str(PurePosixPath(directory, name)) for directory in sorted(directories) for name in NAMES]
    if host == HOSTS[0]:
        paths += [name for name in changed if any(fnmatchcase(name, pattern) for pattern in _REPLACED)]
    _for_each(user, host, paths, f'echo {shlex.quote(_TEXT)} > "$path"')
    return paths


def damaged(user: Researcher, host: str, paths: Iterable[str]) -> list[str]:
    """Those of the planted files that are gone or have another content."""
    test = f'read -r text < "$path" && [ "$text" = {shlex.quote(_TEXT)} ] || echo "$path"'
    return _for_each(user, host, paths, test).splitlines()


def with_their_directories(paths: Iterable[str]) -> set[str]:
    """The names that the files, and the directories which stay for them, have in a snapshot."""
    return {name for path in paths for name in (path, f"{path} content", *map(str, PurePosixPath(path).parents))}


def _for_each(user: Researcher, host: str, paths: Iterable[str], command: str) -> str:
    """Root cannot access the home. An argument holds at most 128 KiB."""
    everywhere = sorted(paths)
    in_home = [path for path in everywhere if path.startswith(f"{HOME}/")]
    others = [path for path in everywhere if not path.startswith(f"{HOME}/")]
    return "".join(
        run(host, f"set -e; for path in {shlex.join(group[start : start + 500])}; do {command}; done")
        for run, group in ((user.logged_in, in_home), (user.on, others))
        for start in range(0, len(group), 500)
    )
