#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aws_prices_info
version_added: 0.2.0
short_description: Ask AWS for the prices of what a deployment consists of
description:
  - Asks AWS's price list for on-demand prices in one region, which needs the right C(pricing:GetProducts).
  - Does not fail where the price list cannot be asked, but says why.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  instance_types:
    description: Instance types to ask for, with Linux.
    type: list
    elements: str
    default: []
  volume_types:
    description: Types of EBS volumes to ask for.
    type: list
    elements: str
    default: [gp3]
  path:
    description:
      - File that keeps the answers, so that AWS is asked for a price once a day.
      - Without its folder, and in check mode, no answer is kept.
    type: path
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: Ask for prices
  lambdafs.cluster.aws_prices_info:
    region: us-east-1
    instance_types: [r5.4xlarge]
  register: asked
"""

RETURN = r"""
prices:
  description:
    - Dollars an hour for VMs, and for a NAT gateway, a classic load balancer, a public IPv4 address and an EKS control
      plane; dollars a GiB and month for volumes. What AWS has no single price for is left out.
  returned: always
  type: dict
  sample:
    instances: {r5.4xlarge: 1.008}
    volumes: {gp3: 0.08}
    nat_gateway: 0.045
problem:
  description: Why AWS's price list could not be asked, or nothing.
  returned: always
  type: str
  sample: ""
"""

import time
from pathlib import Path
from typing import Any

try:
    from botocore.config import Config
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    pass  # AnsibleAWSModule reports it

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.kept_answers import keep, recall
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import (
    ENDPOINT_REGION,
    OTHER_QUESTIONS,
    Question,
    asked_prices,
    instance_question,
    is_answered,
    volume_question,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.values import merged


def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec={
            "instance_types": {"type": "list", "elements": "str", "default": []},
            "volume_types": {"type": "list", "elements": "str", "default": ["gp3"]},
            "path": {"type": "path"},
        },
        supports_check_mode=True,
    )
    questions = [
        *map(instance_question, sorted(set(module.params["instance_types"]))),
        *map(volume_question, module.params["volume_types"]),
        *OTHER_QUESTIONS,
    ]
    try:
        prices, problem = prices_of(module, questions), ""
    except (BotoCoreError, ClientError) as error:
        prices, problem = {}, " ".join(str(error).split())
    module.exit_json(changed=False, prices=prices, problem=problem)


def prices_of(module: AnsibleAWSModule, questions: list[Question]) -> dict[str, Any]:
    """Return the answers that are kept, and those of AWS to the other questions, which are kept from now on.

    Raises botocore's ClientError or BotoCoreError when AWS's price list cannot be asked.
    """
    region, path = module.region or "", module.params["path"]
    kept = recall(path, region, time.time(), "prices")
    open_questions = [question for question in questions if not is_answered(question, kept["prices"])]
    if not open_questions:
        return dict(kept["prices"])
    patience = Config(connect_timeout=5, read_timeout=15, retries={"total_max_attempts": 2})
    client = module.client("pricing", region=ENDPOINT_REGION, config=patience)
    prices: dict[str, Any] = merged(kept["prices"], asked_prices(client, region, open_questions))
    if path and Path(path).parent.is_dir():
        keep(module, Path(path), {**kept, "prices": prices})
    return prices


if __name__ == "__main__":
    main()
