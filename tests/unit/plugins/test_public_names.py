"""Only an internal plugin has a leading underscore, and the manual lists all others."""

import re
from pathlib import Path

from tests.repository import ROOT, project_files

PLUGINS = [path for path in project_files() if path.parts[0] == "plugins" and not path.parts[1].endswith("_utils")]


def test_the_manual_lists_the_plugins_without_an_underscore():
    page = (ROOT / "docs/installation.md").read_text("utf-8").partition("## What is public")[2]
    rows = re.findall(r"^\| (\w+) \|.*\| (`.*`) \|$", page, re.MULTILINE)
    listed = {(kind, name) for kind, names in rows for name in re.findall(r"`(\w+)`", names)}
    kinds = {"modules": "module", "action": "module"}
    # public.py registers the filters that the YAML files describe
    named = [path for path in PLUGINS if path.name[0] != "_" and path != Path("plugins/filter/public.py")]
    assert {(kinds.get(path.parts[1], path.parts[1]), path.stem) for path in named} == listed


def test_no_other_file_of_the_collection_begins_with_an_underscore():
    files = {path for path in project_files() if path.parts[0] in {"plugins", "roles", "playbooks"}} - {*PLUGINS}
    assert [path for path in files if path.name[0] == "_" and path.name != "__init__.py"] == []
