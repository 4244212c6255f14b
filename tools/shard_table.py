"""The shards of tests/shards.toml, and the files that each one covers."""

from __future__ import annotations

import hashlib
import re
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from tools.shard_records import files_hash

# Tests of a module build on each other, so the first failure ends the shard
_PYTEST = ("pytest", "--verbose", "--exitfirst", "--durations=0", "--durations-min=5")
_IMPORT = re.compile(r"^from (tests[\w.]*) import ([\w, ]*)", re.MULTILINE)
_PLAYBOOK = re.compile(r"tests/[\w/]+\.yml")


@dataclass(frozen=True)
class Shard:
    """A command that can run alone, the groups that it belongs to, and the patterns of the paths that it covers."""

    name: str
    command: tuple[str, ...]
    groups: tuple[str, ...]
    patterns: tuple[str, ...]

    @property
    def log(self) -> Path:
        return Path("build", f"{self.name}.log")

    def covers(self, path: str) -> bool:
        """Whether a change to this file calls for another run. A README counts only if all files do."""
        patterns = {"*"}.intersection(self.patterns) if path.endswith("README.md") else self.patterns
        return any(fnmatchcase(path, pattern) for pattern in patterns)

    def hash_of(self, tree: str) -> str:
        """What a pass on a Git tree is recorded under."""
        return hashlib.sha256(f"{self.command} {files_hash(self.covers, tree)}".encode()).hexdigest()


def read_shards(root: Path = Path()) -> list[Shard]:
    """Return the shards in the order in which they start. Those that are not `weekly` are in the group `release`."""
    table, areas = (tomllib.loads((root / f"tests/{name}.toml").read_text("utf-8")) for name in ("shards", "areas"))
    shards = []
    for name, entry in table.items():
        command = ("make", "--no-print-directory", *entry["make"]) if "make" in entry else (*_PYTEST, *entry["pytest"])
        groups = tuple(entry.get("groups", ()))
        patterns = [pattern for one in entry.get("covers", ["*"]) for pattern in areas.get(one, [one])]
        patterns += _test_files(root, entry.get("pytest", ()))
        shards.append(Shard(name, command, groups if "weekly" in groups else (*groups, "release"), tuple(patterns)))
    return shards


def _test_files(root: Path, selectors: Sequence[str]) -> list[str]:
    """The selected modules, their conftest.py, and the helpers and playbooks that they use, directly or not."""
    modules = {selector.partition("::")[0] for selector in selectors}
    found = [*modules, *{str(Path(module).with_name("conftest.py")) for module in modules}]
    for file in found:
        text = (root / file).read_text(encoding="utf-8")
        used = set(_PLAYBOOK.findall(text))
        for package, names in _IMPORT.findall(text):
            base = package.replace(".", "/")
            used |= {f"{base}.py", *(f"{base}/{name.strip()}.py" for name in names.split(","))}
        found.extend(path for path in used - set(found) if (root / path).is_file())
    return found
