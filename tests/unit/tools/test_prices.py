"""Regenerating the price list reproduces it if AWS's prices are unchanged."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import date
from typing import Any

import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import PRICE_FILE, shipped_prices

from lab.aws.price_list import matching_products
from tools.prices import read, render


class Client:
    """A fake with the methods of boto3's client that the tool uses."""

    def get_paginator(self, operation: str) -> Client:
        assert operation == "get_products"
        return self

    def paginate(self, **question: Any) -> Iterator[dict[str, Any]]:
        found = matching_products(question)
        local = json.loads(found[0])
        local["product"]["attributes"]["regionCode"] = "us-west-2-lax-1"
        yield {"PriceList": found}
        yield {"PriceList": [json.dumps(local)]}


def test_the_price_list_round_trips() -> None:
    shipped = shipped_prices()["regions"]
    families = sorted({family for prices in shipped.values() for family in prices["instances"]})
    regions = read(Client(), families)
    assert regions == shipped
    text = render(PRICE_FILE.read_text(encoding="utf-8"), regions, date(2027, 1, 2))
    assert text.startswith("---\n# On-demand prices")
    assert yaml.safe_load(text)["regions"] == shipped
    assert yaml.safe_load(text)["date"] == date(2027, 1, 2)
