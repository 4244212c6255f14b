"""Regenerates the collection's price list from AWS's: `make prices` or `make prices FAMILIES='r7i i4i'`.

Needs AWS credentials with the permission pricing:GetProducts. The instance families in the list are kept;
others can be added.
"""

from __future__ import annotations

import argparse
import re
from collections.abc import Mapping
from datetime import UTC, date, datetime
from itertools import takewhile
from typing import Any

import boto3
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import (
    ENDPOINT_REGION,
    OTHER_QUESTIONS,
    PRICE_FILE,
    Question,
    ask,
    instance_question,
    shipped_prices,
    volume_question,
)

SOURCE = "AWS's price list, by make prices"
# Excludes Local Zones and the like, whose names continue after the number
REGION = re.compile(r"[a-z]{2}(?:-[a-z]+)+-[0-9]+")


def read(client: Any, families: list[str]) -> dict[str, dict[str, Any]]:
    """Query AWS's price list for all regions, and return their prices."""
    regions: dict[str, dict[str, Any]] = {}
    queries: list[tuple[str, Question]] = [
        *((family, instance_question(f"{family}.large")) for family in families),
        *((name, volume_question(name)) for name in ("gp2", "gp3")),
        *(("", query) for query in OTHER_QUESTIONS),
    ]
    for name, query in queries:
        for region, price in ask(client, query).items():
            if REGION.fullmatch(region):
                prices = regions.setdefault(region, {})
                if name:
                    prices.setdefault(query.kind, {})[name] = price
                else:
                    prices[query.kind] = price
    return {region: prices for region, prices in sorted(regions.items()) if "instances" in prices}


def render(present: str, regions: Mapping[str, Any], today: date) -> str:
    """Return the text of the list: its header comment, then the prices."""
    head = "".join(takewhile(lambda line: line.startswith(("---", "#")), present.splitlines(keepends=True)))
    content = {"date": today, "sources": [SOURCE], "regions": dict(regions)}
    return head + yaml.safe_dump(content, sort_keys=False, default_flow_style=None, width=118)


def main() -> None:
    """Query AWS, and write the file."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("families", nargs="*", metavar="FAMILY", help="such as r7i")
    known = {family for prices in shipped_prices()["regions"].values() for family in prices["instances"]}
    families = sorted(known | {*parser.parse_args().families})
    regions = read(boto3.client("pricing", region_name=ENDPOINT_REGION), families)
    text = render(PRICE_FILE.read_text(encoding="utf-8"), regions, datetime.now(UTC).date())
    PRICE_FILE.write_text(text, encoding="utf-8")
    print(f"{PRICE_FILE}: {len(regions)} regions, {len(families)} families")


if __name__ == "__main__":
    main()
