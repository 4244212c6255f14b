# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the start or the end of operations to a deployment's records."""

from __future__ import annotations

from typing import Any

from .operation_tags import tags_to_finish, tags_to_start
from .records import records_of


def record_operations(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_operation.

    Raises:
        AnsibleAWSError: EC2 refuses a request.
    """
    params = task.params
    if task.check_mode or not any(params["operations"].values()):
        return {"changed": False}
    records = records_of(task)
    if records is None:
        return {"changed": False}
    note = {name: str(value) for name, value in params["note"].items()}
    tags: dict[str, str] = {}
    for operation, parts in params["operations"].items():
        if params["state"] == "started":
            tags |= tags_to_start(records.tags, operation, parts, note)
        else:
            tags |= tags_to_finish(records.tags, operation, parts)
    if len({*records.tags, *tags}) > records.room:  # no reason to refuse a restore
        warning = (
            f"{records.name} has {len(records.tags)} of {records.room} tags, expected room to record this "
            "operation: remove some tags. If this run is interrupted, repeat it before you run another playbook"
        )
        return {"changed": False, "warnings": [warning]}
    if tags:
        records.add(tags)
    return {"changed": False}
