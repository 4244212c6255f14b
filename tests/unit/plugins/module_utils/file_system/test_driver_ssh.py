"""The SSH files of a driver."""

from __future__ import annotations

import subprocess

from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_ssh import (
    driver_ssh_config,
    driver_ssh_files,
)

SETTINGS = {
    "user": "ubuntu",
    "group": "ubuntu",
    "directory": "/home/ubuntu/.ssh",
    "identity": "/home/ubuntu/.ssh/id",
    "private_key": "key\n",
    "known_hosts": "i-b ssh-ed25519 B\ni-a ssh-ed25519 A\ni-other ssh-ed25519 C",
    "ids": ["i-a", "i-b"],
    "addresses": ["10.0.0.1", "10.0.0.2"],
    "hosts": [{}, {}],
}


def test_a_driver_gets_the_private_key_and_the_host_keys_by_address():
    key, known_hosts = driver_ssh_files(SETTINGS)
    assert (key["content"], key["mode"], key["owner"], key["secret"]) == ("key\n", "0600", "ubuntu", True)
    assert known_hosts["content"] == "10.0.0.1 ssh-ed25519 A\n10.0.0.2 ssh-ed25519 B\n"


def test_a_key_that_does_not_exist_yet_is_skipped():
    [file] = driver_ssh_files(SETTINGS | {"private_key": None})
    assert file["path"] == "/home/ubuntu/.ssh/known_hosts_lambdafs"


def test_each_host_is_reached_on_its_port_as_its_user(tmp_path):
    settings = SETTINGS | {"hosts": [{"user": "alice", "ssh_port": 2222}, {"user": "bob"}]}
    assert driver_ssh_files(settings)[1]["content"] == "10.0.0.2 ssh-ed25519 B\n[10.0.0.1]:2222 ssh-ed25519 A\n"
    (tmp_path / "config").write_text(driver_ssh_config(settings), encoding="ascii")
    for address, own in (("10.0.0.1", {"user alice", "port 2222"}), ("10.0.0.2", {"user bob", "port 22"})):
        shown = subprocess.check_output(["ssh", "-G", "-F", tmp_path / "config", address], text=True).splitlines()
        assert own | {"identityfile /home/ubuntu/.ssh/id", "stricthostkeychecking true"} <= set(shown)
