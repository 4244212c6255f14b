"""ZooKeeper and NDB are resized and repaired while they are in use."""

from __future__ import annotations

import re
from contextlib import ExitStack, nullcontext

import pytest

from tests.e2e.aws.scaling import identities, running
from tests.e2e.harness.faults import full_root_volume, play_with_fault
from tests.e2e.harness.journals import failing
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CLUSTER
from tests.e2e.services.backups import DATA_NODES, SMALL, advised_command
from tests.e2e.services.database import MANAGER, password_file, sql
from tests.e2e.services.writers import ENSEMBLE, Writers

pytestmark = pytest.mark.e2e


@pytest.fixture(scope="module")
def site(deployed):
    return deployed(*SMALL)


def remembered(site, part):
    filters = [{"Name": "key", "Values": [f"Sizing:{part}"]}]
    (tag,) = site.client("ec2").describe_tags(Filters=filters)["Tags"]
    return tag["Value"]


def test_a_type_that_is_too_small_for_the_running_configuration_is_rejected_and_not_remembered(site):
    before = remembered(site, "ndb_datanode")
    given = extra_vars("lambdafs_ndb_datanode_instance_type=t3.micro", "ndb_mgmd_datanode_memory_mb=960")
    result = site.play("site.yml", "--tags", "compute", *given, "-e", f"confirm_resize={CLUSTER}")
    result.rejected("lambdafs_ndb_datanode_instance_type", "ndb_mgmd_datanode_memory_mb")
    assert remembered(site, "ndb_datanode") == before


@failing("ndb-datanode")
def test_parameters_with_which_a_data_node_cannot_start_are_rolled_back(site, tmp_path):
    saved = (site.state / "ndb_config.ini").read_text(encoding="utf-8")
    with Writers(site, tmp_path).writing():
        result = site.play("site.yml", "--tags", "ndb", "-e", "ndb_mgmd_max_attributes=32")
    result.failed(DATA_NODES[0], "MaxNoOfAttributes", "error 708")
    assert sql(site, "SELECT status FROM ndbinfo.nodes") == [["STARTED"]] * len(DATA_NODES)
    assert site.ssh(site.instance(MANAGER), "sudo cat /etc/lambdafs-ndb/config.ini") == saved
    assert (site.state / "ndb_config.ini").read_text(encoding="utf-8") == saved


def test_an_interrupted_change_of_instance_types_is_finished_by_the_next_run(site, tmp_path):
    zookeeper = extra_vars("lambdafs_zookeeper_instance_type=r5.2xlarge")
    data_nodes = extra_vars("lambdafs_ndb_datanode_instance_type=r5.8xlarge", f"confirm_resize={CLUSTER}")
    before = identities(running(site))
    with Writers(site, tmp_path).writing():
        # While the first data node stops
        resizing = Task("change its instance type and start it")
        assert site.play_until_task("site.yml", 4, 6, *zookeeper, *data_nodes, task=resizing)
        site.shell(
            "ansible-playbook site.yml -e lambdafs_ndb_datanode_instance_type=r5.8xlarge -e confirm_resize=lambdafs",
            *zookeeper,
        ).succeeded()
    assert {one["InstanceType"] for one in running(site, Component="ZooKeeperVM")} == {"r5.2xlarge"}
    assert {one["InstanceType"] for one in running(site, Component="NDB_DataNodeVM")} == {"r5.8xlarge"}
    assert identities(running(site)) == before


def data_volume(site, vm):
    filters = [
        {"Name": "attachment.instance-id", "Values": [site.instance(vm)[0]]},
        {"Name": "attachment.device", "Values": ["/dev/sdf"]},
    ]
    (volume,) = site.client("ec2").describe_volumes(Filters=filters)["Volumes"]
    return volume


def test_a_full_volume_is_named_and_can_grow(site):
    names = (MANAGER, "/tmp", "100%")
    with ExitStack() as stack:

        def has_grown(_pid):
            stack.close()
            return nullcontext()

        stack.enter_context(full_root_volume(site, MANAGER))
        site.play("playbooks/verify.yml").rejected(*names)
        warnings = site.play("playbooks/status.yml").warnings
        assert [name for name in names if name not in warnings] == []
        grown = Task("Tag the volumes whose file systems were grown")
        play_with_fault(site, grown, has_grown, "site.yml", "-e", "lambdafs_ndb_mgmd_root_volume_gib=200").succeeded()


