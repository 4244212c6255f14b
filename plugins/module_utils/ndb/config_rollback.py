# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives a management server the previous data node parameters back."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..vms.state import read_text
from . import config_file
from .config_apply import check_usage, difference, put_in_place, take_over
from .config_earlier import query
from .config_history import previous_file, rolled_back
from .management import Address
from .memory_checks import numbers_of
from .parameters import NAMES

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

_ANSWER_SECONDS = 30


def roll_back(module: AnsibleModule) -> dict[str, Any]:
    """The result of the module _ndb_config_rollback.

    Raises:
        Refused: the data no longer fits the previous parameters, or the server does not accept them.
    """
    path, address = Path(module.params["path"]), Address(module.params["host"], module.params["port"])
    present = read_text(path) or ""
    text = rolled_back(present, read_text(previous_file(path)) or "")
    if text == present:
        return {"changed": False, "content": text, "undone": []}
    wanted = config_file.parse(text)
    check_usage(address, query(address, _ANSWER_SECONDS), numbers_of(wanted), _ANSWER_SECONDS)
    put_in_place(module, text, True)
    if not module.check_mode:
        take_over(address, _ANSWER_SECONDS)
    reverted = [change.text for change in config_file.changes(wanted, config_file.parse(present), NAMES)]
    return {"changed": True, "content": text, "undone": reverted, "diff": difference(str(path), present, text, [])}
