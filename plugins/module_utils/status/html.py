# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The status page as one self-contained HTML file."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import compress
from pathlib import Path
from typing import Any

from .page import PARTS, Part, state_cell
from .verdict import verdict

Report = Mapping[str, Any]
# Parts that need action come first, and reference information last
PLACES: Mapping[str, int] = {
    "Unfinished operations": -2,
    "Expires soon": -1,
    "Auto Scaling groups": 1,
    "VMs": 2,
    "Tags": 3,
    "Network": 4,
}
TEMPLATE = Path(__file__).resolve().parents[3] / "roles" / "status" / "templates" / "status.html.j2"


def status_html(report: Report, time: str = "") -> str:
    """Return the page.

    Args:
        report: what status_report returned.
        time: the time of the report, for display.
    """
    from jinja2 import Environment, FileSystemLoader, StrictUndefined

    environment = Environment(
        loader=FileSystemLoader(TEMPLATE.parent),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    parts = [filled_columns(part) for make in PARTS for part in make(report)] if report["deployed"] else []
    parts.sort(key=lambda part: PLACES.get(part.title, 0))
    zones = zones_of(report)
    return environment.get_template(TEMPLATE.name).render(
        report=report,
        time=time,
        verdict=verdict(report),
        zones=zones,
        tiers=[tier_row(tier, zones) for tier in report["tiers"] if report["region"]],
        parts=[{"part": part, "numeric": numeric_columns(part), "title_column": title_column(part)} for part in parts],
    )


def zones_of(report: Report) -> list[str]:
    """Return the Availability Zones of the VMs. An unknown zone has an empty name."""
    return sorted({vm["zone"] for tier in report["tiers"] for vm in tier["vms"]})


def tier_row(tier: Report, zones: Sequence[str]) -> dict[str, Any]:
    """Return a tier with its VMs by zone."""
    vms = [{**vm, "state": state_cell(vm["state"], {"running"})} for vm in tier["vms"]]
    return {
        "name": tier["name"],
        "types": [f"{number} {name}" for name, number in Counter(vm["type"] for vm in vms).items()],
        "zones": [{"name": zone, "vms": [vm for vm in vms if vm["zone"] == zone]} for zone in zones],
    }


def filled_columns(part: Part) -> Part:
    """Return a part without its empty columns."""
    filled = [any(column) for column in zip(*part.rows, strict=True)]
    return replace(part, header=[*compress(part.header, filled)], rows=[[*compress(row, filled)] for row in part.rows])


def title_column(part: Part) -> int:
    """Return the column that identifies a row."""
    return part.header.index("name") if "name" in part.header else 0


def numeric_columns(part: Part) -> set[int]:
    """Return the columns that hold nothing but numbers."""
    return {
        number
        for number, column in enumerate(zip(*part.rows, strict=True))
        if all(cell.removeprefix("$").replace(".", "", 1).isdecimal() for cell in column if cell)
    }
