"""Counts the AWS API requests that a lab has served, by action."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable
from pathlib import Path


def count(lines: Iterable[str]) -> Counter[str]:
    """Count requests by `service:action` in the lines of an API log; skips a line truncated by a crash."""
    found: Counter[str] = Counter()
    for line in lines:
        try:
            entry = json.loads(line)
        except ValueError:
            continue
        found[f"{entry['service'] or '?'}:{entry['action']}"] += 1
    return found


def read(log: Path) -> Counter[str]:
    """Request counts by `service:action`; empty if there is no log yet."""
    if not log.exists():
        return Counter()
    return count(log.read_text(encoding="utf-8").splitlines())


def reset(log: Path) -> None:
    """Reset the counts."""
    if log.exists():
        log.write_text("", encoding="utf-8")
