"""Lists the tasks of this checkout's roles and playbooks that no shard has executed in a recorded pass."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import yaml

from tools.shard_records import Records
from tools.task_recorder import CHECKED, task_key

_SECTIONS = ("pre_tasks", "tasks", "post_tasks", "block", "rescue", "always")
# Ansible resolves these when it loads a file, and reports no result for them
_STATIC = {"hosts", "block", *(f"ansible.builtin.import_{kind}" for kind in ("playbook", "role", "tasks"))}


def _task_lines(entries: yaml.Node | None) -> Iterator[int]:
    for entry in entries.value if entries else ():
        yaml.constructor.SafeConstructor().flatten_mapping(entry)
        keywords = {key.value: value for key, value in entry.value}
        if _STATIC.isdisjoint(keywords):
            yield entry.start_mark.line + 1
        for section in _SECTIONS:
            if section in keywords:
                yield from _task_lines(keywords[section])


def main() -> None:
    """Print one line for each task, and their number."""
    executed = Records.of_user().tasks()
    keys = [
        task_key(str(file.absolute()), line)
        for file in sorted([*Path().glob("playbooks/**/*.yml"), *Path().glob("roles/*/tasks/*.yml")])
        for line in sorted(set(_task_lines(yaml.compose(file.read_text(encoding="utf-8"), yaml.CSafeLoader))))
    ]
    unrun = [key for key in keys if key not in executed]
    for key in unrun:
        print(f"{key}{CHECKED}" if f"{key}{CHECKED}" in executed else key)
    print(f"{len(unrun)} of {len(keys)} tasks have not run")


if __name__ == "__main__":
    main()
