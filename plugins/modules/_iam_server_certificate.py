#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _iam_server_certificate
short_description: Internal. Upload an IAM server certificate under a name derived from its content
description:
  - Uploads a certificate and its private key unless the certificate already exists. IAM server certificates are
    immutable, so new content gets a new name, and both certificates exist until the old one is no longer in use.
  - Whitespace in the certificate is ignored, because IAM does not preserve it.
  - M(community.aws.iam_server_certificate) cannot tag a certificate or delete the ones it supersedes, and fails if the
    content for a name changes.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: IAM path of the certificates, with a leading and a trailing slash.
    type: str
    required: true
  prefix:
    description: Name prefix of the certificates. A digest of the content is appended to it.
    type: str
    required: true
  state:
    description: Whether the certificate should exist. V(absent) deletes all certificates with this path and prefix.
    type: str
    choices: [present, absent]
    default: present
  certificate_file:
    description: PEM file with the certificate.
    type: path
  chain_file:
    description: PEM file with the intermediate certificates.
    type: path
  key_file:
    description: PEM file with the private key.
    type: path
  purge:
    description: Whether to delete older certificates with this path and prefix. The module fails if one is in use.
    type: bool
    default: false
  purge_timeout:
    description:
      - Seconds to wait for older certificates that are in use. If set, a certificate that is still in use after this
        time is kept and causes a warning instead of an error.
    type: int
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - amazon.aws.tags
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
notes:
  - Tags are set on upload and are not updated later.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   certificate: The certificate. It has no name or ARN in check mode before the upload, and is null after deletion.
#   certificate.name: Name of the certificate.
#   certificate.arn: ARN of the certificate.
#   certificate.others: Names of the other certificates with this path and prefix.

from ..module_utils.aws.iam.server_certificate import ensure_certificate
from ..module_utils.common.aws_modules import run
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    "path": {"type": "str", "required": True},
    "prefix": {"type": "str", "required": True},
    "certificate_file": {"type": "path"},
    "chain_file": {"type": "path"},
    "key_file": {"type": "path", "no_log": False},
    "purge": {"type": "bool", "default": False},
    "purge_timeout": {"type": "int"},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run(
        "iam",
        "certificate",
        ARGUMENT_SPEC,
        ensure_certificate,
        required_if=[("state", "present", ("certificate_file", "key_file"))],
    )


if __name__ == "__main__":
    main()
