"""Roles share only the variables that their meta/interface.yml declares.

`__role_x` is private. `_role_x` is an input, which others set, or a result, which others read.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.repository import ROOT

# The lookbehind skips private plugins, such as lambdafs.cluster._sql_tier_plan
VARIABLE = re.compile(r"(?<!\w)(?<!lambdafs\.cluster\.)_\w+\b(?!\.yml)")
SETTERS = ("vars", "ansible.builtin.set_fact")
PLAYBOOKS = "a playbook"


@dataclass
class Usage:
    """The roles and playbooks that set a variable, and those that read it."""

    setters: set[str] = field(default_factory=set)
    readers: set[str] = field(default_factory=set)


def load(path: Path) -> Any:
    return yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.CBaseLoader)  # noqa: S506 - strings only


def accesses(node: Any, key: str = "") -> Iterator[tuple[str, bool]]:
    """Each name that starts with an underscore in a YAML value, and whether it is set there."""
    if isinstance(node, dict):
        for name, value in node.items():
            if key in SETTERS:
                yield name, True
            yield from accesses(value, key if name == "<<" else name)
    elif isinstance(node, list):
        for item in node:
            yield from accesses(item)
    elif node:
        yield from ((name, key in ("register", "loop_var")) for name in VARIABLE.findall(node))


def usages(root: Path) -> dict[str, Usage]:
    files = [(PLAYBOOKS, path) for top in ("playbooks", "molecule", "examples") for path in (root / top).rglob("*.yml")]
    for kind in ("defaults", "vars", "tasks", "handlers", "templates"):
        files += [(path.parents[1].name, path) for path in root.glob(f"roles/*/{kind}/*") if not path.is_symlink()]
    files += [(path.parents[1].name, path) for path in root.glob("roles/*/meta/main.yml")]
    found: dict[str, Usage] = defaultdict(Usage)
    for user, path in files:
        content = path.read_text(encoding="utf-8") if path.parent.name == "templates" else load(path)
        for name, is_set in accesses(content, "vars" if path.parent.name in ("defaults", "vars") else ""):
            (found[name].setters if is_set else found[name].readers).add(user)
    return found


def owner(name: str, roles: list[str]) -> str | None:
    return max((role for role in roles if re.match(rf"__?{role}(_|$)", name)), key=len, default=None)


def private_problems(role: str, usage: Usage) -> Iterator[str]:
    yield from (f"is private, but {user} uses it" for user in sorted((usage.setters | usage.readers) - {role}))
    if not usage.setters:
        yield "is never set"


def input_problems(role: str, usage: Usage) -> Iterator[str]:
    if role not in usage.readers:
        yield "is not read by its role"
    if not usage.setters - {role}:
        yield "is not set by anyone else"
    yield from (f"is an input, but {user} reads it" for user in sorted(usage.readers - usage.setters - {role}))


def result_problems(role: str, usage: Usage) -> Iterator[str]:
    if role not in usage.setters:
        yield "is not set by its role"
    if not usage.readers - {role}:
        yield "is not read by anyone else"
    yield from (f"is a result, but {user} sets it" for user in sorted(usage.setters - {role}))


def problems(root: Path) -> list[str]:
    """Every violation in the collection at `root`."""
    roles = [path.name for path in (root / "roles").iterdir()]
    used = usages(root)
    found: list[str] = []
    declared: set[str] = set()
    for path in root.glob("roles/*/meta/interface.yml"):
        role = path.parents[1].name
        for section, variables in load(path).items():
            check = {"inputs": input_problems, "results": result_problems}[section]
            declared.update(variables)
            for name, description in variables.items():
                if name.startswith("__") or owner(name, roles) != role or not description:
                    found.append(f"{name} needs the prefix _{role}_ and a description")
                found += [f"{name} {text}" for text in check(role, used[name])]
    for name, usage in used.items():
        if (its_role := owner(name, roles)) and name.startswith("__"):
            found += [f"{name} {text}" for text in private_problems(its_role, usage)]
        elif its_role and name not in declared:
            found.append(f"{name} is not declared")
    for path in (root / "plugins").rglob("*.py"):
        # Without quotes, a name with one underscore is a Python identifier
        for name in re.findall(r"""(?<!\w)__\w+|(?<=["'])_\w+(?=["'])""", path.read_text(encoding="utf-8")):
            if name in declared or (name.startswith("__") and owner(name, roles)):
                found.append(f"{name} is named by the plugin file {path.name}")
    return sorted(set(found))


def test_roles_share_only_declared_variables() -> None:
    """Declare the variable, or pass its value as an argument. A playbook's own variables have no role's prefix."""
    assert problems(ROOT) == []


VALID = {
    "roles/db/meta/interface.yml": "{inputs: {_db_size: text}, results: {_db_state: text}}",
    "roles/db/vars/main.yml": "{__db_double: '{{ _db_size * 2 }}'}",
    "roles/db/tasks/main.yml": "[{command: '{{ __db_double | lambdafs.cluster._db_filter }}', register: _db_state}]",
    "playbooks/site.yml": "[{vars: {_db_size: 1}, tasks: [{when: _db_state.ok}]}]",
}
OTHER = "roles/db_proxy/tasks/main.yml"


@pytest.mark.parametrize(
    ("path", "text", "expected"),
    [
        (OTHER, "[{register: __db_proxy_state, when: _db_state.ok}]", []),
        (OTHER, "[{when: __db_double}]", ["__db_double is private, but db_proxy uses it"]),
        ("roles/web/templates/a.j2", "{{ __db_double }}", ["__db_double is private, but web uses it"]),
        ("playbooks/a.yml", "[{vars: {__db_double: 1}}]", ["__db_double is private, but a playbook uses it"]),
        ("roles/db/tasks/a.yml", "[{when: __db_doubel}]", ["__db_doubel is never set"]),
        (OTHER, "[{when: _db_other}]", ["_db_other is not declared"]),
        (OTHER, "[{when: _db_size}]", ["_db_size is an input, but db_proxy reads it"]),
        (OTHER, "[{ansible.builtin.set_fact: {_db_state: 1}}]", ["_db_state is a result, but db_proxy sets it"]),
        ("playbooks/site.yml", "[]", ["_db_size is not set by anyone else", "_db_state is not read by anyone else"]),
        ("roles/db/vars/main.yml", "{__db_double: 2}", ["_db_size is not read by its role"]),
        ("roles/db/tasks/main.yml", "[]", ["_db_state is not set by its role"]),
        ("plugins/a.py", "_db_size = found.get('_db_state')", ["_db_state is named by the plugin file a.py"]),
        ("plugins/a.py", "found.get('__db_double')", ["__db_double is named by the plugin file a.py"]),
    ],
)
def test_each_violation_is_found(tmp_path: Path, path: str, text: str, expected: list[str]) -> None:
    for name, content in (VALID | {path: text}).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content, encoding="utf-8")
    assert problems(tmp_path) == expected
