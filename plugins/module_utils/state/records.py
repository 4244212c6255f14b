# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where a deployment records its release, its software and its unfinished operations.

On AWS they are tags of its security group. On the user's own machines they are in a file of the state directory.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..aws.deployment.own_group import GROUP_SPEC, MAX_TAGS, own_group
from ..common.advice import file_advice
from ..common.aws_calls import call
from ..common.aws_resources import select_security_group
from ..common.consistency import once_known
from .directory import write

RECORDS_SPEC: dict[str, dict[str, Any]] = {
    "store": {"type": "dict", "required": True, "options": {**GROUP_SPEC, "file": {"type": "str", "default": ""}}}
}


@dataclass(frozen=True)
class Records:
    """The `tags` that are stored in the place called `name`, which has `room` for so many. `add` writes some."""

    name: str
    tags: Mapping[str, str]
    room: int
    add: Callable[[Mapping[str, str]], object]


def records_of(task: Any) -> Records | None:
    """The records that the option `store` names, or None if the security group does not exist.

    Raises:
        AnsibleAWSError: they cannot be read.
    """
    store = task.params["store"]
    if store.get("file"):
        return in_file(store["file"])
    ec2 = task.client("ec2")
    group = own_group(ec2, store)
    return None if group is None else in_group(ec2, group)


def recorded_tags(store: Mapping[str, str], groups: Sequence[Mapping[str, Any]] = ()) -> Mapping[str, str]:
    """The records in a store without a request to AWS, given the security groups that the run has listed."""
    if store["file"]:
        return in_file(store["file"]).tags
    return dict(select_security_group(groups, store["group_name"], store["cluster_name"]).get("tags", {}))


def in_group(ec2: Any, group: Mapping[str, Any]) -> Records:
    """The tags of a security group."""

    def add(tags: Mapping[str, str]) -> None:
        once_known(
            call, ec2, "create_tags", Resources=[group["id"]], Tags=[{"Key": key, "Value": tags[key]} for key in tags]
        )

    return Records(f"Security group {group['id']}", group["tags"], MAX_TAGS, add)


def in_file(path: str) -> Records:
    """The tags in a file, which need not exist.

    Raises:
        AnsibleAWSError: it cannot be read.
    """
    file = Path(path)
    try:
        stored = {str(key): str(value) for key, value in json.loads(file.read_bytes()).items()}
    except FileNotFoundError:
        stored = {}
    except (OSError, ValueError, AttributeError) as error:
        advice = file_advice(error, "correct it, or move it away and run site.yml with the deployment's settings")
        raise AnsibleAWSError(f"{file} cannot be read ({error!r}); expected a JSON object: {advice}") from None

    def add(tags: Mapping[str, str]) -> None:
        write(file.parent, file.name, f"{json.dumps({**stored, **tags}, indent=2, sort_keys=True)}\n".encode())

    return Records(str(file), stored, sys.maxsize, add)
