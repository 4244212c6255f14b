# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Text files that are collected within limits of time and size, with a list of what is missing."""

from __future__ import annotations

import base64
import json
import threading
import zlib
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field
from time import monotonic
from typing import TypeVar

_T = TypeVar("_T")
TRUNCATED = "[earlier lines omitted]\n"
_WORKERS = 16


@dataclass
class Evidence:
    """What one source contributes. The files may still contain secrets; `secrets` are those that the source stores."""

    files: dict[str, str] = field(default_factory=dict)
    problems: list[str] = field(default_factory=list)
    secrets: list[str] = field(default_factory=list)

    def gather(self, jobs: Mapping[str, Callable[[], _T]], deadline: float) -> dict[str, _T]:
        """Run jobs in parallel until a monotonic time. Return their results, and record a problem for each other."""
        waiting = iter(list(jobs.items()))
        results: dict[str, _T] = {}
        errors: dict[str, str] = {}

        def work() -> None:
            for name, job in waiting:
                if monotonic() >= deadline:
                    return
                try:
                    results[name] = job()
                except Exception as error:  # a broken system can fail in any way
                    errors[name] = " ".join(str(error).split())

        # Unlike an executor's threads, these do not delay the exit of the process when a job hangs
        workers = [threading.Thread(target=work, daemon=True) for _job in range(min(len(jobs), _WORKERS))]
        for worker in workers:
            worker.start()
        for worker in workers:
            worker.join(max(deadline - monotonic(), 0))
        done = {name: results[name] for name in jobs if name in results}
        self.problems += [f"{name}: {errors.get(name, 'timed out')}" for name in jobs if name not in done]
        return done

    def pack(self, max_bytes: int) -> str:
        """The compressed form for a module's result, with files of at most that size in total."""
        content = {**asdict(self), "files": fit(self.files, max_bytes)}
        return base64.b64encode(zlib.compress(json.dumps(content).encode())).decode()

    @classmethod
    def unpack(cls, packed: str) -> Evidence:
        """The inverse of `pack`."""
        return cls(**json.loads(zlib.decompress(base64.b64decode(packed))))


def shares(sizes: Mapping[str, int], total: int) -> dict[str, int]:
    """Divide a number of bytes: small files get all that they need, and large ones equal parts of the rest."""
    found: dict[str, int] = {}
    for name in sorted(sizes, key=sizes.__getitem__):
        found[name] = min(sizes[name], total // (len(sizes) - len(found)))
        total -= found[name]
    return found


def fit(files: Mapping[str, str], total: int) -> dict[str, str]:
    """The files, with the largest reduced to their last lines."""
    encoded = {name: text.encode(errors="replace") for name, text in files.items()}
    limits = shares({name: len(content) for name, content in encoded.items()}, total)
    return {name: last_lines(content, limits[name]) for name, content in encoded.items()}


def last_lines(content: bytes, limit: int) -> str:
    """At most that many bytes, in whole lines: half of a secret would not be recognized."""
    if len(content) <= limit:
        return content.decode(errors="replace")
    room = limit - len(TRUNCATED)
    return TRUNCATED + content[-room - 1 :].partition(b"\n")[2].decode(errors="replace") if room >= 0 else ""
