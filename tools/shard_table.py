"""The shards of tests/shards.toml, and the files that each one covers."""

from __future__ import annotations

import hashlib
import re
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from tools.shard_records import files_hash

_PYTEST = ("pytest", "--verbose", "--durations=0", "--durations-min=5")
# Every shard covers all other files, because nearly every playbook executes or reads most of the collection
_ONLY_IF_USED = (
    *(f"{directory}/*" for directory in (".ci", ".github", "bench", "changelogs", "docs", "molecule")),
    *(f"tests/{pattern}" for pattern in ("*.toml", "e2e/own/*", "e2e/test_*", "ndb/*", "unit/*")),
    "*.md",
    "*.rst",
)
_IMPORT = re.compile(r"^from (tests[\w.]*) import ([\w, ]*)", re.MULTILINE)
_QUOTED_PATH = re.compile(r'"([\w/.-]+\.\w+)"')


@dataclass(frozen=True)
class Shard:
    """A command that can run alone, and the variables that it runs with."""

    name: str
    command: tuple[str, ...]
    environment: Mapping[str, str]
    groups: tuple[str, ...]
    uses: tuple[str, ...]
    """Patterns of the paths that it covers besides those that all shards do."""

    @property
    def log(self) -> Path:
        return Path("build", f"{self.name}.log")

    @property
    def launches(self) -> Path:
        return Path("build", f"{self.name}.launches.tsv")

    def covers(self, path: str) -> bool:
        """Whether a change to this file calls for another run."""
        return _matches(path, self.uses) or not _matches(path, _ONLY_IF_USED)

    def hash_of(self, tree: str) -> str:
        """What a pass on a Git tree is recorded under."""
        tested = f"{self.command} {sorted(self.environment.items())} {files_hash(self.covers, tree)}"
        return hashlib.sha256(tested.encode()).hexdigest()


def read_shards(root: Path = Path()) -> list[Shard]:
    """Return the shards in the order in which they start. Those that are not `weekly` are in the group `release`."""
    shards = []
    for name, entry in tomllib.loads((root / "tests/shards.toml").read_text("utf-8")).items():
        command = ("make", "--no-print-directory", *entry["make"]) if "make" in entry else (*_PYTEST, *entry["pytest"])
        groups = tuple(entry.get("groups", ()))
        groups += () if "weekly" in groups else ("release",)
        uses = (*entry.get("uses", ()), *_test_files(root, entry.get("pytest", ())))
        shards.append(Shard(name, command, entry.get("environment", {}), groups, uses))
    return shards


def _matches(path: str, patterns: Sequence[str]) -> bool:
    return any(fnmatchcase(path, pattern) for pattern in patterns)


def _test_files(root: Path, selectors: Sequence[str]) -> list[str]:
    """The selected modules, their conftest.py, and the files that they import or name, directly or not."""
    modules = {selector.partition("::")[0] for selector in selectors}
    found = [*modules, *{str(Path(module).with_name("conftest.py")) for module in modules}]
    for file in found:
        if file.startswith("tests/") and file.endswith(".py"):
            text = (root / file).read_text(encoding="utf-8")
            used = {path for path in _QUOTED_PATH.findall(text) if not path.startswith("/")}
            for package, names in _IMPORT.findall(text):
                base = package.replace(".", "/")
                used |= {f"{base}.py", *(f"{base}/{name.strip()}.py" for name in names.split(","))}
            if '"docs/{' in text:  # the page's name is computed
                used |= {str(page.relative_to(root)) for page in root.glob("docs/*.md")}
            found.extend(path for path in used - set(found) if (root / path).is_file())
    return found
