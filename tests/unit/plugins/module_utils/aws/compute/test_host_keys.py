from __future__ import annotations

import os
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys import run

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHc0"


class Module:
    """A fake AnsibleAWSModule that is given the VMs; EC2 returns only empty consoles."""

    check_mode = False
    atomic_move = staticmethod(os.replace)
    add_cleanup_file = staticmethod(lambda _path: None)

    def __init__(self, directory: Path, instances: list[dict[str, Any]]) -> None:
        self.tmpdir = str(directory)
        self.terminated: list[dict[str, Any]] = []
        self.params = {"path": str(directory / "known_hosts"), "instances": instances, "timeout": 0}

    def client(self, _service: str) -> Any:
        listed = {"Reservations": [{"Instances": self.terminated}]}
        return SimpleNamespace(get_console_output=lambda **_asked: {}, describe_instances=lambda **_asked: listed)

    def fail_json(self, msg: str) -> None:
        raise SystemExit(msg)


def test_listed_vms_are_not_queried_again(tmp_path: Path) -> None:
    vms = [
        {"id": f"i-{index}", "state": state, "tags": {"SshHostKey": KEY}}
        for index, state in enumerate(("running", "terminated"))
    ]
    module: Any = Module(tmp_path, vms)
    first, second = run(module), run(module)
    assert (first["changed"], first["learnt"], second["changed"]) == (True, [], False)
    assert (tmp_path / "known_hosts").read_text(encoding="ascii") == f"i-0 {KEY}\n"


def test_a_vm_without_a_key_is_reported_and_the_others_are_pinned(tmp_path: Path) -> None:
    reported = {"id": "i-0", "state": "running", "tags": {"SshHostKey": KEY}}
    module: Any = Module(tmp_path, [reported, {"id": "i-1", "state": "pending", "tags": {}}])
    with pytest.raises(SystemExit, match="console output of i-1 within"):
        run(module)
    assert (tmp_path / "known_hosts").read_text(encoding="ascii") == f"i-0 {KEY}\n"


def test_a_vm_that_ec2_has_terminated_is_not_awaited(tmp_path: Path) -> None:
    module: Any = Module(tmp_path, [{"id": "i-1", "state": "running", "tags": {}}])
    module.params["timeout"] = 600
    module.terminated = [{"InstanceId": "i-1", "StateReason": {"Message": "Server.SpotInstanceTermination"}}]
    with pytest.raises(SystemExit, match="SpotInstanceTermination"):
        run(module)
