"""A delegated task runs on the host that it names, also when the inventory sets no ansible_connection.

Such a task takes the connection of its play or block, so each playbook is followed through its imports and includes.
It also needs the role delegation, which test_connection_templates.py runs.
"""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader

from tests.repository import PLAYBOOK_FILES, ROOT
from tests.unit.playbook_tasks import ENTRY_POINTS, tasks_of

ROLE_ACTIONS = ("ansible.builtin.import_role", "ansible.builtin.include_role")
FILE_ACTIONS = ("ansible.builtin.import_tasks", "ansible.builtin.include_tasks")
BIND = ROOT / "roles/delegation/tasks/bind.yml"


def load(path):
    return DataLoader().load_from_file(str(path)) or []


def files(directory, name):
    """The task files that a name refers to; all of the role's if it is a template."""
    found = sorted(directory.glob("*.yml")) if "{{" in name else [directory / name]
    return [path for path in found if path.exists()]


def role_files(role, name):
    return files(ROOT / "roles" / role.rpartition(".")[2] / "tasks", name)


def misrouted(tasks, path, is_local, seen) -> Iterator[str]:
    for task in tasks:
        action = next((task[name] for name in (*ROLE_ACTIONS, *FILE_ACTIONS) if name in task), {})
        action = {"file": action} if isinstance(action, str) else action
        keywords = task | action.get("apply", {})
        local = keywords["connection"] == "local" if "connection" in keywords else is_local
        delegate = keywords.get("delegate_to")
        if delegate and (delegate == "localhost") != local and "ansible.builtin.set_fact" not in task:
            yield f"{path.relative_to(path.parents[2])}: {task['name']}"
        for part in ("block", "rescue", "always"):
            yield from misrouted(task.get(part, []), path, local, seen)
        if "file" in action:
            yield from misrouted_in(files(path.parent, action["file"]), local, seen)
        elif action:
            yield from misrouted_in(role_files(action["name"], action.get("tasks_from", "main.yml")), local, seen)


def misrouted_in(paths, is_local, seen) -> Iterator[str]:
    for path in paths:
        if (path, is_local) not in seen:
            seen.add((path, is_local))
            yield from misrouted(load(path), path, is_local, seen)


def misrouted_by(playbook: Path, seen) -> Iterator[str]:
    for play in load(playbook):
        local = play.get("connection") == "local"
        for role in play.get("roles", []):
            yield from misrouted_in(role_files(role["role"], "main.yml"), local, seen)
        for part in ("pre_tasks", "tasks", "post_tasks"):
            yield from misrouted(play.get(part, []), playbook, local, seen)


def test_every_delegated_task_has_the_connection_of_its_host():
    seen = set()
    assert [task for playbook in PLAYBOOK_FILES for task in misrouted_by(playbook, seen)] == []
    assert (ROOT / "roles/eks_openwhisk/tasks/test_action.yml", True) in seen


@pytest.mark.parametrize(("connection", "delegate"), [("local", "driver"), ("ssh", "localhost")])
def test_a_task_with_the_connection_of_another_host_is_found(tmp_path, connection, delegate):
    playbook = tmp_path / "play.yml"
    tasks = [{"name": "Outer", "block": [{"name": "Inner", "delegate_to": delegate}]}]
    playbook.write_text(yaml.safe_dump([{"connection": connection, "tasks": tasks}]), encoding="utf-8")
    assert [task.rpartition(": ")[2] for task in misrouted_by(playbook, set())] == ["Inner"]


@pytest.mark.parametrize("playbook", ENTRY_POINTS)
def test_connection_variables_are_bound_first_and_after_each_refresh_of_the_inventory(playbook):
    is_bound = False
    for task in tasks_of(ROOT / "playbooks" / f"{playbook}.yml"):
        if task.file == BIND:
            is_bound = True
        elif task.content.get("ansible.builtin.meta") == "refresh_inventory":
            is_bound = False
        elif "delegate_to" in task.content:
            assert is_bound, f"{task.file}: {task.content['name']}"
    assert is_bound


def test_every_public_role_binds_the_connection_variables():
    table = (ROOT / "roles/README.md").read_text("utf-8").partition("| role | sets up |")[2].partition("\n\n")[0]
    roles = re.findall(r"^\| \[(\w+)\]", table, re.MULTILINE)
    assert "zookeeper" in roles
    for role in roles:
        dependencies = {one["role"]: one for one in load(ROOT / "roles" / role / "meta/main.yml")["dependencies"]}
        assert role.startswith(dependencies["lambdafs.cluster.delegation"]["vars"]["_delegation_caller"])


def test_no_task_depends_on_a_connection_variable_that_a_bound_one_would_override():
    """connection_variables.py binds neither of the first two. The third only lets a VM with a full disk grow."""
    files = [path for path in (*PLAYBOOK_FILES, *ROOT.glob("roles/*/tasks/*.yml")) if path != BIND]
    names = {name for path in files for name in re.findall(r"^ +(ansible_\w+):", path.read_text("utf-8"), re.MULTILINE)}
    assert names == {"ansible_become_user", "ansible_ssh_retries", "ansible_remote_tmp"}
