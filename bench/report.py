"""Prints what bench/run.sh measured: seconds and AWS requests, beside those of another commit where there are any."""

from __future__ import annotations

import json
import os
import re
import sys
from dataclasses import dataclass
from pathlib import Path

from rich.console import Console
from rich.table import Table

WORK = {
    "first": "site.yml from an empty account",
    "site": "site.yml, nothing to do",
    "ndb": "site.yml --tags ndb, nothing to do",
    "status": "status.yml",
    "refused": "a setting that is refused",
    "clients": "site.yml, nothing to do, with clients",
}


@dataclass(frozen=True)
class Measurement:
    """One kind of run: its median in seconds, its seconds of processor time, and the AWS requests of one run."""

    median: float
    processor: float
    requests: float


def requests(text: str) -> int:
    """The total out of what `python -m lab calls` printed, which is its last number."""
    return int(re.findall(r"\d+", text)[-1])


def read(folder: Path, name: str) -> Measurement | None:
    """The measurement of this name, if it was made."""
    path = folder / f"{name}.json"
    if not (folder / f"{name}.calls").exists():
        return None
    (result,) = json.loads(path.read_text(encoding="utf-8"))["results"]
    total = requests((folder / f"{name}.calls").read_text(encoding="utf-8"))
    return Measurement(result["median"], result["user"] + result["system"], total / len(result["times"]))


def vms(folder: Path, name: str) -> int:
    """How many VMs the recap of a measurement's runs names."""
    hosts = re.findall(r"^(\S+) +: ok=", (folder / f"{name}.log").read_text(encoding="utf-8"), re.MULTILINE)
    return len(set(hosts) - {"localhost"})


def main() -> None:
    """Print the table."""
    folder = Path(sys.argv[1])
    columns = ("run", "seconds", "of processor", "AWS requests", "base: seconds", "requests", "seconds / base")
    table = Table(*columns, title="Lab, one machine", title_justify="left")
    for name, title in WORK.items():
        now, base = read(folder, name), read(folder, f"base-{name}")
        if now is not None:
            beside = (f"{base.median:.1f}", f"{base.requests:.0f}", f"{now.median / base.median:.2f}") if base else ()
            table.add_row(title, f"{now.median:.1f}", f"{now.processor:.1f}", f"{now.requests:.0f}", *beside)
    console = Console(width=120)
    console.print(table)
    first, site, clients = (read(folder, name) for name in ("first", "site", "clients"))
    chain = sum(float(os.environ[f"LAMBDAFS_LAB_{wait}_SECONDS"]) for wait in ("CLUSTER", "EKS"))
    if first and chain:
        console.print(f"The first run took {first.median / chain:.2f} times the {chain:.0f} s of cluster and nodes")
    if site and clients:
        more = vms(folder, "clients") / vms(folder, "site")
        console.print(f"With {more:.1f} times the VMs a rerun took {clients.median / site.median:.1f} times as long")


if __name__ == "__main__":
    main()
