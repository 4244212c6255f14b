# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives a module's unexpected exception a `msg`. Ansible returns none, so later tasks could not report the failure."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from traceback import walk_tb

# A result keeps its secrets until it is displayed, and a task may store the message
from ansible.module_utils.secrets import mask_secrets


def reports_errors(main: Callable[[], None]) -> Callable[[], None]:
    """Decorate a module's main(), whose variable `module` reports the failure without its secrets."""

    @wraps(main)
    def run() -> None:
        try:
            main()
        except Exception as error:
            values = (frame.f_locals.get("module") for frame, _line in walk_tb(error.__traceback__))
            # AnsibleAWSModule wraps one, and is no subclass
            module = next((value for value in values if hasattr(type(value), "fail_json")), None)
            if module is None:
                raise
            module.fail_json(msg=mask_secrets(f"unexpected {type(error).__name__}: {error}"))

    return run
