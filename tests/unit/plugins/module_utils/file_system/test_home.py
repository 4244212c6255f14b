"""The deployment's entries in a home come and go, and the user's own stay."""

from __future__ import annotations

import hashlib
import os
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.home_ssh import (
    authorization_edits,
    login_edits,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.leftovers import (
    home_leftovers,
    host_leftovers,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.edits import apply

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

OURS, OLD = "ssh-ed25519 AAAAours lambdafs demo", "ssh-ed25519 AAAAold lambdafs demo"
BLOCK = b"# BEGIN lambdafs.cluster\nHost 10.0.0.1\n    IdentitiesOnly yes\nHost *\n# END lambdafs.cluster\n"


@pytest.fixture
def home(tmp_path):
    (tmp_path / "home/.ssh").mkdir(parents=True)
    return tmp_path / "home"


def run(edits) -> int:
    return len([apply(edit) for edit in list(edits)])


def generate(path: Path, *options: str) -> str:
    subprocess.run(["ssh-keygen", "-q", "-N", "", "-f", path, *(options or ("-t", "ed25519"))], check=True)
    return Path(f"{path}.pub").read_text(encoding="ascii").strip()


def tree(directory: Path) -> list[str]:
    return sorted(str(path.relative_to(directory)) for path in directory.rglob("*"))


@pytest.mark.parametrize(
    "own", [b"ssh-rsa A me\n", b"ssh-rsa A me", b'\n# \xff AAAAours\r\nfrom="a b"  ssh-rsa A\r\nssh-rsa A\nssh-rsa A\n']
)
def test_authorized_keys_is_restored_byte_for_byte(home, own):
    file = home / ".ssh/authorized_keys"
    file.write_bytes(own)
    file.chmod(0o640)
    assert [run(authorization_edits(home, key, [])) for key in (OLD, OURS, OURS)] == [1, 1, 0]
    run(authorization_edits(home, "", [OLD]))
    assert sorted(file.read_bytes().splitlines()) == sorted([*own.splitlines(), OURS.encode()])
    run(authorization_edits(home, "", [OURS]))
    assert (file.read_bytes(), file.stat().st_mode & 0o777) == (own, 0o640)


def test_hosts_that_share_a_home_add_one_line(home):
    file = home / ".ssh/authorized_keys"
    file.write_bytes(b"ssh-rsa A me\n")
    with ThreadPoolExecutor(16) as pool:
        list(pool.map(lambda _host: run(authorization_edits(home, OURS, [])), range(16)))
    assert (file.read_text(encoding="ascii"), tree(file.parent)) == (f"ssh-rsa A me\n{OURS}\n", [file.name])


def test_a_linked_file_stays_a_link(home):
    (home / "keys").write_bytes(b"")
    (home / ".ssh/authorized_keys").symlink_to("../keys")
    run(authorization_edits(home, OURS, []))
    assert (home / "keys").read_text(encoding="ascii") == f"{OURS}\n"
    run(authorization_edits(home, "", [OURS]))
    assert (home / ".ssh/authorized_keys").is_symlink()
    assert (home / "keys").read_bytes() == b""


@pytest.mark.parametrize("own", [b"", b"Host mine\n  User me"])
def test_the_login_of_earlier_releases_is_removed_only_with_its_key(home, own):
    key, other = generate(home / ".ssh/id_lambdafs"), generate(home.parent / "other")
    (home / ".ssh/id_lambdafs.pub").unlink()
    (home / ".ssh/known_hosts_lambdafs").touch()
    (home / ".ssh/config").write_bytes(BLOCK + own)
    assert [run(login_edits(home, keys)) for keys in ([], [other], [other, key], [key])] == [0, 0, 3, 0]
    assert [path.read_bytes() for path in (home / ".ssh").iterdir()] == ([own] if own else [])


@pytest.mark.parametrize(("has_public_key", "has_login"), [(True, False), (False, False), (True, True)])
def test_the_users_own_key_of_that_name_stays(home, has_public_key, has_login):
    """It is `driver_vm_ssh_key`, and the control node shares the home."""
    key = generate(home / ".ssh/id_lambdafs")
    if not has_public_key:
        (home / ".ssh/id_lambdafs.pub").unlink()
    before = tree(home)
    if has_login:
        (home / ".ssh/known_hosts_lambdafs").touch()
        (home / ".ssh/config").write_bytes(BLOCK)
    run(login_edits(home, [key]))
    assert tree(home) == before


@pytest.mark.parametrize(
    ("comment", "is_authorized", "stays"),
    [("benchmark utility", False, False), ("benchmark utility", True, True), ("alice", False, True)],
)
def test_id_rsa_is_deleted_only_if_it_was_generated_and_is_unused(home, comment, is_authorized, stays):
    public = generate(home / ".ssh/id_rsa", "-t", "rsa", "-b", "1024", "-m", "PEM", "-C", comment)
    (home / ".ssh/authorized_keys").write_text(public if is_authorized else "", encoding="ascii")
    run(home_leftovers(home, [], ""))
    assert tree(home / ".ssh") == ["authorized_keys", *(["id_rsa", "id_rsa.pub"] if stays else [])]


def test_a_private_key_that_the_user_replaced_stays(home):
    generate(home / ".ssh/id_rsa", "-t", "ed25519", "-C", "benchmark utility")
    generate(home / "own")
    (home / "own").replace(home / ".ssh/id_rsa")
    run(home_leftovers(home, [], ""))
    assert tree(home / ".ssh") == ["id_rsa"]


def test_other_files_need_their_proof(home):
    (home / ".wskprops").write_text("APIHOST=x\nAUTH=1234:secret\n", encoding="ascii")
    (home / "BasicTest.jar").write_bytes(b"jar")
    (home / ".hadoop/logs").mkdir(parents=True)
    (home / ".hadoop/logs/hadoop.log").write_bytes(b"a line")
    assert run(home_leftovers(home, ["sha256:0"], "123")) == 0
    (home / ".hadoop/logs/hadoop.log").write_bytes(b"")
    run(home_leftovers(home, [f"sha256:{hashlib.sha256(b'jar').hexdigest()}"], "1234"))
    assert tree(home) == [".ssh", *(["BasicTest.jar"] if os.geteuid() else [])]


@pytest.mark.parametrize(("target", "left"), [("/ours", []), ("/theirs", ["site.xml"])])
def test_a_link_goes_only_if_it_has_our_target(tmp_path, target, left):
    link = tmp_path / "site.xml"
    link.symlink_to(target)
    run(host_leftovers(tmp_path, {str(link): "/ours"}))
    assert tree(tmp_path) == left


def test_an_empty_file_of_the_user_among_the_logs_stays(home):
    (home / ".hadoop/logs").mkdir(parents=True)
    (home / ".hadoop/logs/done").touch()
    (home / ".hadoop/logs/fairscheduler-statedump.log").touch()
    run(home_leftovers(home, [], ""))
    assert tree(home / ".hadoop/logs") == ["done"]


@pytest.mark.parametrize("name", [".hadoop", ".hadoop/logs"])
def test_the_users_link_to_another_place_for_logs_stays(home, name):
    (home / ".hadoop/logs").mkdir(parents=True)
    (home / ".hadoop/logs/hadoop.log").touch()
    (home / name).symlink_to((home / name).rename(home / "disk"))
    assert run(home_leftovers(home, [], "")) == 0


def test_a_saved_copy_of_an_audit_log_stays(home):
    (home / ".hadoop/logs").mkdir(parents=True)
    (home / ".hadoop/logs/SecurityAuth-root.saved.audit").touch()
    assert run(home_leftovers(home, [], "")) == 0


@pytest.mark.parametrize("own", ["ssh-ed25519 AAAAours alice@laptop", 'from="10.*" ssh-ed25519 AAAAours lambdafs demo'])
def test_the_users_own_line_for_the_same_key_stays(home, own):
    file = home / ".ssh/authorized_keys"
    file.write_text(f"{own}\n")
    run(authorization_edits(home, OURS, []))
    assert file.read_text() == f"{own}\n{OURS}\n"
    run(authorization_edits(home, "", [OURS]))
    assert file.read_text() == f"{own}\n"


@pytest.mark.parametrize(("comment", "is_revoked"), [("lambdafs demo", True), ("alice@laptop", False)])
def test_a_teardown_revokes_only_a_key_that_the_deployment_has_generated(tmp_path, comment, is_revoked):
    generate(tmp_path / "key", "-t", "ed25519", "-C", comment)
    role = Roles("settings", "driver_vm", driver_vm_ssh_key=str(tmp_path / "key"))
    assert role.value("__driver_vm_key_is_generated") is is_revoked


@pytest.mark.system
@pytest.mark.parametrize("exists", [True, False])
def test_root_leaves_authorized_keys_to_the_user(home, exists):
    (home / ".ssh/authorized_keys").touch() if exists else (home / ".ssh").rmdir()
    for path in (home, *home.rglob("*")):
        os.chown(path, 1234, 5678)
    run(authorization_edits(home, OURS, []))
    assert [(path.stat().st_uid, path.stat().st_gid) for path in home.rglob("*")] == [(1234, 5678)] * 2


def test_no_task_becomes_the_login_user_by_a_keyword_that_the_inventory_overrides():
    files = [*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
    assert [file for file in files if re.search(r" become_user: (?!root)", file.read_text(encoding="utf-8"))] == []
