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

RERUNS = {
    "site": "site.yml, nothing to do",
    "ndb": "site.yml --tags ndb, nothing to do",
    "status": "status.yml",
    "refused": "a rejected setting",
}
GROWTH = {
    "first": "site.yml from an empty account",
    "site": "site.yml, nothing to do",
    "clients": "site.yml, nothing to do, with clients",
}
COLUMNS = ("seconds", "CPU seconds", "AWS requests")


@dataclass(frozen=True)
class Measurement:
    """One kind of run: its median in seconds, its seconds of processor time, and the AWS requests of one run."""

    median: float
    processor: float
    requests: float

    def cells(self) -> tuple[str, ...]:
        """The values for COLUMNS."""
        return f"{self.median:.1f}", f"{self.processor:.1f}", f"{self.requests:.0f}"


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


def comparison(folder: Path, commit: str) -> Table:
    """The reruns of this checkout, relative to those of the base commit, or else to those with the accelerator."""
    reference = commit or "on"
    columns = ("run", "accelerator", *COLUMNS, f"seconds / {reference}", f"CPU / {reference}")
    table = Table(*columns, title="Reruns on one deployment", title_justify="left")
    for name, title in RERUNS.items():
        for accelerator in ("on", "off"):
            base = read(folder, f"base-{accelerator}-{name}" if commit else f"on-{name}")
            one = read(folder, f"{accelerator}-{name}")
            if base and one:
                ratios = f"{one.median / base.median:.2f}", f"{one.processor / base.processor:.2f}"
                table.add_row(title, accelerator, *one.cells(), *ratios)
    return table


def growth(folder: Path) -> Table:
    """The first run, and a rerun without and with clients."""
    table = Table("run", *COLUMNS, title="This checkout", title_justify="left")
    for name, title in GROWTH.items():
        if one := read(folder, name):
            table.add_row(title, *one.cells())
    return table


def main() -> None:
    """Print the tables."""
    folder = Path(sys.argv[1])
    console = Console(width=140)
    for table in (comparison(folder, os.environ["BASE"]), growth(folder)):
        if table.row_count:
            console.print(table)
    rejected, ping = read(folder, "on-refused"), read(folder, "ping")
    if rejected and ping:
        console.print(f"A rejected setting took {rejected.median / ping.median:.1f} times as long as a ping")
    first, site, clients = (read(folder, name) for name in ("first", "site", "clients"))
    chain = sum(float(os.environ[f"LAMBDAFS_LAB_{wait}_SECONDS"]) for wait in ("CLUSTER", "EKS"))
    if first and chain:
        console.print(f"The first run took {first.median / chain:.2f} times the {chain:.0f} s of cluster and nodes")
    if site and clients:
        more = vms(folder, "clients") / vms(folder, "site")
        console.print(f"With {more:.1f} times the VMs a rerun took {clients.median / site.median:.1f} times as long")


if __name__ == "__main__":
    main()
