"""The minutes that the shards take, in tests/durations.toml."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from pathlib import Path

FILE = Path("tests/durations.toml")
_HEADINGS = {
    "measured": "# Minutes of each shard's last pass, on 2 cores beside one other shard. `make durations` writes them",
    "estimated": "# Guesses for the shards that have no measurement. `make durations` replaces them",
}

Durations = dict[str, dict[str, float]]
"""The minutes of each shard, under `measured` or under `estimated`."""


def read_durations(root: Path = Path()) -> Durations:
    """Return the durations of a checkout."""
    return tomllib.loads((root / FILE).read_text(encoding="utf-8"))


def with_measurements(durations: Durations, seconds: Mapping[str, int]) -> Durations:
    """Return the durations with these measurements in place of earlier ones and of estimates."""
    return {
        "measured": durations["measured"] | {name: round(value / 60, 1) for name, value in seconds.items()},
        "estimated": {name: minutes for name, minutes in durations["estimated"].items() if name not in seconds},
    }


def write_durations(durations: Durations) -> None:
    """Write the file, with the shards in alphabetical order."""
    tables = [
        [heading, f"[{kind}]", *(f"{name} = {minutes}" for name, minutes in sorted(durations[kind].items()))]
        for kind, heading in _HEADINGS.items()
    ]
    FILE.write_text("\n\n".join(map("\n".join, tables)) + "\n", encoding="utf-8")
