"""The SSH files of a driver."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_ssh import driver_ssh_files

SETTINGS = {
    "user": "ubuntu",
    "group": "ubuntu",
    "home": "/home/ubuntu",
    "identity": "/home/ubuntu/.ssh/id",
    "private_key": "key\n",
    "known_hosts": "i-b ssh-ed25519 B\ni-a ssh-ed25519 A\ni-other ssh-ed25519 C",
    "ids": ["i-a", "i-b"],
    "addresses": ["10.0.0.1", "10.0.0.2"],
}


def test_a_driver_gets_the_private_key_and_the_host_keys_by_address():
    key, known_hosts = driver_ssh_files(SETTINGS)
    assert (key["content"], key["mode"], key["owner"], key["secret"]) == ("key\n", "0600", "ubuntu", True)
    assert known_hosts["content"] == "10.0.0.1 ssh-ed25519 A\n10.0.0.2 ssh-ed25519 B\n"


def test_a_key_that_does_not_exist_yet_is_skipped():
    [file] = driver_ssh_files(SETTINGS | {"private_key": None})
    assert file["path"] == "/home/ubuntu/.ssh/known_hosts_lambdafs"
