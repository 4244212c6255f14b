#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _failed_wait
short_description: Internal. Fail with the decisive lines of a service's log
description:
  - Always fails, also if the host is unreachable.
options:
  unit:
    description: The systemd unit of the service.
    type: str
    required: true
  failure:
    description: The message of the wait that failed.
    type: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   quote: The lines of the log, which the action plugin adds to the message.

import time

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.diagnostics.journal import journal_command, quote_journal


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={"unit": {"type": "str", "required": True}, "failure": {"type": "str", "required": True}},
        supports_check_mode=True,
    )
    unit = module.params["unit"]
    _code, journal, _errors = module.run_command(journal_command(unit), check_rc=True, errors="replace")
    module.exit_json(changed=False, quote=quote_journal(unit, module.redactor.known(journal), time.time()))


if __name__ == "__main__":
    main()
