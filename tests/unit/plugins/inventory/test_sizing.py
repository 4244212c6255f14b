"""The remembered sizing reaches the plays, also through the listing that AWX stores."""

import json
import shutil

import boto3
import pytest
from ansible import context
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.utils import vars as ansible_vars
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system import hadoop_files
from moto import mock_aws

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles
from tests.unit.static_hosts import play

OWNER = {"Cluster": "lambdafs", "Project": "LambdaFS"}
STORED = {"Sizing:deployment": "size=trial", "Sizing:zookeeper": "count=5 instance_type=t3.small"}
JOB = """
- ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope: {playbook: job}
- hosts: localhost:all
  gather_facts: false
  roles: [lambdafs.cluster.values]
  tasks:
    - ansible.builtin.debug:
        msg: "{{ inventory_hostname }}={{ lambdafs_zookeeper_count }}/{{ lambdafs_zookeeper_instance_type }}"
"""


def tagged(kind, tags):
    return {"TagSpecifications": [{"ResourceType": kind, "Tags": [{"Key": k, "Value": v} for k, v in tags.items()]}]}


@pytest.fixture
def variables(monkeypatch, tmp_path):
    """Returns the variables that the inventory sets for a deployment with one VM, and a group unless `tags` is None."""

    def read(tags, **options):
        with monkeypatch.context() as patch, mock_aws():
            for name in (
                "AWS_REGION",
                "AWS_DEFAULT_REGION",
                "AWS_ENDPOINT_URL",
                "AWS_PROFILE",
                "LAMBDAFS_CLUSTER_NAME",
            ):
                patch.delenv(name, raising=False)
            patch.setenv("LAMBDAFS_STATE_DIR", str(tmp_path))
            ec2 = boto3.client("ec2", region_name="us-east-1")
            if tags is not None:
                group = tagged("security-group", OWNER | tags)
                ec2.create_security_group(GroupName="ours", Description="ours", **group)
            server = OWNER | {"Name": "server", "Component": "ZooKeeperVM", "Index": "0"}
            ec2.run_instances(ImageId="ami-12c6146b", MinCount=1, MaxCount=1, **tagged("instance", server))
            sources = [str(ROOT / "inventory" / "lambdafs.aws_ec2.yml")]
            patch.setattr(context, "CLIARGS", {"inventory": sources, **options})
            patch.setattr(ansible_vars.load_extra_vars, "extra_vars", {"none": ""}, raising=False)
            return InventoryManager(loader=DataLoader(), sources=sources).groups["all"].vars

    return read


@pytest.mark.parametrize(
    ("settings", "survey", "expected"),
    [
        ({}, {}, "5/t3.small"),
        ({}, {"lambdafs_zookeeper_count": 7}, "7/t3.small"),
        ({"lambdafs_zookeeper_count": 3}, {}, "3/t3.small"),
        ({"num_lambda_fs_zk_vms": 1, "lambdafs_size": "paper"}, {}, "1/r5.4xlarge"),
    ],
)
def test_a_job_of_awx_keeps_the_sizing_unless_it_is_set(variables, tmp_path, settings, survey, expected):
    listed = variables(STORED, list=True)
    assert not [name for name in listed if name.startswith("lambdafs_")]
    inventory = tmp_path / "hosts.json"
    inventory.write_text(json.dumps({"all": {"hosts": {"server": {}}, "vars": listed | settings}}), encoding="utf-8")
    (tmp_path / "plays").mkdir()
    shutil.copy(ROOT / "playbooks/plays/scope.yml", tmp_path / "plays")
    (tmp_path / "job.yml").write_text(JOB, encoding="utf-8")
    code, output = play(tmp_path / "job.yml", inventory, "-e", json.dumps(survey))
    assert code == 0, output
    assert f"localhost={expected}" in output, output
    assert f"server={expected}" in output, output


def test_adoption_reads_what_aws_does_not_show_from_the_state_directory(variables, tmp_path):
    (tmp_path / "lambdafs" / "namenode").mkdir(parents=True)
    hdfs_site = tmp_path / "lambdafs" / "namenode" / "hdfs-site.xml"
    hdfs_site.write_text(hadoop_files.edit(None, "xml", {"serverless.deployments.max": "8"}), encoding="utf-8")
    (tmp_path / "lambdafs" / "ndb_config.ini").write_text("[ndbd default]\nNoOfReplicas=1\n", encoding="utf-8")
    found = variables({})
    assert (found["lambdafs_namenode_deployments"], found["lambdafs_ndb_replicas"]) == (8, 1)
    hdfs_site.write_text("<configuration>", encoding="utf-8")
    assert "lambdafs_namenode_deployments" not in variables(STORED), "the tags count once they exist"
    with pytest.raises(AnsibleError):
        variables({})


@pytest.mark.parametrize("is_listing", [False, True])
@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        (None, "vanilla_hopsfs hopsfs_metadata"),
        (STORED, "vanilla_hopsfs vanilla_hopsfs"),
        (STORED | {"Databases:lambdafs.cluster": "lambdafs=A_1 hopsfs=b"}, "A_1 b"),
    ],
    ids=["new", "earlier", "recorded"],
)
def test_a_deployment_keeps_its_databases_and_a_new_one_gets_two(variables, tags, expected, is_listing):
    roles = Roles("settings", **variables(tags, list=is_listing))
    assert roles.value("lambdafs_ndb_database ~ ' ' ~ lambdafs_hopsfs_database") == expected
