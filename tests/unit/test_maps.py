"""The maps of playbooks and roles match the files."""

import re

from tests.repository import ROOT
from tests.unit.playbook_tasks import ENTRY_POINTS

PLAYBOOKS = (ROOT / "playbooks/README.md").read_text("utf-8")


def imports(name):
    text = (ROOT / f"playbooks/{name}.yml").read_text("utf-8")
    return list(dict.fromkeys(re.findall(r"import_playbook: (\w+)", text)))


def test_the_map_lists_the_stages_of_site_in_order():
    assert re.findall(r"^(\w+)  ", PLAYBOOKS, re.MULTILINE) == imports("site")


def test_the_map_lists_the_imports_of_the_other_playbooks():
    rows = re.findall(r"^\| (\w+)\.yml \|(.*)\|", PLAYBOOKS, re.MULTILINE)
    listed = {name: ["_scope", *re.findall(r"\w+", imported)] for name, imported in rows}
    assert listed == {name: imports(name) for name in ENTRY_POINTS if name != "site"}


def test_the_map_lists_every_role_once():
    linked = re.findall(r"\]\((\w+)\)", (ROOT / "roles/README.md").read_text("utf-8"))
    assert sorted(linked) == sorted(path.name for path in ROOT.glob("roles/*/"))
