"""Expands a playbook into the tasks that it can run, in their order, without running it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from tests.repository import PLAYBOOK_FILES, ROOT

ENTRY_POINTS = sorted(
    set(re.findall(r"^\| `(?:playbooks/)?(\w+)\.yml` \|", (ROOT / "README.md").read_text("utf-8"), re.MULTILINE))
)
"""The names of the playbooks that users run."""


@dataclass(frozen=True)
class Task:
    file: Path
    content: dict[str, Any]
    inherited: frozenset[str] = frozenset()
    """Conditions that Ansible evaluates on the task itself, which then registers `skipped`."""
    included_if: frozenset[str] = frozenset()
    """Conditions of the dynamic includes around it. If one is false, the task registers nothing."""
    play_tags: frozenset[str] = frozenset()

    @property
    def called(self) -> list[Path]:
        """The files that the task imports or includes."""
        return _files(self, "import") + _files(self, "include")


@cache
def _load(path: Path) -> list[dict[str, Any]]:
    return yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.CBaseLoader) or []  # noqa: S506 - strings only


def _conditions(content: dict[str, Any]) -> frozenset[str]:
    given = content.get("when", [])
    return frozenset([given] if isinstance(given, str) else given)


def _role_directory(name: str) -> Path:
    return ROOT / "roles" / name.rpartition(".")[2] / "tasks"


def _files(task: Task, kind: str) -> list[Path]:
    """The files that a task imports or includes. For a templated name, those that the name or the loop mentions."""
    if role := task.content.get(f"ansible.builtin.{kind}_role"):
        directory, name = _role_directory(role["name"]), role.get("tasks_from", "main.yml")
    elif tasks := task.content.get(f"ansible.builtin.{kind}_tasks"):
        directory, name = task.file.parent, tasks if isinstance(tasks, str) else tasks["file"]
    else:
        return []
    names = re.findall(r"\w+", f"{name} {task.content.get('loop', '')}") if "{{" in name else [name]
    paths = dict.fromkeys((directory / one).with_suffix(".yml") for one in names)
    return [path for path in paths if path.is_file() and path != task.file]


def _expand(entries: list[dict[str, Any]], parent: Task, includes: bool = True) -> Iterator[Task]:
    for content in entries:
        task = replace(parent, content=content, inherited=parent.inherited | _conditions(content))
        yield task
        for section in ("block", "rescue", "always"):
            yield from _expand(content.get(section, []), task, includes)
        for path in _files(task, "import"):
            yield from _expand(_load(path), replace(task, file=path), includes)
        for path in _files(task, "include") if includes else []:
            yield from _expand(
                _load(path), Task(path, {}, frozenset(), task.included_if | task.inherited, task.play_tags)
            )


def static_tasks(file: Path) -> Iterator[Task]:
    """The tasks of a task file and of the files that it imports."""
    return _expand(_load(file), Task(file, {}), includes=False)


def tasks_of(playbook: Path, inherited: frozenset[str] = frozenset(), place: str = "") -> Iterator[Task]:
    """Each import of a playbook can have its own variables, so its conditions are marked with its place."""
    for number, play in enumerate(_load(playbook)):
        if imported := play.get("ansible.builtin.import_playbook"):
            marked = {f"{condition} # import {place}/{number}" for condition in _conditions(play)}
            yield from tasks_of((playbook.parent / imported).resolve(), inherited | marked, f"{place}/{number}")
            continue
        yield from tasks_of_play(playbook, play, inherited)


def tasks_of_play(playbook: Path, play: dict[str, Any], inherited: frozenset[str] = frozenset()) -> Iterator[Task]:
    """The tasks of one play of the playbook."""
    play = play.get("<<", {}) | play
    roles = [role | {"ansible.builtin.import_role": {"name": role["role"]}} for role in play.get("roles", [])]
    entries = [*play.get("pre_tasks", []), *roles, *play.get("tasks", []), *play.get("post_tasks", [])]
    yield from _expand(entries, Task(playbook, {}, inherited, play_tags=frozenset(play.get("tags", []))))


def role_calls(playbook: Path) -> Iterator[tuple[Task, Path]]:
    """The task files of roles that the plays call directly, each after the task that calls it."""
    for task in tasks_of(playbook):
        if task.file in PLAYBOOK_FILES:
            yield from ((task, file) for file in task.called if file.is_relative_to(ROOT / "roles"))


def short_name(file: Path) -> str:
    """``zookeeper/run`` for roles/zookeeper/tasks/run.yml."""
    return f"{file.parents[1].name}/{file.stem}"
