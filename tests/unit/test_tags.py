"""Playbooks that have no parts say so, before they ask AWS or a VM."""

from __future__ import annotations

import subprocess

import pytest

from tests.repository import ROOT


@pytest.mark.parametrize("name", ["benchmark", "experiment", "renew"])
def test_the_tag_of_a_tier_is_refused(name: str) -> None:
    command = ["ansible-playbook", "-i", "other,", f"playbooks/{name}.yml", "--tags", "ndb"]
    done = subprocess.run(command, cwd=ROOT, check=False, capture_output=True, text=True)
    assert done.returncode != 0
    assert "Found --tags ndb, expected none" in " ".join(done.stdout.split())
