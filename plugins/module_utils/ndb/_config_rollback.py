# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives a management server the previous data node parameters back."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import config_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._config_history import previous_file, rolled_back
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._memory_checks import numbers_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_apply import (
    check_usage,
    difference,
    put_in_place,
    take_over,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_earlier import query
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management import Address
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import NAMES
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.state import read_text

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
