"""How the real ssh reads the generated configuration. tests/e2e/test_diagnostics.py logs in with it."""

import shlex
import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.sync import is_shared
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.ssh_config import (
    CONFIG_FILE,
    Access,
    Vm,
    login_commands,
    ssh_config,
)


def options(directory, host, name="driver", **given):
    access = {"known_hosts": "/my state/known", "private_file": "", "public_file": "", "is_pinned": True} | given
    path = directory / CONFIG_FILE
    path.write_text(ssh_config([Vm(name, "i-1", "192.0.2.1", "admin")], Access(**access)), encoding="utf-8")
    printed = subprocess.run(["ssh", "-G", "-F", path, host], capture_output=True, text=True, check=True).stdout
    return dict(line.split(" ", 1) for line in printed.splitlines())


@pytest.mark.parametrize("host", ["driver", "i-1"])
def test_a_vm_has_its_address_and_pinned_key(tmp_path, host):
    expected = {"hostname": "192.0.2.1", "user": "admin", "hostkeyalias": "i-1", "stricthostkeychecking": "true"}
    assert expected.items() <= options(tmp_path, host).items()


@pytest.mark.parametrize("name", ["driver", "*", "a other", "a\nHost other"])
def test_no_name_tag_affects_other_hosts(tmp_path, name):
    assert options(tmp_path, "other", name)["hostname"] == "other"


@pytest.mark.parametrize(("kind", "only"), [("private_file", "yes"), ("public_file", "no")])
def test_the_key_is_found_from_any_directory(tmp_path, monkeypatch, kind, only):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "my key").touch()
    found = options(tmp_path, "driver", **{kind: "my key"})
    assert (found["identityfile"], found["identitiesonly"]) == (str(tmp_path / "my key"), only)


@pytest.mark.parametrize(
    ("bastion", "arguments"), [("u@b", "-W %h:%p u@b"), ("u@b:2", "-W %h:%p ssh://u@b:2"), ("a,b", "-J a -W %h:%p b")]
)
def test_a_bastion_is_written_as_for_proxyjump(tmp_path, bastion, arguments):
    assert options(tmp_path, "driver", bastion=bastion)["proxycommand"] == f"ssh {arguments}"


def test_only_commands_that_can_work_are_printed(tmp_path):
    arguments = {"all": ["zk"]}, str(tmp_path), str(tmp_path / "kubeconfig"), "ow"
    assert login_commands(*arguments) == []
    (tmp_path / CONFIG_FILE).touch()
    assert list(map(shlex.split, login_commands(*arguments))) == [["ssh", "-F", str(tmp_path / CONFIG_FILE), "zk"]]


@pytest.mark.parametrize("name", [CONFIG_FILE, f"{CONFIG_FILE}.pub", "support/a.tar.gz"])
def test_local_files_stay_out_of_parameter_store_and_backups(name):
    assert not is_shared(name)
