"""A directory setting may name a link to a directory on another disk."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.mounts import mount_entry
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_directory import sql_data_dir
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.directories import (
    Directory,
    Service,
    directory_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import fingerprints
from ansible_collections.lambdafs.cluster.plugins.modules import _vm_files as vm_files

from tests.unit.plugins.modules.running import run
from tests.unit.roles.role_templates import content_of, on_server


@pytest.fixture
def link(tmp_path):
    (tmp_path / "big").mkdir(mode=0o700)
    (tmp_path / "link").symlink_to("big")
    return tmp_path / "link"


def test_the_target_gets_the_attributes_and_is_compared(link, capsys):
    files = [{"path": str(link), "state": "directory", "mode": "0750"}]
    assert [run(vm_files, capsys, files=files)["changed"] for _run in range(2)] == [True, False]
    assert link.is_symlink() and link.stat().st_mode & 0o777 == 0o750
    assert fingerprints([str(link)])[str(link)]["mode"] == "0750"


@pytest.mark.parametrize("below", ["", "ndb"])
@pytest.mark.parametrize("kind", ["owned", "new", "parent", "configuration"])
def test_a_link_without_a_target_is_rejected(link, kind, below):
    link.resolve().rmdir()
    (problem,) = directory_problems([Directory("the_setting", str(link / below), kind)], Service("root", 0))
    assert "the_setting" in problem and str(link.resolve()) in problem


def test_a_volume_is_found_at_the_target(link, tmp_path):
    (tmp_path / "mounts").write_text(f"/dev/sdb {link.resolve()} xfs rw\n")
    assert mount_entry(tmp_path / "mounts", link)[:1] == ["/dev/sdb"]


def test_an_sql_node_is_initialized_inside_the_target(link):
    roles = on_server("ndb_sql", ndb_sql_data_dir=str(link))
    plan = roles.plan("ndb_sql", {"sql_data_dir": sql_data_dir(str(link))}, check=True)
    assert f"datadir = {link}/lambdafs\n" in content_of(plan, "my.cnf")
    assert plan["staging"].startswith(f"{link}/")
    checked = [Directory(**one) for one in roles.inspections[-1][1]["directories"] if one["kind"] == "new"]
    assert list(directory_problems(checked, Service("root", 0))) == []


def test_an_sql_node_keeps_data_that_was_moved_behind_a_link(link):
    (link / "mysql.ibd").touch()
    assert sql_data_dir(str(link)) == str(link)
