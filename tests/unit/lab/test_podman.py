"""Containers whose removal was interrupted: podman refuses to stop them, and removes them by force."""

import pytest

from lab.errors import LabError
from lab.machines import podman


def refusing(monkeypatch, *refused):
    done = []

    def run(command, *_arguments):
        if command in refused:
            raise LabError(f"{command}: container state improper")
        done.append(command)

    monkeypatch.setattr(podman, "podman", run)
    return done


def test_a_container_that_cannot_be_stopped_is_removed(monkeypatch):
    done = refusing(monkeypatch, "stop")
    podman.remove("vm")
    assert done == ["rm"]


def test_a_container_that_cannot_be_removed_is_reported(monkeypatch):
    refusing(monkeypatch, "stop", "rm")
    with pytest.raises(LabError, match=r"^rm: "):
        podman.remove("vm")