def test_the_data_volumes_grow(site):
    site.shell("ansible-playbook site.yml -e lambdafs_ndb_datanode_data_volume_gib=512", "--tags=compute").succeeded()
    assert [data_volume(site, vm)["Size"] for vm in DATA_NODES] == [512, 512]
    assert "data_volume_gib=512" in remembered(site, "ndb_datanode")


def test_a_volume_that_cannot_be_modified_yet_is_reported_at_the_end_and_not_remembered(site):
    """The next test runs site.yml without the setting."""
    ec2, volume = site.client("ec2"), data_volume(site, DATA_NODES[0])["VolumeId"]

    def is_complete():
        found = ec2.describe_volumes_modifications(VolumeIds=[volume])["VolumesModifications"]
        return found[-1]["ModificationState"] == "completed"

    for iops in (3001, 3002, 3003):
        ec2.modify_volume(VolumeId=volume, Iops=iops)
        wait_for(is_complete, "the end of the modification")
    setting = "lambdafs_ndb_datanode_data_volume_gib=600"
    result = site.play("site.yml", "--tags", "compute", "-e", setting).failed(volume)
    assert re.search(r"\d{4}-\d\d-\d\d.\d\d:\d\d", result.errors)
    check = Task("Check that EC2 has modified every volume")
    assert result.ran_in_order(Task("Grow the file systems"), check)
    assert "site.yml" in advised_command(Result(result.code, result.of_task(check)), setting)
    assert [data_volume(site, vm)["Size"] for vm in DATA_NODES] == [512, 600]
    assert "data_volume_gib=512" in remembered(site, "ndb_datanode")


def test_a_rerun_repairs_or_reports_what_was_damaged_on_the_vms(site):
    server, node = ENSEMBLE[0], DATA_NODES[0]
    units = {server: "zookeeper", node: "ndb-datanode", MANAGER: "ndb-sql"}
    repaired = {
        server: ("/etc/zookeeper/lambdafs/zoo.cfg", "/etc/systemd/system/zookeeper.service"),
        node: ("/etc/systemd/system/ndb-datanode.service", "/usr/local/lib/lambdafs/ndb_stop_node.py"),
        MANAGER: ("/etc/systemd/system/ndb-mgmd.service", "/etc/systemd/system/ndb-sql.service"),
    }
    binaries = {server: "/opt/zookeeper/lib/zookeeper-[0-9]*.jar", node: "/usr/local/bin/ndbmtd"}
    drop_ins = {vm: f"/etc/systemd/system/{units[vm]}.service.d" for vm in repaired}
    for vm in repaired:
        override = f"mkdir -p {drop_ins[vm]}; printf '[Service]\\nNice=1\\n' >{drop_ins[vm]}/own.conf"
        site.ssh(site.instance(vm), f'sudo sh -ec "{override}; systemctl daemon-reload"')
    for vm, binary in binaries.items():
        site.ssh(site.instance(vm), f"sudo sh -ec 'f=$(realpath {binary}); cp -p $f $f.new; mv $f.new $f'")
    wanted = {vm: site.ssh(site.instance(vm), f"sudo sort {' '.join(files)}") for vm, files in repaired.items()}
    for vm, files in repaired.items():
        site.ssh(site.instance(vm), f"sudo sed -i -e /^Restart/d -e /^tickTime/d -e /^import/d {' '.join(files)}")
    result = site.play("site.yml").succeeded()
    for vm, files in repaired.items():
        assert site.ssh(site.instance(vm), f"sudo sort {' '.join(files)}; sudo rm -r {drop_ins[vm]}") == wanted[vm]
        assert f"{drop_ins[vm]}/own.conf" in result.text
    assert re.search(r"zookeeper\.service [a-z ]+ /opt/zookeeper/lib/zookeeper-", result.text)
    assert re.search(r"ndb-datanode\.service [a-z ]+ /usr/local/bin/ndbmtd", result.text)


def test_a_control_node_without_the_password_does_not_replace_it(site):
    aside = password_file(site).rename(site.state_root / "password")
    try:
        site.play("site.yml", "--tags", "ndb").failed(f"confirm_new_password={CLUSTER}")
        assert not password_file(site).exists()
    finally:
        aside.rename(password_file(site))
