# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""AWS prices in one format, from the built-in list and from the Price List API.

The prices of a region are a dict in US dollars. `instances` are per hour, by type, or by family for its size `large`.
`volumes` are per GiB-month, by type. `nat_gateway`, `load_balancer`, `public_address` and `eks_cluster` are per hour,
and so is `eks_extended_support`, which is added to `eks_cluster`. `spot_instances` are per hour, by type, and come
only from EC2.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any

from ansible.module_utils.common.yaml import yaml_load

Prices = Mapping[str, Any]

PRICE_FILE = Path(__file__).resolve().parents[3] / "roles" / "aws_prices" / "files" / "prices.yml"
# Only a few regions have a Price List endpoint, and each returns the prices of all regions
ENDPOINT_REGION = "us-east-1"
THREADS = 8
SPOT = "spot_instances"
# Sizes below large, as parts of it; an xlarge is twice a large, a 4xlarge eight times. Bare metal has its own prices
PARTS_OF_LARGE: Mapping[str, float] = {"nano": 1 / 16, "micro": 1 / 8, "small": 1 / 4, "medium": 1 / 2, "large": 1}
MULTIPLE = re.compile(r"([0-9]*)xlarge")


@dataclass(frozen=True)
class PriceQuery:
    """A query for one price.

    kind: key in the prices of a region.
    name: key below it, where the kind has several prices.
    service: code of the service that charges.
    attributes: the attributes of the product.
    usage: pattern for the end of its usage type, which starts with the region's abbreviation.
    """

    kind: str
    name: str
    service: str
    attributes: Mapping[str, str]
    usage: str


def instance_query(instance_type: str) -> PriceQuery:
    """Return the query for an on-demand Linux instance type."""
    attributes = {
        "instanceType": instance_type,
        "operatingSystem": "Linux",
        "preInstalledSw": "NA",
        "tenancy": "Shared",
        "capacitystatus": "Used",
    }
    return PriceQuery("instances", instance_type, "AmazonEC2", attributes, "BoxUsage(?::.+)?")


def volume_query(volume_type: str) -> PriceQuery:
    """Return the query for an EBS volume type."""
    attributes = {"productFamily": "Storage", "volumeApiName": volume_type}
    return PriceQuery("volumes", volume_type, "AmazonEC2", attributes, r"EBS:VolumeUsage(?:\..+)?")


OTHER_QUERIES = (
    PriceQuery("nat_gateway", "", "AmazonEC2", {"productFamily": "NAT Gateway"}, "NatGateway-Hours"),
    PriceQuery("public_address", "", "AmazonVPC", {"group": "VPCPublicIPv4Address"}, "PublicIPv4:InUseAddress"),
    PriceQuery("eks_cluster", "", "AmazonEKS", {}, "AmazonEKS-Hours:perCluster"),
    PriceQuery("eks_extended_support", "", "AmazonEKS", {}, "AmazonEKS-Hours:extendedSupport"),
    PriceQuery("load_balancer", "", "AWSELB", {"productFamily": "Load Balancer"}, "LoadBalancerUsage"),
)


@cache
def shipped_prices() -> Mapping[str, Any]:
    """Return the shipped list: its date, its sources and the prices by region."""
    found: Mapping[str, Any] = yaml_load(PRICE_FILE.read_text(encoding="utf-8"))
    return found


def price_of(prices: Prices, kind: str, name: str = "") -> float | None:
    """Return a price, or None where it is not known."""
    found = prices.get(kind)
    if kind != "instances":
        return found.get(name) if isinstance(found, Mapping) else found
    by_type = found or {}
    family, size = (*name.split(".", 1), "")[:2]
    if name in by_type or family not in by_type:
        return by_type.get(name)
    multiple = MULTIPLE.fullmatch(size)
    factor = 2 * int(multiple[1] or 1) if multiple else PARTS_OF_LARGE.get(size)
    return by_type[family] * factor if factor else None


def is_answered(question: PriceQuery, prices: Prices) -> bool:
    """Whether the prices of a region already contain the result of a query."""
    found = prices.get(question.kind)
    return found is not None and (not question.name or question.name in found)


def query_prices(client: Any, region: str, questions: Iterable[PriceQuery]) -> dict[str, Any]:
    """Return the prices of a region from the Price List API.

    Raises botocore's ClientError or BotoCoreError if the API cannot be queried.
    """
    questions = list(questions)
    with ThreadPoolExecutor(max_workers=THREADS) as pool:
        answers = list(pool.map(lambda query: query_price(client, query, region).get(region), questions))
    found: dict[str, Any] = {}
    for query, price in zip(questions, answers, strict=True):
        if price is None:
            continue
        if query.name:
            found.setdefault(query.kind, {})[query.name] = price
        else:
            found[query.kind] = price
    return found


def query_price(client: Any, question: PriceQuery, region: str = "") -> dict[str, float]:
    """Return the price by region, for one region or all. A region with several matching prices is omitted.

    Raises botocore's ClientError or BotoCoreError if the API cannot be queried.
    """
    wanted = {**question.attributes, **({"regionCode": region} if region else {})}
    filters = [{"Type": "TERM_MATCH", "Field": field, "Value": value} for field, value in wanted.items()]
    pages = client.get_paginator("get_products").paginate(ServiceCode=question.service, Filters=filters)
    found: dict[str, set[float]] = {}
    for product in (json.loads(text) for page in pages for text in page["PriceList"]):
        attributes = product["product"]["attributes"]
        if re.fullmatch(rf"(?:[A-Z0-9]+-)?{question.usage}", attributes.get("usagetype", "")):
            found.setdefault(attributes.get("regionCode", ""), set()).update(on_demand_prices(product))
    return {place: prices.pop() for place, prices in found.items() if len(prices) == 1}


def query_spot_prices(ec2: Any, instance_types: Iterable[str]) -> dict[str, float]:
    """Return the current Spot price of each type, in the Availability Zone where it is highest.

    Raises botocore's ClientError or BotoCoreError if EC2 cannot be queried.
    """
    # EC2 returns the price that was in effect at the start time, for each zone
    pages = ec2.get_paginator("describe_spot_price_history").paginate(
        InstanceTypes=sorted(set(instance_types)), ProductDescriptions=["Linux/UNIX"], StartTime=datetime.now(UTC)
    )
    found: dict[str, float] = {}
    for entry in (one for page in pages for one in page["SpotPriceHistory"]):
        found[entry["InstanceType"]] = max(float(entry["SpotPrice"]), found.get(entry["InstanceType"], 0.0))
    return found


def on_demand_prices(product: Mapping[str, Any]) -> set[float]:
    """Return the nonzero on-demand prices of a product, in dollars."""
    terms = product.get("terms", {}).get("OnDemand", {}).values()
    dimensions = (dimension for term in terms for dimension in term["priceDimensions"].values())
    return {float(dimension["pricePerUnit"].get("USD", 0)) for dimension in dimensions} - {0.0}
