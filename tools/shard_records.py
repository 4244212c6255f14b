"""Which shard of the tests has passed on which files, and which tasks it executed."""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory


def files_hash(covers: Callable[[str], bool], tree: str) -> str:
    """Return a hash of the names, modes and contents of the covered files in a Git tree."""
    entries = subprocess.check_output(["git", "ls-tree", "-r", "-z", tree], text=True).split("\0")[:-1]
    return hashlib.sha256("\0".join(one for one in entries if covers(one.partition("\t")[2])).encode()).hexdigest()


def tree_hash() -> str:
    """Return Git's hash of the checkout's files, with uncommitted changes. Without any, it is that of HEAD's tree."""
    with TemporaryDirectory() as directory:
        environment = os.environ | {"GIT_INDEX_FILE": str(Path(directory, "index"))}
        for command in (("read-tree", "HEAD"), ("add", "--all")):
            subprocess.run(["git", *command], env=environment, check=True)
        return subprocess.check_output(["git", "write-tree"], env=environment, text=True).strip()


@dataclass(frozen=True)
class Recorder:
    """A directory to which Ansible writes what it runs, if it is in ANSIBLE_CALLBACK_PLUGINS."""

    directory: Path

    @property
    def tasks(self) -> Path:
        return self.directory / "tasks"

    def launches(self) -> str:
        """Return a table of the launches of ansible-playbook, in the order of their starts."""
        lines = sorted(file.read_text(encoding="utf-8") for file in self.directory.glob("launches/*"))
        return "".join(["start\tseconds\tplaybook\ttags\tskipped tags\tmode\n", *lines])


@contextmanager
def task_recorder() -> Iterator[Recorder]:
    """A temporary directory with the callback of task_recorder.py."""
    with TemporaryDirectory() as name:
        recorder = Recorder(Path(name))
        callback = Path(shutil.copy(Path(__file__).with_name("task_recorder.py"), name))
        launches = recorder.directory / "launches"
        launches.mkdir()
        recorder.tasks.touch()
        # Some tests run as another user
        for path, mode in ((recorder.directory, 0o755), (callback, 0o644), (recorder.tasks, 0o666), (launches, 0o1777)):
            path.chmod(mode)
        yield recorder


@dataclass(frozen=True)
class Pass:
    """One successful run of a shard."""

    files: str
    seconds: int


@dataclass(frozen=True)
class Records:
    """A file SHARD/HASH for each pass, which holds its duration in seconds, and SHARD.tasks for all its passes."""

    directory: Path

    @classmethod
    def of_user(cls) -> Records:
        """Return the records that all checkouts of this user share."""
        return cls(Path(os.environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state", "lambdafs-shards"))

    def add(self, files: str, shard: str, seconds: float) -> None:
        (self.directory / shard).mkdir(parents=True, exist_ok=True)
        unfinished = self.directory / f"{shard}.{os.getpid()}"
        unfinished.write_text(f"{seconds:.0f}\n", encoding="ascii")
        unfinished.replace(self.directory / shard / files)

    def add_tasks(self, shard: str, tasks: Path) -> None:
        """Add the tasks of a `Recorder` to those of earlier passes."""
        self.directory.mkdir(parents=True, exist_ok=True)
        with (self.directory / f"{shard}.tasks").open("a+", encoding="utf-8") as known:
            known.seek(0)
            known.writelines(sorted(set(tasks.read_text(encoding="utf-8").splitlines(keepends=True)) - set(known)))

    def tasks(self) -> set[str]:
        return {line for file in self.directory.glob("*.tasks") for line in file.read_text("utf-8").splitlines()}

    def discard(self, files: str, shard: str) -> None:
        (self.directory / shard / files).unlink(missing_ok=True)

    def has(self, files: str, shard: str) -> bool:
        return (self.directory / shard / files).exists()

    def last(self, files: str, shard: str) -> Pass | None:
        """Return the pass on the files with this hash, or else the newest on others."""
        passes = (self.directory / shard).glob("*")
        found = max(passes, key=lambda one: (one.name == files, one.stat().st_mtime_ns), default=None)
        return None if found is None else Pass(found.name, int(found.read_text(encoding="ascii")))
