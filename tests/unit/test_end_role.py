"""`meta: end_role` skips only to the end of the next imported role, if there is one."""

from __future__ import annotations

from itertools import dropwhile

from tests.repository import ROOT
from tests.unit.playbook_tasks import static_tasks


def test_no_role_is_imported_after_end_role():
    """Use include_role there."""
    found = [
        task.content["name"]
        for file in ROOT.glob("roles/*/tasks/*.yml")
        for task in dropwhile(lambda one: one.content.get("ansible.builtin.meta") != "end_role", static_tasks(file))
        if "ansible.builtin.import_role" in task.content
    ]
    assert found == []
