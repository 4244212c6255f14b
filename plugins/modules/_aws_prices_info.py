#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _aws_prices_info
short_description: Internal. Get the AWS prices of a deployment's resources
description:
  - Queries the AWS Price List API for on-demand prices in one region. Requires the C(pricing:GetProducts) permission.
  - If the API cannot be queried, the module succeeds and returns the reason in C(problem).
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  instance_types:
    description: Instance types to get Linux prices for.
    type: list
    elements: str
    default: []
  spot_instance_types:
    description:
      - Instance types to get the current Linux Spot prices for, each in the Availability Zone where it is highest.
      - They are not cached, and are omitted with a warning if EC2 cannot be queried.
    type: list
    elements: str
    default: []
  volume_types:
    description: EBS volume types to get prices for.
    type: list
    elements: str
    default: [gp3]
  path:
    description:
      - Cache file, so that each price is requested only once a day.
      - Nothing is cached if the file's directory does not exist, or in check mode.
    type: path
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   prices: US dollars per hour for instances, a NAT gateway, a Classic Load Balancer, a public IPv4 address and an EKS
#     control plane, and per GiB-month for volumes. Items without a single price in the price list are omitted.
#   problem: Why the price list could not be queried. Empty on success.

import time
from pathlib import Path
from typing import Any

try:
    from botocore.config import Config
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    pass  # AnsibleAWSModule reports it

from ansible.module_utils.common.warnings import warn
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.prices import (
    ENDPOINT_REGION,
    OTHER_QUERIES,
    SPOT,
    PriceQuery,
    instance_query,
    is_answered,
    query_prices,
    query_spot_prices,
    volume_query,
)
from ..module_utils.aws.response_cache import load, store
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.merging import merged


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec={
            "instance_types": {"type": "list", "elements": "str", "default": []},
            "spot_instance_types": {"type": "list", "elements": "str", "default": []},
            "volume_types": {"type": "list", "elements": "str", "default": ["gp3"]},
            "path": {"type": "path"},
        },
        supports_check_mode=True,
    )
    queries = [
        *map(instance_query, sorted(set(module.params["instance_types"]))),
        *map(volume_query, module.params["volume_types"]),
        *OTHER_QUERIES,
    ]
    try:
        prices, problem = prices_of(module, queries), ""
    except (BotoCoreError, ClientError) as error:
        prices, problem = {}, " ".join(str(error).split())
    if spot_types := module.params["spot_instance_types"]:
        try:
            prices[SPOT] = query_spot_prices(module.client("ec2"), spot_types)
        except (BotoCoreError, ClientError) as error:
            warn(f"Could not query the Spot prices ({error}), so On-Demand prices are used")
    module.exit_json(changed=False, prices=prices, problem=problem)


def prices_of(module: AnsibleAWSModule, questions: list[PriceQuery]) -> dict[str, Any]:
    """Return the cached prices, and request and cache the missing ones.

    Raises botocore's ClientError or BotoCoreError if the price list cannot be queried.
    """
    region, path = module.region or "", module.params["path"]
    kept = load(path, region, time.time(), "prices")
    open_queries = [query for query in questions if not is_answered(query, kept["prices"])]
    if not open_queries:
        return dict(kept["prices"])
    config = Config(connect_timeout=5, read_timeout=15, retries={"total_max_attempts": 2})
    client = module.client("pricing", region=ENDPOINT_REGION, config=config)
    prices: dict[str, Any] = merged(kept["prices"], query_prices(client, region, open_queries))
    if path and Path(path).parent.is_dir():
        store(module, Path(path), {**kept, "prices": prices})
    return prices


if __name__ == "__main__":
    main()
