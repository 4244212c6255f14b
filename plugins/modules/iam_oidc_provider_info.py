#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: iam_oidc_provider_info
version_added: 0.1.0
short_description: List IAM OpenID Connect providers
description:
  - Lists all IAM OpenID Connect (OIDC) providers, or only the specified ones.
  - C(amazon.aws) and C(community.aws) have no module for OIDC providers.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  urls:
    description: Issuer URLs. Defaults to all providers.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - lambdafs.cluster._eks.info
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: List IAM OpenID Connect providers
  lambdafs.cluster.iam_oidc_provider_info:
    region: us-east-1
  register: found
"""

RETURN = r"""
providers:
  description: The OIDC providers.
  returned: success
  type: list
  elements: dict
  contains:
    arn:
      description: ARN of the provider.
      type: str
    url:
      description: Issuer URL without the scheme.
      type: str
      sample: oidc.eks.us-east-1.amazonaws.com/id/0123456789ABCDEF0123456789ABCDEF
    client_ids:
      description: Allowed token audiences.
      type: list
      elements: str
      sample: [sts.amazonaws.com]
    thumbprints:
      description: Thumbprints of the issuer's certificates.
      type: list
      elements: str
    tags:
      description: Tags of the provider.
      type: dict
"""

from ..module_utils.aws.iam.oidc_provider import list_providers
from ..module_utils.common.aws_modules import run_info
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {"urls": {"type": "list", "elements": "str", "default": []}}


@reports_errors
def main() -> None:
    """Run the module."""
    run_info("iam", "providers", ARGUMENT_SPEC, list_providers)


if __name__ == "__main__":
    main()
