"""The maps of playbooks and roles match the files."""

import re

from tests.repository import ROOT, playbook_file
from tests.unit.playbook_tasks import ENTRY_POINTS, role_calls, short_name

PLAYBOOKS = (ROOT / "playbooks/README.md").read_text("utf-8")


def imports(name):
    text = playbook_file(name).read_text("utf-8")
    return list(dict.fromkeys(re.findall(r"import_playbook: (?:\S+/)?(\w+)", text)))


def test_the_map_lists_the_stages_of_site_in_order():
    tree = PLAYBOOKS.partition("```text")[2].partition("```")[0]
    expected = []
    for stage in imports("site"):
        expected += [stage, *(f"  {part}" for part in imports(stage) if stage.startswith("stage_"))]
    assert re.findall(r"^ *\w+", tree, re.MULTILINE) == expected


def test_the_map_lists_what_runs_for_the_tag_ndb():
    rows = re.findall(r"^\| `(\w+)` \|.*\|(.*)\|", PLAYBOOKS, re.MULTILINE)
    assert [(playbook, file) for playbook, files in rows for file in re.findall(r"\w+/\w+", files)] == [
        (task.file.stem, short_name(file))
        for task, file in role_calls(ROOT / "playbooks/site.yml")
        if "'ndb'" in str([*task.play_tags, *task.content.get("tags", [])])  # also in a template
    ]


def test_the_map_lists_the_imports_of_the_other_playbooks():
    rows = re.findall(r"^\| (\w+)\.yml \|(.*)\|", PLAYBOOKS, re.MULTILINE)
    listed = {name: ["scope", *re.findall(r"\w+", imported)] for name, imported in rows}
    assert listed == {name: imports(name) for name in ENTRY_POINTS if name != "site"}


def test_the_map_lists_every_role_once():
    linked = re.findall(r"\]\((\w+)\)", (ROOT / "roles/README.md").read_text("utf-8"))
    assert sorted(linked) == sorted(path.name for path in ROOT.glob("roles/*/"))


def test_each_decision_is_defined_in_the_file_that_its_row_names():
    page = (
        (ROOT / "docs/development.md").read_text("utf-8").partition("## Where is it decided")[2].partition("\n## ")[0]
    )
    rows = re.findall(r"\| `(\w+)` \| \[.*\]\(\.\./(.*)\) \|", page)
    assert len(rows) == page.count("\n|") - 2
    defined = r"^(def {0}\(|{0}[: ])"
    assert [
        name for name, file in rows if not re.search(defined.format(name), (ROOT / file).read_text("utf-8"), re.M)
    ] == []
