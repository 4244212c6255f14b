"""Archives whose native code is for another processor."""

import io
import tarfile

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.software import preflight
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.architecture import architecture_problems

from tests.unit.problems import assert_names
from tests.unit.roles.role_templates import on_server

X86, ARM = 62, 183
FILES = {"hadoop": "lib/native/libndbclient.so", "ndb_client": "lib/libndbclient.so.6.1.0", "jdk": "bin/java"}


@pytest.fixture
def built(tmp_path):
    def archives(**machines):
        for part, machine in machines.items():
            header = b"\x7fELF".ljust(18, b"\0") + machine.to_bytes(2, "little")
            member = tarfile.TarInfo(f"top/{FILES[part]}")
            member.size = len(header)
            with tarfile.open(tmp_path / f"{part}.tar.gz", "w:gz") as archive:
                archive.addfile(member, io.BytesIO(header))
        return {part: {"source": str(tmp_path / f"{part}.tar.gz"), "setting": f"{part}_setting"} for part in machines}

    return archives


@pytest.mark.parametrize("architecture", ["arm64", "aarch64"])
@pytest.mark.parametrize(
    ("machines", "rejected"),
    [
        ({"hadoop": X86, "jdk": X86}, ["hadoop_setting", "jdk_setting"]),
        ({"hadoop": ARM, "ndb_client": X86}, ["ndb_client_setting"]),
        ({"hadoop": X86, "ndb_client": ARM, "jdk": ARM}, []),
    ],
)
def test_arm_needs_its_own_build(built, architecture, machines, rejected):
    assert_names(architecture_problems(architecture, built(**machines)), *rejected)


@pytest.mark.parametrize(("architecture", "rejected"), [("x86_64", []), ("arm64", ["hadoop_setting"])])
def test_an_archive_that_cannot_be_read_is_taken_for_upstreams(architecture, rejected):
    remote = {"hadoop": {"source": "https://e.example/hadoop.tar.gz", "setting": "hadoop_setting"}}
    assert_names(architecture_problems(architecture, remote), *rejected)
    assert "e.example" not in "".join(architecture_problems(architecture, remote)), "a URL may be secret"


@pytest.mark.parametrize(("name", "rejected"), [("ubuntu/images/noble", ["client_lambdafs"]), ("with Hadoop", [])])
def test_new_instances_of_a_stock_image_are_checked(built, name, rejected):
    wanted = preflight.Wanted({"lambdafs": built(hadoop=X86)})
    images = {"client_lambdafs": {"name": name, "architecture": "arm64"}}
    assert_names(preflight.processor_problems(wanted, images), *rejected)


@pytest.mark.parametrize(("is_installed", "rejected"), [(False, ["driver_vm_lambdafs_archive"]), (True, [])])
def test_a_host_is_checked_for_what_it_would_get(built, is_installed, rejected):
    given = {"driver_vm_lambdafs_archive": built(hadoop=X86)["hadoop"]["source"], "driver_vm_system": "lambdafs"}
    groups = {"zookeeper": ["zk-0"], "ndb_mgmd": ["mgm-0"], "driver_lambdafs": ["driver-0"]}
    role = on_server("driver_vm", "driver-0", groups, private_ip_address="10.0.0.3", group_names=[], **given)
    links = [] if is_installed else list(role.plan("driver_vm")["links"].values())
    role.variables.pop("_driver_vm_plan", None)  # the role would reuse its inspection
    assert_names(role.plan("driver_vm", {"architecture": "aarch64", "unlinked": links})["problems"], *rejected)


@pytest.mark.parametrize(("platform", "rejected"), [("x86_64", ["ndb_common_archive"]), ("aarch64", []), ("own", [])])
def test_the_name_of_an_ndb_archive_tells_its_processor(platform, rejected):
    name = f"mysql-cluster-8.4.7-linux-glibc2.28-{platform}"
    found = {"architecture": "arm64", "missing": ["ndbmtd"], "base_dir": f"/opt/{name}"}
    plan = on_server("ndb_datanode", ndb_common_archive=f"/{name}.tar.gz").plan("ndb_datanode", found)
    assert_names(plan["method_problems"], *rejected)
