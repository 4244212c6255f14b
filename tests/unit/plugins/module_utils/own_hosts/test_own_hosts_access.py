"""Python and sudo on the user's own machines. The texts are those of Ansible, sudo 1.9 and sudo-rs 0.2."""

from __future__ import annotations

import json
import sys

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.access import (
    BecomeFailure,
    python_problem,
    uses_hosts,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.inspection import has_usable_python

from tests.unit.static_hosts import play

TIMEOUT, MISSING = "Timeout (12s) waiting for privilege escalation prompt", "Missing sudo password"
NO_TTY = "sudo: sorry, you must have a tty to run sudo"
REMEDIES = ("pass -K", "ansible_become_password", "ansible_user", "ansible_pipelining")


@pytest.mark.parametrize(
    ("text", "has_password", "remedy"),
    [
        (MISSING, False, "pass -K"),
        ("sudo-rs: interactive authentication is required", False, "pass -K"),
        ("Incorrect sudo password", True, "ansible_become_password"),
        ("/bin/sh: 1: sudo: not found", False, "ansible_user"),
        (NO_TTY, False, "ansible_pipelining"),
        (f"Premature end of stream waiting for become success. {NO_TTY}", True, "ansible_pipelining"),
    ],
)
def test_a_failure_of_sudo_has_one_remedy(text, has_password, remedy):
    message = BecomeFailure("node1", text, has_password).message
    assert [one for one in ("node1", text, *REMEDIES) if one in message] == ["node1", text, remedy]


@pytest.mark.parametrize(
    ("playbook", "tag", "text", "ends"),
    [
        ("site", "all", TIMEOUT, True),
        ("site", "openwhisk", MISSING, False),
        ("status", "ndb", MISSING, True),
        ("status", "all", TIMEOUT, False),
        ("status", "all", NO_TTY, True),
        ("backup", "all", MISSING, False),
    ],
)
def test_a_run_that_may_do_without_the_host_continues(playbook, tag, text, ends):
    assert BecomeFailure("node1", text, False).ends_run(playbook, [tag]) is ends


def test_reading_backups_needs_no_sudo():
    runs = [("backup", ["verify"]), ("site", ["verify"]), ("restore", ["state"]), ("restore", ["restore", "state"])]
    assert [uses_hosts(*run) for run in runs] == [False, True, False, True]


@pytest.mark.parametrize(
    ("failure", "is_python"),
    [
        ("Ansible requires Python 3.9 or newer on the target. Current version: 3.8.20", True),
        ("ansible-core requires a minimum of Python version 3.8. Current version: 3.6.9", True),
        ("The module interpreter '/usr/bin/python3' was not found.", True),
        ("Failed to connect to the host via ssh", False),
    ],
)
def test_a_lack_of_python_is_recognized(failure, is_python):
    assert ("ansible_python_interpreter" in python_problem("node1", failure)) is is_python


@pytest.mark.parametrize(("minor", "expected"), [(8, [False, False]), (9, [False, True]), (10, [True, True])])
def test_only_a_deployed_host_may_keep_python_3_9(minor, expected, tmp_path, monkeypatch):
    (tmp_path / "marked/etc/lambdafs").mkdir(parents=True)
    (tmp_path / "marked/etc/lambdafs/deployment").write_text("lambdafs 1234", encoding="ascii")
    with monkeypatch.context() as patched:
        patched.setattr(sys, "version_info", (3, minor, 0))
        found = [has_usable_python(tmp_path / name) for name in ("new", "marked")]
    assert found == expected


def test_the_first_inspection_names_the_remedy_for_each_host(tmp_path):
    sudo, python = tmp_path / "sudo", tmp_path / "python"
    sudo.write_text("#!/bin/sh\necho 'sudo: a password is required' >&2\nexit 1\n", encoding="ascii")
    old = "import sys; sys.version_info = (3, 9, 0); exec(sys.stdin.read())"
    python.write_text(f"#!/bin/sh\nexec {sys.executable} -c '{old}'\n", encoding="ascii")
    for program in (sudo, python):
        program.chmod(0o755)
    hosts = {"one": {"ansible_python_interpreter": sys.executable}, "two": {"ansible_python_interpreter": str(python)}}
    shared = {"ansible_connection": "local", "ansible_become_exe": str(sudo), "lambdafs_cloud": "none"}
    groups = {"zookeeper": {"one": None}, "ndb_mgmd": {"one": None}, "ndb_datanode": {"two": None}}
    inventory = {"all": {"vars": shared, "hosts": hosts}, **{name: {"hosts": one} for name, one in groups.items()}}
    (tmp_path / "hosts.json").write_text(json.dumps(inventory), encoding="utf-8")
    code, output = play("site.yml", tmp_path / "hosts.json", "--check", ANSIBLE_BECOME_ALLOW_SAME_USER="true")
    assert code == 2, output
    assert "pass -K" in output, output
    assert "ansible_python_interpreter" in output, output
    assert not (tmp_path / "state").exists()
