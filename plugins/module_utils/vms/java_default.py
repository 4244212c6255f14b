# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps a host's default Java while a package installs another, which Debian's alternatives would prefer if newer."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import PurePosixPath


def automatic_selections(selections: str) -> dict[str, str]:
    """The Java programs that a package could replace, with their paths, in `update-alternatives --get-selections`."""
    found = {row[0]: row[1:] for row in (line.split(None, 2) for line in selections.splitlines()) if len(row) == 3}
    homes = ["/usr/lib/jvm/"]
    if "java" in found:
        home = re.sub(r"(/jre)?/bin$", "", str(PurePosixPath(found["java"][1]).parent))
        homes += [] if home in ("", "/usr", "/usr/local") else [f"{home}/"]
    return {
        name: path
        for name, (mode, path) in found.items()
        if mode == "auto" and (name == "java" or path.startswith(tuple(homes)))
    }


def is_best(query: str) -> bool:
    """Whether automatic mode would select the current program, by the output of `update-alternatives --query`."""
    fields = dict(re.findall(r"^(Best|Value): (.*)$", query, re.MULTILINE))
    return "Best" in fields and fields["Best"] == fields.get("Value")


@contextmanager
def default_held(run: Callable[..., str]) -> Iterator[None]:
    """Select the current programs manually for a while. `run` calls update-alternatives and returns its output."""
    held = []
    try:
        for name, path in automatic_selections(run("--get-selections")).items():
            run("--set", name, path)
            held.append(name)
        yield
    finally:
        for name in held:
            if is_best(run("--query", name)):
                run("--auto", name)
