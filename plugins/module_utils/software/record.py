# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the software of a deployment to its records."""

from __future__ import annotations

from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..state.records import records_of
from .tags import changed_tags, checksums, decode


def record_software(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_software.

    Raises:
        AnsibleAWSError: EC2 refuses a request, a tag cannot be read, or the group has no room for the tags.
    """
    params = task.params
    if not changed_tags(params["files"], params["known_tags"]):
        return {"changed": False}
    records = records_of(task)
    if records is None:
        return {"changed": False}
    tags = changed_tags(params["files"], records.tags)
    if (excess := len({*records.tags, *tags}) - records.room) > 0:
        raise AnsibleAWSError(
            f"{records.name} has {len(records.tags)} of {records.room} tags, expected room to record the "
            f"software: remove {excess} of your own tags from it and from lambdafs_tags, and repeat this command"
        )
    try:
        before, after = decode(records.tags), decode({**records.tags, **tags})
    except ValueError as error:
        raise AnsibleAWSError(str(error)) from None
    if tags and not task.check_mode:
        records.add(tags)
    return {"changed": checksums(before) != checksums(after), "diff": {"before": before, "after": after}}
