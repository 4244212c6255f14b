"""The roles driver_vm and eks_openwhisk can be used as their READMEs say."""

from __future__ import annotations

import re

import pytest
import yaml

from tests.repository import ROOT

documented = pytest.mark.parametrize("role", ["driver_vm", "eks_openwhisk"])


def readme(role: str) -> str:
    return (ROOT / "roles" / role / "README.md").read_text(encoding="utf-8")


@documented
def test_every_documented_entry_point_has_tasks_and_an_argument_spec(role: str) -> None:
    table = readme(role).partition("| entry point |")[2].partition("\n\n")[0]
    entry_points = set(re.findall(r"^\| `(\w+)` \| (?!Internal)", table, re.MULTILINE))
    specs = yaml.safe_load((ROOT / "roles" / role / "meta/argument_specs.yml").read_text(encoding="utf-8"))
    aliases = {name for name, spec in specs["argument_specs"].items() if spec["short_description"].startswith("Alias")}
    assert entry_points == set(specs["argument_specs"]) - aliases
    assert entry_points <= {path.stem for path in (ROOT / "roles" / role / "tasks").iterdir()}


@documented
def test_the_readme_quotes_the_example_that_molecule_runs(role: str) -> None:
    [quoted] = re.findall(r"```yaml\n(.*?)```", readme(role), re.DOTALL)
    example = yaml.safe_load((ROOT / "examples" / f"{role}.yml").read_text(encoding="utf-8"))
    for play, whole in zip(yaml.safe_load(quoted), example, strict=True):
        assert play.items() <= whole.items()
