"""The directories of a service never take over, or depend on a change to, those of the host's owner."""

import os
import tempfile
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.directories import (
    Directory,
    Service,
    directory_problems,
)

from tests.unit.problems import assert_names

NEW_USER = Service("mysql")


@pytest.fixture
def scratch():
    with tempfile.TemporaryDirectory(dir="/tmp") as name:  # other users cannot enter tmp_path
        Path(name).chmod(0o755)
        yield Path(name)


def check(path, kind="owned", service=NEW_USER, others=()):
    return directory_problems([Directory("a_dir", str(path), kind, ["ndb_[0-9]*"])], service, others)


@pytest.mark.parametrize("kind", ["owned", "new", "parent", "configuration", "runtime"])
def test_a_new_directory_below_a_shared_one_passes(scratch, kind):
    (scratch / "thesis").touch()
    scratch.chmod(0o1777)
    assert_names(check(scratch / "a/b", kind))
    assert_names(check("~/a", kind), "absolute")


def test_a_parent_that_the_user_cannot_enter_is_reported(scratch):
    scratch.chmod(0o750)
    assert_names(check(scratch / "a/b"), f"cannot enter {scratch} (mode 0750)")
    assert_names(check(scratch, "parent"), "cannot enter")
    assert_names(check(scratch / "a/b", service=Service("mysql", os.getuid())))
    assert_names(check(scratch / "a/b", service=Service("mysql", os.getuid() + 1, [scratch.stat().st_gid])))


def test_the_target_of_a_link_must_be_reachable(scratch):
    (scratch / "private/disk").mkdir(parents=True)
    (scratch / "private").chmod(0o700)
    (scratch / "link").symlink_to("private/disk")
    assert_names(check(scratch / "link/a"), f"cannot enter {scratch}/private")


def test_an_empty_mount_point_is_taken_unless_it_is_shared(scratch):
    (scratch / "lost+found").mkdir()
    assert_names(check(scratch))
    assert_names(check(scratch, "new"), f"{scratch}/lambdafs")
    scratch.chmod(0o1777)
    assert_names(check(scratch), "is shared")


def test_a_directory_with_content_is_taken_only_if_it_is_the_services(scratch):
    (scratch / "thesis").touch()
    assert_names(check(scratch), "contains thesis")
    assert_names(check(scratch, service=Service("mysql", os.getuid())))
    assert_names(check(scratch, "new", Service("mysql", os.getuid())), "without the data")
    assert_names(check(scratch / "thesis/a"), "is a file")
    (scratch / "ndb_3_fs").mkdir()
    assert_names([*check(scratch), *check(scratch, "new")])


def test_another_servers_option_file_is_not_replaced(scratch):
    assert_names(check(scratch, "configuration"))
    (scratch / "my.cnf").symlink_to("/etc/alternatives/missing")
    assert_names(check(scratch, "configuration"), "my.cnf")


def test_another_servers_socket_is_not_deleted(scratch):
    (scratch / "mysqld.sock").touch()
    assert_names(check(scratch, "runtime"), "another program")
    (scratch / "unit").write_text(f"RuntimeDirectory=ndb-sql {scratch.name}\n", encoding="utf-8")
    assert_names(check(scratch, "runtime", Service("mysql", unit_file=str(scratch / "unit"))))


@pytest.mark.parametrize(("path", "names"), [("data", ["overlaps"]), ("data/zk/ndb", ["overlaps"]), ("data/ndb", [])])
def test_no_service_locks_another_out_of_a_future_directory(scratch, path, names):
    assert_names(check(scratch / path, others=[str(scratch / "data/zk")]), *names)


def test_the_services_directory_is_new_again_once_the_users_files_are_moved_out(scratch):
    (scratch / "results").mkdir()
    assert_names(check(scratch, "new", Service("mysql", os.getuid())))
    assert_names(check(scratch, "new"), "without the data")
    (scratch / "lost+found").mkdir()
    assert_names(check(scratch, "new", Service("mysql", os.getuid())), "without the data")
