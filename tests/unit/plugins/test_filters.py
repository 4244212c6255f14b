"""The files that register the filters, their documentation, and their uses."""

import re

import yaml
from ansible_collections.lambdafs.cluster.plugins.filter import _private, public

from tests.repository import ROOT, project_files

DIRECTORY = ROOT / "plugins/filter"


def test_ansible_has_only_two_files_to_search():
    assert {path.name for path in DIRECTORY.glob("*.py")} == {"public.py", "_private.py"}


def test_each_public_filter_has_its_documentation():
    documented = {
        path.stem: yaml.safe_load(path.read_text("utf-8"))["DOCUMENTATION"]["name"] for path in DIRECTORY.glob("*.yml")
    }
    assert documented == {name: name for name in public.FilterModule().filters()}


def test_the_private_filters_are_those_that_templates_use():
    files = [path for path in project_files() if path.parts[0] in {"roles", "playbooks", "inventory"}]
    text = "".join((ROOT / path).read_text("utf-8") for path in files if path.suffix in {".yml", ".j2"})
    used = set(re.findall(r"(?:\|\s*|map\(')lambdafs\.cluster\.(_\w+)", text))
    assert used == set(_private.FilterModule().filters())
