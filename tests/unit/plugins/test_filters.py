"""The files that register the filters, their documentation, and their uses."""

import re

import yaml
from ansible_collections.lambdafs.cluster.plugins.filter import _internal, public

from tests.repository import ROOT, project_files

DIRECTORY = ROOT / "plugins/filter"
USE = re.compile(r"(?:\|\s*|map\(['\"])lambdafs\.cluster\.(\w+)")


def used_in(*directories: str) -> set[str]:
    """Return the names of the collection's filters that the files in these directories use."""
    files = [path for path in project_files() if path.parts[0] in directories and path.suffix in {".yml", ".j2"}]
    return {name for path in files for name in USE.findall((ROOT / path).read_text("utf-8"))}


def test_ansible_has_only_two_files_to_search():
    assert {path.name for path in DIRECTORY.glob("*.py")} == {"public.py", "_internal.py"}


def test_each_public_filter_has_its_documentation():
    documented = {
        path.stem: yaml.safe_load(path.read_text("utf-8"))["DOCUMENTATION"]["name"] for path in DIRECTORY.glob("*.yml")
    }
    assert documented == {name: name for name in public.FilterModule().filters()}


def test_each_filter_that_a_template_names_exists():
    used = used_in("roles", "playbooks", "inventory", "group_vars", "examples", "molecule", "bench", "lab", "tests")
    assert used - {*_internal.FilterModule().filters(), *public.FilterModule().filters()} == set()


def test_the_collection_uses_each_internal_filter():
    assert set(_internal.FilterModule().filters()) - used_in("roles", "playbooks", "inventory") == set()


def test_no_two_internal_filters_have_the_same_name():
    assert len(_internal.FilterModule().filters()) == len(_internal.FUNCTIONS)
