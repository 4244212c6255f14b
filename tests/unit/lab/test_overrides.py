"""The lab runs the defaults that AWS users get, except for what one machine forces."""

import pytest
import yaml

from tests.repository import ROOT

SETTINGS = ROOT / "inventory/lab/group_vars/all"
SUBNET = "labs run side by side, each in a subnet of its own"
OWN_FILES = "the lab must not use the state or the SSH key of a real deployment"
MEMORY = "all VMs share one machine's memory"
REASONS = {
    "lambdafs_vpc_cidr": SUBNET,
    "lambdafs_zookeeper_private_ips": SUBNET,
    "lambdafs_ndb_mgmd_private_ips": SUBNET,
    "lambdafs_state_dir": OWN_FILES,
    "lambdafs_ssh_private_key_file": OWN_FILES,
    "lambdafs_operator_address_url": "URL: a loopback server answers in place of AWS's",
    "eks_openwhisk_chart_git": "URL: a local repository in place of GitHub",
    "eks_openwhisk_chart_git_version": "URL: that repository has commits of its own",
    "eks_openwhisk_image_check": "URL: no registry has the images of the lab's chart",
    "eks_openwhisk_tls_names": "URL: the lab's load balancers must not have names under amazonaws.com",
    "ndb_common_archive": "URL: for VMs whose image has no NDB, until the lab's repository has it",
    "ndb_common_archive_checksum": "URL: belongs to that archive",
    "ndb_common_apt_repository": "URL: in place of MySQL's",
    "ndb_common_apt_key": "URL: belongs to that repository",
    "ndb_common_apt_key_fingerprint": "URL: belongs to that repository",
    "file_system_basic_test": "the default, except beside a user's own build, whose Java cannot run the fake test",
    "benchmark_caveat": "all VMs share one machine's processors, and the file systems are fakes by default",
    "experiment_check_memory": "memory: NDB is small, and the fake utility creates only a few files",
    "zookeeper_heap_mb": MEMORY,
    "ndb_sql_extra_settings": MEMORY,
    "ndb_mgmd_datanode_memory_mb": MEMORY,
    "ndb_mgmd_data_memory": MEMORY,
    "ndb_mgmd_shared_global_memory": MEMORY,
    "ndb_mgmd_transaction_memory": MEMORY,
    "ndb_mgmd_total_send_buffer_memory": MEMORY,
    "ndb_mgmd_disk_page_buffer_memory": MEMORY,
    "ndb_mgmd_redo_buffer": MEMORY,
    "ndb_mgmd_long_message_buffer": MEMORY,
    "ndb_mgmd_datanode_cpus": "memory: each thread of a data node has buffers",
    "ndb_mgmd_max_execution_threads": "memory: each thread of a data node has buffers",
    "ndb_mgmd_fragment_log_parts": "memory: each part of the redo log has a buffer",
    "ndb_mgmd_fragment_log_files": "all VMs share one machine's disk",
    "ndb_mgmd_fragment_log_file_size": "all VMs share one machine's disk",
}


def load(path):
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def test_the_lab_has_no_other_files_of_settings():
    found = {str(path.relative_to(SETTINGS.parent)) for path in (*SETTINGS.parent.iterdir(), *SETTINGS.iterdir())}
    assert found == {"all", "all/deployment.yml", "all/deployment_files", "all/lab.yml", "all/reset.yml", "aws_ec2.yml"}
    assert (SETTINGS.parent / "aws_ec2.yml").resolve() == ROOT / "inventory/group_vars/aws_ec2.yml"


def test_every_override_has_a_reason():
    assert {name for name in load(SETTINGS / "lab.yml") if not name.startswith("__lab_")} == set(REASONS)


@pytest.mark.parametrize(("name", "value"), load(SETTINGS / "reset.yml").items())
def test_what_is_reset_has_its_default(name, value):
    role = "eks_openwhisk" if name.startswith("eks_openwhisk_") else "settings"
    specs = load(ROOT / "roles" / role / "meta/argument_specs.yml")["argument_specs"]
    assert value == next(entry["options"][name]["default"] for entry in specs.values() if name in entry["options"])
