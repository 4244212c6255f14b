"""An archive may have any compression, and its URL a query."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.planning import PlanError

from tests.unit.roles.role_templates import on_server
from tests.unit.roles.test_driver_plan import GIVEN, plan

NAME = "mysql-cluster-8.4.3-linux-glibc2.28-x86_64"
METHODS = pytest.mark.parametrize("method", ["auto", "archive"])


def ndb_plan(method, ending, missing=("ndbmtd",)):
    given = {"ndb_common_archive": f"https://mirror/{NAME}{ending}", "ndb_common_archive_checksum": "a" * 64}
    roles = on_server("ndb_datanode", ndb_common_install_method=method, **given)
    return roles.plan("ndb_datanode", {"missing": list(missing)}, check=True)


@METHODS
@pytest.mark.parametrize(("ending", "tools"), [(".tar.xz", ["xz-utils"]), (".tar", []), (".tar.gz?key=a/b.tar", [])])
def test_ndb_is_unpacked_into_the_directory_that_its_archive_has(method, ending, tools):
    found = ndb_plan(method, ending)
    assert found["archive"]["home"] == f"/opt/{NAME}"
    assert (found["tools"], found["needs_apt"]) == (tools, bool(tools))
    assert not ndb_plan(method, ending, missing=())["needs_apt"]


@METHODS
def test_another_kind_of_file_is_rejected_before_the_transfer(method):
    with pytest.raises(PlanError, match="ndb_common_archive"):
        ndb_plan(method, ".zip")


def test_a_driver_gets_the_decompressor_of_a_missing_archive():
    given = GIVEN | {"driver_vm_lambdafs_archive": "https://mirror/hadoop.tar.zst?key=a"}
    assert plan(found={"unlinked": ["/opt/hadoop-lambdafs"]}, **given)["missing_packages"] == ["zstd"]
    assert plan(**given)["missing_packages"] == []
