"""Writes the collection's list of prices anew, from AWS's own: `make prices` or `make prices FAMILIES='r7i i4i'`.

Needs credentials of an account and the right pricing:GetProducts. The families of instance types that the list has stay
in it; others can be named.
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
    OTHER_QUERIES,
    PRICE_FILE,
    PriceQuery,
    instance_query,
    query_price,
    shipped_prices,
    volume_query,
)

SOURCE = "AWS's price list, by make prices"
# Not local zones and the like, whose names go on after the number
REGION = re.compile(r"[a-z]{2}(?:-[a-z]+)+-[0-9]+")


def read(client: Any, families: list[str]) -> dict[str, dict[str, Any]]:
    """Ask AWS's price list for all regions, and return their prices."""
    regions: dict[str, dict[str, Any]] = {}
    questions: list[tuple[str, PriceQuery]] = [
        *((family, instance_query(f"{family}.large")) for family in families),
        *((name, volume_query(name)) for name in ("gp2", "gp3")),
        *(("", question) for question in OTHER_QUERIES),
    ]
    for name, question in questions:
        for region, price in query_price(client, question).items():
            if REGION.fullmatch(region):
                prices = regions.setdefault(region, {})
                if name:
                    prices.setdefault(question.kind, {})[name] = price
                else:
                    prices[question.kind] = price
    return {region: prices for region, prices in sorted(regions.items()) if "instances" in prices}


def render(present: str, regions: Mapping[str, Any], today: date) -> str:
    """Return the text of the list: the comment that it begins with, then what was read."""
    head = "".join(takewhile(lambda line: line.startswith(("---", "#")), present.splitlines(keepends=True)))
    content = {"date": today, "sources": [SOURCE], "regions": dict(regions)}
    return head + yaml.safe_dump(content, sort_keys=False, default_flow_style=None, width=118)


def main() -> None:
    """Ask AWS, and write the file."""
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
