"""A fake AWS Price List API, which moto lacks: serves the collection's own prices in the format of `GetProducts`."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from io import BytesIO
from typing import Any

import yaml

from lab.settings import CHECKOUT

PRICE_FILE = CHECKOUT / "roles" / "aws_prices" / "files" / "prices.yml"
# The sizes that have prices, as multiples of a large
SIZES = {"small": 0.25, "medium": 0.5, "large": 1, **{f"{count}xlarge": 2 * count for count in (2, 4, 8)}, "xlarge": 2}


class PriceList:
    """Serves price requests, and passes on all others."""

    def __init__(self, app: Any) -> None:
        self._app = app

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        if environ.get("HTTP_X_AMZ_TARGET") != "AWSPriceListService.GetProducts":
            answered: Iterable[bytes] = self._app(environ, start_response)
            return answered
        body = environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH") or 0))
        environ["wsgi.input"] = BytesIO(body)
        answer = json.dumps({"FormatVersion": "aws_v1", "PriceList": matching_products(json.loads(body))}).encode()
        start_response("200 OK", [("Content-Type", "application/x-amz-json-1.1"), ("Content-Length", str(len(answer)))])
        return [answer]


def matching_products(request: Mapping[str, Any]) -> list[str]:
    """The products that match a request's filters, each as a JSON string."""
    wanted = {item["Field"]: item["Value"] for item in request.get("Filters", [])}
    return [
        json.dumps(product(service, attributes, unit, price))
        for region, prices in regional_prices().items()
        for service, attributes, unit, price in products(region, prices)
        if service == request["ServiceCode"] and wanted.items() <= attributes.items()
    ]


@cache
def regional_prices() -> dict[str, Any]:
    """The prices by region, read once."""
    regions: dict[str, Any] = yaml.safe_load(PRICE_FILE.read_text(encoding="utf-8"))["regions"]
    return regions


def products(region: str, prices: Mapping[str, Any]) -> Iterator[tuple[str, dict[str, str], str, float]]:
    """The products of a region: the service, the product's attributes, the unit and its price."""
    place = {"regionCode": region}
    # AWS's abbreviations differ; us-east-1 has none
    usage = "" if region == "us-east-1" else f"{region.replace('-', '').upper()}-"
    for family, price in prices["instances"].items():
        for size, factor in SIZES.items():
            name = f"{family}.{size}"
            volume_attributes = {
                "instanceType": name,
                "operatingSystem": "Linux",
                "preInstalledSw": "NA",
                "tenancy": "Shared",
            }
            for status, kind in (("Used", "BoxUsage"), ("UnusedCapacityReservation", "UnusedBox")):
                more = {"capacitystatus": status, "usagetype": f"{usage}{kind}:{name}"}
                yield "AmazonEC2", {**place, **volume_attributes, **more}, "Hrs", price * factor
    for name, price in prices.get("volumes", {}).items():
        volume_attributes = {
            "productFamily": "Storage",
            "volumeApiName": name,
            "usagetype": f"{usage}EBS:VolumeUsage.{name}",
        }
        yield "AmazonEC2", {**place, **volume_attributes}, "GB-Mo", price
    if "nat_gateway" in prices:
        for kind, unit in (("Hours", "Hrs"), ("Bytes", "GB")):
            volume_attributes = {"productFamily": "NAT Gateway", "usagetype": f"{usage}NatGateway-{kind}"}
            yield "AmazonEC2", {**place, **volume_attributes}, unit, prices["nat_gateway"]
    if "load_balancer" in prices:
        volume_attributes = {"productFamily": "Load Balancer", "usagetype": f"{usage}LoadBalancerUsage"}
        yield "AWSELB", {**place, **volume_attributes}, "Hrs", prices["load_balancer"]
    for kind in ("InUse", "Idle"):
        volume_attributes = {"group": "VPCPublicIPv4Address", "usagetype": f"{usage}PublicIPv4:{kind}Address"}
        yield "AmazonVPC", {**place, **volume_attributes}, "Hrs", prices["public_address"]
    for kind, key in (("perCluster", "eks_cluster"), ("extendedSupport", "eks_extended_support")):
        volume_attributes = {"usagetype": f"{usage}AmazonEKS-Hours:{kind}"}
        yield "AmazonEKS", {**place, **volume_attributes}, "Hrs", prices[key]


def product(service: str, attributes: Mapping[str, str], unit: str, price: float) -> dict[str, Any]:
    """One product as AWS describes it, with its On-Demand price."""
    dimension = {"unit": unit, "beginRange": "0", "endRange": "Inf", "pricePerUnit": {"USD": f"{price:.10f}"}}
    return {
        "product": {"productFamily": attributes.get("productFamily", ""), "attributes": dict(attributes), "sku": "LAB"},
        "serviceCode": service,
        "terms": {"OnDemand": {"LAB.ONDEMAND": {"priceDimensions": {"LAB.ONDEMAND.HOUR": dimension}}}},
    }
