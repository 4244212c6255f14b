"""Each documented selection of tags runs alone, and changes nothing in a complete deployment."""

from __future__ import annotations

import pytest

pytestmark = pytest.mark.e2e


@pytest.mark.parametrize(
    "command",
    [
        "ansible-playbook site.yml --tags compute",
        "ansible-playbook site.yml --tags install",
        "ansible-playbook site.yml --tags service",
        "ansible-playbook site.yml --tags verify",
        "ansible-playbook site.yml --skip-tags verify",
        "ansible-playbook site.yml --tags eks",
        "ansible-playbook site.yml --tags namenodes",
        "ansible-playbook site.yml --tags driver,verify",
        "ansible-playbook site.yml --tags ndb --check --diff",
    ],
    ids=lambda command: command.partition("--")[2],
)
def test_a_partial_run_finds_nothing_to_do(complete, command):
    complete.shell(command).unchanged()
