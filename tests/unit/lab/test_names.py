"""Host names of load balancers in the hosts files of the lab's VMs."""

from __future__ import annotations

from pathlib import Path

import pytest

from lab.errors import LabError
from lab.machines import names, podman
from lab.machines.podman import Container


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A directory with the hosts file of this machine and those of VMs, `vm1` and so on."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(names, "HOSTS", tmp_path / "machine")
    for name in ("machine", "vm1", "vm2"):
        (tmp_path / name).write_text("127.0.0.1 localhost\n", encoding="utf-8")
    return tmp_path


def fake_podman(machine: Path, monkeypatch: pytest.MonkeyPatch, *listings: tuple[str, ...]) -> None:
    """Make podman list other running VMs on each call, and return hosts files only for those that exist."""
    seen = iter(listings)

    def hosts_files(*vms: str) -> list[Path]:
        if missing := [vm for vm in vms if not (machine / vm).exists()]:
            raise LabError(f"no such container: {missing}")
        return [machine / vm for vm in vms]

    monkeypatch.setattr(
        podman, "containers", lambda _: [Container(vm, "i-1", "10.0.0.5", "running") for vm in next(seen)]
    )
    monkeypatch.setattr(podman, "hosts_files", hosts_files)


def test_names_are_added_and_removed_everywhere(machine: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    fake_podman(machine, monkeypatch, ("vm1", "vm2"), ("vm1", "vm2"))
    names.publish("lab", {"balancer": "10.0.0.9"})
    for name in ("machine", "vm1", "vm2"):
        text = (machine / name).read_text(encoding="utf-8")
        assert text == "127.0.0.1 localhost\n10.0.0.9 balancer # lambdafs-lab lab\n"
    names.publish("lab", {})
    for name in ("machine", "vm1", "vm2"):
        assert (machine / name).read_text(encoding="utf-8") == "127.0.0.1 localhost\n"


def test_a_vm_that_stops_meanwhile_is_skipped(machine: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    fake_podman(machine, monkeypatch, ("vm1", "gone"), ("vm1",))
    names.publish("lab", {"balancer": "10.0.0.9"})
    assert "balancer" in (machine / "vm1").read_text(encoding="utf-8")


def test_a_running_vm_that_cannot_be_updated_is_an_error(machine: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    fake_podman(machine, monkeypatch, ("gone",), ("gone",))
    with pytest.raises(LabError, match="no such container"):
        names.publish("lab", {"balancer": "10.0.0.9"})


def test_a_vm_that_stops_after_podman_has_returned_its_file_is_skipped(
    machine: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fake_podman(machine, monkeypatch, ("vm1", "vm2"), ("vm2",))
    monkeypatch.setattr(podman, "hosts_files", lambda *vms: [machine / vm for vm in vms])
    (machine / "vm1").unlink()
    names.publish("lab", {"balancer": "10.0.0.9"})
    assert "balancer" in (machine / "vm2").read_text(encoding="utf-8")
