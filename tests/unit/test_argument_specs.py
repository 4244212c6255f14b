"""Every role says the same in its defaults, its argument specs and its README."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.template import trust_as_template
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.omissions import DATABASES
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.upstream import SETTINGS as UPSTREAM
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.databases import default_databases

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

# Without settings of their own: values is settings less its descriptions, and the others are internal
WITHOUT_SETTINGS = {"delegation", "iam_policy", "members", "ndb_values", "own_hosts", "ssh_access", "stop", "values"}
ROLES = sorted(path for path in (ROOT / "roles").iterdir() if path.is_dir() and path.name not in WITHOUT_SETTINGS)
PREFIXES = {"settings": "lambdafs_"}

every_role = pytest.mark.parametrize("role", ROLES, ids=lambda role: role.name)


def load(path: Path) -> dict[str, Any]:
    """Return the mapping in a YAML file, empty where there is no such file."""
    return (yaml.safe_load(path.read_text(encoding="utf-8")) or {}) if path.exists() else {}


def defaults_of(role: Path) -> dict[str, Any]:
    return load(role / "defaults" / "main.yml")


def options_of(role: Path) -> dict[str, dict[str, Any]]:
    """Return the options of the role's entry points by name; where two have the same one, they must agree."""
    options: dict[str, dict[str, Any]] = {}
    for entry_point in load(role / "meta" / "argument_specs.yml").get("argument_specs", {}).values():
        for name, spec in entry_point.get("options", {}).items():
            assert options.setdefault(name, spec) == spec, f"{name} differs between entry points"
    return options


@every_role
def test_defaults_and_argument_specs_name_the_same_settings(role: Path) -> None:
    required = {name for name, spec in options_of(role).items() if spec.get("required")}
    assert set(options_of(role)) - required == set(defaults_of(role))


@every_role
def test_defaults_and_argument_specs_agree_on_every_value(role: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_REGION", "us-east-1")
    documented = {name: spec["default"] for name, spec in options_of(role).items() if "default" in spec}
    defaults = defaults_of(role)
    # A default that falls back on upstream's name comes to what is documented where that name is not given
    for name in {*UPSTREAM.values()} & documented.keys():
        value = documented.pop(name)
        template = trust_as_template(value) if isinstance(value, str) else value
        assert Roles(role.name).value(name) == Roles(role.name, documented=template).value("documented"), name
        del defaults[name]
    # The documented databases are those of a new deployment
    new = {"__lambdafs_databases": default_databases({}, is_new=True)}
    defaults |= {name: Roles(role.name, **new).value(name) for name in {*DATABASES.values()} & defaults.keys()}
    # A spec cannot hold a template for a number or a boolean, and shows no internal variable
    for name, spec in options_of(role).items():
        text = str(defaults.get(name))
        if "default" not in spec and "{{" in text and (spec["type"] in {"bool", "float", "int"} or "_sized." in text):
            assert "efault" in str(spec["description"]), f"{name}: its description does not tell the default"
            del defaults[name]
    assert documented == defaults


@every_role
def test_every_setting_has_type_and_description(role: Path) -> None:
    lacking = [name for name, spec in options_of(role).items() if not spec.get("type") or not spec.get("description")]
    assert lacking == []


@every_role
def test_every_setting_carries_the_prefix_of_its_role(role: Path) -> None:
    prefix = PREFIXES.get(role.name, f"{role.name}_")
    assert [name for name in options_of(role) if not name.startswith(prefix)] == []


@every_role
@pytest.mark.parametrize("path", ["meta/main.yml", "meta/argument_specs.yml", "README.md"])
def test_every_role_is_complete(role: Path, path: str) -> None:
    assert (role / path).is_file()


@pytest.mark.parametrize("role", [role for role in ROLES if role.name != "settings"], ids=lambda role: role.name)
def test_a_role_that_is_used_by_its_name_alone_has_its_options_checked(role: Path) -> None:
    assert "main" in load(role / "meta" / "argument_specs.yml")["argument_specs"]
