# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Add archives to a software bundle."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _software_bundle
short_description: Internal. Add downloaded archives to a software bundle
description:
  - Verifies the archives that are missing or outdated in a bundle, moves them into it, and updates its C(SHA256SUMS).
    If any archive is incomplete, the bundle is not changed.
  - Other files in the bundle and their checksums are kept.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: The directory of the bundle.
    type: path
    required: true
  incoming:
    description: The directory with the downloaded archives, on the same file system. It is not read in check mode.
    type: path
    required: true
  archives:
    description: The checksum of each archive by file name, as returned by M(lambdafs.cluster._software_archives).
    type: dict
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   outdated: The archives that were missing or outdated in the bundle.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.software import publishing
from ..module_utils.software.bundle import CHECKSUMS, BundleError, format_checksums


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "incoming": {"type": "path", "required": True},
            "archives": {"type": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    directory = Path(module.params["path"])
    try:
        planned = publishing.plan(directory, module.params["archives"])
        if planned.changes and not module.check_mode:
            listing = Path(module.tmpdir) / CHECKSUMS
            listing.write_text(format_checksums(planned.after), encoding="utf-8")
            publishing.move_archives(planned, Path(module.params["incoming"]), directory)
            module.atomic_move(str(listing), str(directory / CHECKSUMS))
    except (BundleError, OSError) as error:
        module.fail_json(msg=f"could not write the software bundle: {error}")
    diff = {"before": format_checksums(planned.before), "after": format_checksums(planned.after)}
    module.exit_json(changed=planned.changes, outdated=planned.outdated, diff=diff)


if __name__ == "__main__":
    main()
