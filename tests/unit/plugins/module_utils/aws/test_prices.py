"""The shipped prices, and queries to a fake of AWS's Price List API."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from typing import Any

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import (
    OTHER_QUERIES,
    instance_query,
    on_demand_prices,
    price_of,
    query_price,
    query_prices,
    shipped_prices,
    volume_query,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.merging import merged
from botocore.exceptions import ClientError
from hypothesis import given, seed, settings
from hypothesis import strategies as st
from werkzeug.serving import make_server

from lab.aws.price_list import PriceList

REGIONS = shipped_prices()["regions"]


def refuse(_environ: dict[str, Any], start_response: Any) -> list[bytes]:
    """The response of the price list to a caller without permission."""
    start_response("400 Bad Request", [("Content-Type", "application/x-amz-json-1.1")])
    return [json.dumps({"__type": "AccessDeniedException", "message": "no policy allows it"}).encode()]


@pytest.fixture(params=[PriceList(refuse)])
def client(request: pytest.FixtureRequest) -> Iterator[Any]:
    server = make_server("127.0.0.1", 0, request.param, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield boto3.client(
        "pricing",
        region_name="us-east-1",
        endpoint_url=f"http://127.0.0.1:{server.port}",
        aws_access_key_id="a",
        aws_secret_access_key="b",  # noqa: S106 - anything will do
    )
    server.shutdown()
    server.server_close()


def test_the_price_list_returns_the_prices_that_a_deployment_needs(client: Any) -> None:
    queries = [instance_query("r5.4xlarge"), volume_query("gp3"), *OTHER_QUERIES]
    assert query_prices(client, "us-east-1", queries) == {
        "instances": {"r5.4xlarge": 1.008},
        "volumes": {"gp3": 0.08},
        "nat_gateway": 0.045,
        "public_address": 0.005,
        "eks_cluster": 0.1,
        "eks_extended_support": 0.5,
        "load_balancer": 0.025,
    }


def test_prices_missing_from_the_list_are_omitted(client: Any) -> None:
    assert query_prices(client, "us-east-1", [instance_query("r5.17xlarge"), volume_query("io9")]) == {}


def test_one_query_returns_all_regions(client: Any) -> None:
    assert query_price(client, instance_query("r5.large")) == {
        region: prices["instances"]["r5"] for region, prices in REGIONS.items()
    }


@pytest.mark.parametrize("client", [refuse], indirect=True)
def test_an_api_error_is_raised_to_the_caller(client: Any) -> None:
    with pytest.raises(ClientError, match="no policy allows it"):
        query_prices(client, "us-east-1", OTHER_QUERIES)


def test_a_zero_price_is_ignored() -> None:
    dimensions = {"free": {"pricePerUnit": {"USD": "0.0"}}, "rest": {"pricePerUnit": {"USD": "0.08"}}}
    assert on_demand_prices({"terms": {"OnDemand": {"one": {"priceDimensions": dimensions}}}}) == {0.08}


@pytest.mark.parametrize(
    ("instance_type", "expected"),
    [
        # As AWS's price list has them
        ("r5.4xlarge", 1.008),
        ("r5.xlarge", 0.252),
        ("r5.24xlarge", 6.048),
        ("t3.nano", 0.0052),
        ("t3.medium", 0.0416),
        ("r5.metal", None),
        ("r5", 0.126),
        ("q9.large", None),
        ("r5.xxlarge", None),
        ("r5.0xlarge", None),
        ("r5.", None),
        ("", None),
    ],
)
def test_sizes_cost_in_proportion(instance_type: str, expected: float | None) -> None:
    assert price_of(REGIONS["us-east-1"], "instances", instance_type) == pytest.approx(expected)


@seed(1)
@settings(max_examples=200, deadline=None)
@given(st.integers(1, 999), st.text(max_size=8).filter(lambda text: not text.startswith("r5")))
def test_any_multiple_of_a_known_family_has_a_price_and_no_other_family_has(multiple: int, other: str) -> None:
    prices = {"instances": {"r5": 0.126}}
    assert price_of(prices, "instances", f"r5.{multiple}xlarge") == pytest.approx(0.252 * multiple)
    assert price_of(prices, "instances", f"{other}.{multiple}xlarge") is None


def test_special_prices_win_and_the_others_stay() -> None:
    general = {"instances": {"r5": 1.0, "t3": 2.0}, "nat_gateway": 3.0}
    assert merged(general, {"instances": {"r5": 4.0}}) == {"instances": {"r5": 4.0, "t3": 2.0}, "nat_gateway": 3.0}


def test_the_shipped_list_is_complete() -> None:
    assert {"us-east-1", "us-west-2", "eu-west-1", "eu-central-1"} < REGIONS.keys()
    for prices in REGIONS.values():
        assert price_of(prices, "instances", "r5.4xlarge")
        assert price_of(prices, "instances", "t3.small")
        assert prices["eks_cluster"] and prices["eks_extended_support"]
        assert prices["public_address"]
