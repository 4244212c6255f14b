"""Which shard of the tests has passed on which files."""

from __future__ import annotations

import os
import subprocess
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory


def tree_hash() -> str:
    """Return Git's hash of the checkout's files, with uncommitted changes. Without any, it is that of HEAD's tree."""
    with TemporaryDirectory() as directory:
        environment = os.environ | {"GIT_INDEX_FILE": str(Path(directory, "index"))}
        for command in (("read-tree", "HEAD"), ("add", "--all")):
            subprocess.run(["git", *command], env=environment, check=True)
        return subprocess.check_output(["git", "write-tree"], env=environment, text=True).strip()


@dataclass(frozen=True)
class Pass:
    """One successful run of a shard."""

    tree: str
    seconds: int


@dataclass(frozen=True)
class Records:
    """A file SHARD/TREE for each pass, which holds its duration in seconds."""

    directory: Path

    @classmethod
    def of_user(cls) -> Records:
        """Return the records that all checkouts of this user share."""
        return cls(Path(os.environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state", "lambdafs-shards"))

    def add(self, tree: str, shard: str, seconds: float) -> None:
        (self.directory / shard).mkdir(parents=True, exist_ok=True)
        unfinished = self.directory / f"{shard}.{os.getpid()}"
        unfinished.write_text(f"{seconds:.0f}\n", encoding="ascii")
        unfinished.replace(self.directory / shard / tree)

    def discard(self, tree: str, shard: str) -> None:
        (self.directory / shard / tree).unlink(missing_ok=True)

    def last(self, shard: str, tree: str) -> Pass | None:
        """Return the pass on this tree, or else the newest on another."""
        files = (self.directory / shard).glob("*")
        found = max(files, key=lambda file: (file.name == tree, file.stat().st_mtime_ns), default=None)
        return None if found is None else Pass(found.name, int(found.read_text(encoding="ascii")))
