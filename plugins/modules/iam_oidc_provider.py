#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: iam_oidc_provider
version_added: 0.1.0
short_description: Manage an IAM OpenID Connect provider
description:
  - Creates, updates or deletes the IAM OpenID Connect (OIDC) provider for an issuer.
  - The provider lets IAM roles trust the issuer's tokens, such as the service account tokens of an EKS cluster.
  - C(amazon.aws) and C(community.aws) have no module for OIDC providers.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  url:
    description: URL of the token issuer, starting with C(https://).
    type: str
    required: true
  state:
    description: Whether the provider should exist.
  client_ids:
    description: Allowed token audiences.
    type: list
    elements: str
    default: [sts.amazonaws.com]
  purge_client_ids:
    description: Whether to remove audiences that are not listed in O(client_ids).
    type: bool
    default: true
  thumbprints:
    description: SHA-1 thumbprints of the issuer's certificates. If omitted, IAM retrieves them.
    type: list
    elements: str
extends_documentation_fragment:
  - lambdafs.cluster._eks.state
  - lambdafs.cluster._attributes
  - amazon.aws.tags
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
seealso:
  - module: lambdafs.cluster.iam_oidc_provider_info
"""

EXAMPLES = r"""
- name: Trust the service accounts of a cluster
  lambdafs.cluster.iam_oidc_provider:
    url: "{{ cluster.identity.oidc.issuer }}"
"""

RETURN = r"""
provider:
  description: >-
    The provider, with the keys of RV(lambdafs.cluster.iam_oidc_provider_info#module:providers). Null after deletion,
    and in check mode if it does not exist yet.
  returned: success
  type: dict
"""

from ..module_utils.aws.iam.oidc_provider import ensure_provider
from ..module_utils.common.aws_modules import run
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    "url": {"type": "str", "required": True},
    "client_ids": {"type": "list", "elements": "str", "default": ["sts.amazonaws.com"]},
    "purge_client_ids": {"type": "bool", "default": True},
    "thumbprints": {"type": "list", "elements": "str"},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run("iam", "provider", ARGUMENT_SPEC, ensure_provider)


if __name__ == "__main__":
    main()
