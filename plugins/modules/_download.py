#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _download
short_description: Internal. Download a file through the host's proxy
description:
  - Unlike M(ansible.builtin.get_url), it finds the proxy in APT's configuration and in C(/etc/environment), and never
    reports the URL.
options:
  url:
    description: The URL, which may have credentials and a query.
    type: str
    required: true
  setting:
    description: The name of the setting that the URL comes from, for error messages.
    type: str
    required: true
  dest:
    description: The file to write. Without it, the module returns C(content).
    type: path
  checksum:
    description: The checksum of O(dest), as C(ALGORITHM:DIGITS). A file that has it is not downloaded again.
    type: str
  checksum_suffix:
    description: Appended to O(url), it names a file with the SHA-256 of O(dest).
    type: str
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - ansible.builtin.files
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   content (success, without `dest`): The text of the file; empty if the server has no such file.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule, hide
from ..module_utils.vms.download import download
from ..module_utils.vms.proxy import without_secrets


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "setting": {"type": "str", "required": True},
            "dest": {"type": "path"},
            "checksum": {"type": "str"},
            "checksum_suffix": {"type": "str"},
        },
        add_file_common_args=True,
        supports_check_mode=True,
    )
    if (url := module.params["url"]) != without_secrets(url):
        hide(module, [url])
    module.exit_json(**download(module))


if __name__ == "__main__":
    main()
