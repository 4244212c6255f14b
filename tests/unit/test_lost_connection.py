"""A task that waits on a VM survives a lost SSH connection, and an experiment that loses a VM scales back."""

from __future__ import annotations

import json
import re
import sys

import boto3
import pytest
import requests
import yaml
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.job_action import JobAction
from moto.server import ThreadedMotoServer

from lab.aws import moto_fixes
from lab.aws.moto_fixes.instances import all_instances, finish_start
from tests.repository import ROOT
from tests.unit.actions import has_action
from tests.unit.static_hosts import play, write_inventory
from tests.unit.test_guards import no_units, plays_of

# Like OpenSSH, it exits with 255 after a connection error. Each line of `faults` is for one run of a module
SSH = """#!/bin/sh
cd "$(dirname "$0")"
for command; do :; done
[ ! -e down ] || { echo 'ssh: connect to host vm port 22: Connection refused' >&2; exit 255; }
[ "$command" != true ] || exit 0
echo >> runs
fault=$(sed -n "$(($(wc -l < runs)))p" faults)
[ -n "$fault" ] || exec sh -c "$command"
sh -c "$command" > /dev/null
touch "$fault"
exit 255
"""
UNIT = {"lambdafs.cluster._transient_unit": {"name": "leader", "state": "finished"}}
WAIT = {"lambdafs.cluster.zookeeper_info": {"servers": [{"host": "127.0.0.1", "port": 9}]}}
TAGS = [{"Key": "Cluster", "Value": "lambdafs"}, {"Key": "Project", "Value": "LambdaFS"}]

# Modules with a timeout whose task does not reconnect
_ON_THE_CONTROL_NODE = r"_?(?:deadline|helm_release|(?:openwhisk|aws|ec2|eks|iam|scaling)_.*)"
_SHORT = r"_vm_diagnostics_info|hopsfs_probe|_ndb_config|whisk_deployments_info|_zookeeper_copy|zookeeper_tree"
_NOT_REPEATABLE = "_ndb_sql_password"  # two runs at once could discard the password that clients still use


def run_on_vm(directory, task, *faults):
    """The exit code, the output, and how often the module ran. A failure of the task is rescued."""
    (directory / "ssh").write_text(SSH, encoding="ascii")
    (directory / "ssh").chmod(0o755)
    (directory / "faults").write_text("".join(f"{fault}\n" for fault in faults), encoding="ascii")
    (directory / "runs").touch()
    given = {
        "ansible_connection": "ssh",
        "ansible_ssh_executable": str(directory / "ssh"),
        "ansible_python_interpreter": sys.executable,
        "lambdafs_ssh_timeout": 1,
    }
    block = {"block": [task], "rescue": [{"ansible.builtin.debug": {"msg": "{{ ansible_failed_result.msg }}"}}]}
    playbook = directory / "play.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": "vm", "gather_facts": False, "tasks": [block]}]), encoding="utf-8")
    inventory = write_inventory(directory, {"vms": ["vm"]})
    code, output = play(playbook, inventory, "-e", json.dumps(given), PATH=no_units(directory))
    return code, output, len((directory / "runs").read_text(encoding="ascii"))


@pytest.mark.parametrize("task", [UNIT, WAIT], ids=["unit", "wait"])
def test_a_wait_reconnects_after_each_lost_connection(tmp_path, task):
    code, output, runs = run_on_vm(tmp_path, task, "dropped", "dropped")
    assert (code, runs, output.count("reconnecting")) == (0, 3, 2), output
    assert "rescued=0" in output


@pytest.mark.parametrize(("task", "outcome"), [(UNIT, "rescued=1"), (WAIT, "unreachable=1")], ids=["unit", "wait"])
def test_a_host_that_stays_away_is_reported_with_the_bill(tmp_path, task, outcome):
    _code, output, runs = run_on_vm(tmp_path, task, "down")
    assert runs == 1
    assert all(text in output for text in (outcome, "Connection refused", "billed", "stop.yml")), output


def test_a_program_is_not_started_twice(tmp_path):
    task = {"lambdafs.cluster._transient_unit": {"name": "leader", "state": "started", "argv": ["true"]}}
    _code, output, runs = run_on_vm(tmp_path, task | {"check_mode": True}, "dropped")
    assert runs == 1, output
    assert "rescued=1" in output, output


def test_a_host_that_is_down_from_the_start_is_not_awaited(tmp_path):
    (tmp_path / "down").touch()
    code, output, _runs = run_on_vm(tmp_path, WAIT)
    assert code == 4, output
    assert "reconnecting" not in output, output


def test_a_task_that_tolerates_an_unreachable_host_does_not_wait(tmp_path):
    code, output, runs = run_on_vm(tmp_path, UNIT | {"ignore_unreachable": True}, "dropped")
    assert code == 0, output
    assert runs == 1, output
    assert "ignored=1" in output, output


def test_every_module_that_can_wait_long_on_a_vm_reconnects():
    option = re.compile(r"^  \w*(timeout|patience):", re.MULTILINE)
    waiting = [
        path.stem for path in (ROOT / "plugins" / "modules").glob("*.py") if option.search(path.read_text("utf-8"))
    ]
    exempt = re.compile("|".join((_ON_THE_CONTROL_NODE, _SHORT, _NOT_REPEATABLE)))
    assert "_transient_unit" in waiting
    assert [name for name in waiting if not exempt.fullmatch(name) and not has_action(name, JobAction)] == []


@pytest.fixture
def scaling():
    """An Auto Scaling client of an account in which an experiment has grown the HopsFS clients to three VMs."""
    moto_fixes.apply()
    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    endpoint = "http://{}:{}".format(*server.get_host_and_port())
    session = boto3.Session("key", "secret", region_name="us-east-1")
    ec2, client = (session.client(service, endpoint_url=endpoint) for service in ("ec2", "autoscaling"))
    ec2.create_launch_template(
        LaunchTemplateName="hopsfs_clients",
        LaunchTemplateData={
            "ImageId": "ami-12c6146b",
            "InstanceType": "t3.small",
            "TagSpecifications": [{"ResourceType": "instance", "Tags": TAGS}],
        },
        TagSpecifications=[{"ResourceType": "launch-template", "Tags": TAGS}],
    )
    client.create_auto_scaling_group(
        AutoScalingGroupName="hopsfs_clients_ags",
        LaunchTemplate={"LaunchTemplateName": "hopsfs_clients", "Version": "1"},
        MinSize=0,
        DesiredCapacity=3,
        MaxSize=3,
        VPCZoneIdentifier=ec2.describe_subnets()["Subnets"][0]["SubnetId"],
        Tags=TAGS,
    )
    for instance in all_instances():
        finish_start(instance, [])
    yield client
    requests.post(f"{endpoint}/moto-api/reset", timeout=60).raise_for_status()
    server.stop()


def test_an_experiment_that_loses_its_driver_scales_the_groups_back(tmp_path, scaling):
    names = [one["name"] for one in yaml.safe_load((ROOT / "playbooks/plays/experiment_series.yml").read_text("utf-8"))]
    playbook = plays_of(
        tmp_path, "experiment_series", *names[names.index("Run the benchmarks from the system's driver") :]
    )
    inventory = write_inventory(tmp_path, {"driver_hopsfs": ["driver"]}, unreachable=["driver"])
    before = {"client_lambdafs": 0, "client_hopsfs": 1, "namenode_hopsfs": 0}
    given = {
        "_experiment_system": "hopsfs",
        "__systems_left": ["hopsfs"],
        "__experiment_groups": before,
        "__experiment_size_history": [],
        "__members_unlisted": [],  # the inventory is static
        "preflight_images": {group: {"id": ""} for group in before},
        "aws_scaling_timeout": 10,
        "lambdafs_eks": False,
        "lambdafs_host_keys": "first_contact",
        "lambdafs_operator_cidrs": ["127.0.0.1/32"],
        "lambdafs_ssh_private_key_file": str(tmp_path / "key"),
        "lambdafs_ssh_timeout": 0,
    }
    aws = {"AWS_ENDPOINT_URL": scaling.meta.endpoint_url, "AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret"}
    code, output = play(playbook, inventory, "-e", json.dumps(given), **aws)
    (group,) = scaling.describe_auto_scaling_groups()["AutoScalingGroups"]
    assert (group["DesiredCapacity"], len(group["Instances"])) == (1, 1), output
    assert code != 0
    assert re.search(r"\[driver\]: UNREACHABLE.*The series of hopsfs ended early", output), output


def test_a_driver_that_was_unreachable_skips_the_rest_of_its_series_and_joins_the_next_play(tmp_path):
    playbook = plays_of(tmp_path, "experiment_series", "Run the benchmarks from the system's driver")
    (series,) = yaml.safe_load(playbook.read_text(encoding="utf-8"))
    lost = {"ansible.builtin.ping": None, "delegate_to": "client"}
    block = {"block": [lost, {"ansible.builtin.fail": None}], "always": [{"ansible.builtin.fail": None}]}
    (tmp_path / "measure.yml").write_text(yaml.safe_dump([block]), encoding="utf-8")
    series["tasks"][:2] = [{"ansible.builtin.include_tasks": "measure.yml", "when": series["tasks"][1]["when"]}]
    ended = {"ansible.builtin.debug": {"msg": "ended: {{ hostvars.localhost.__series_ended | default(false) }}"}}
    later = {"hosts": "driver", "gather_facts": False, "tasks": [ended]}
    playbook.write_text(yaml.safe_dump([series, later]), encoding="utf-8")
    inventory = write_inventory(tmp_path, {"driver_lambdafs": ["driver"], "vms": ["client"]}, unreachable=["client"])
    given = {"_experiment_system": "lambdafs", "__systems_left": ["lambdafs"], "lambdafs_ssh_timeout": 0}
    code, output = play(playbook, inventory, "-e", json.dumps(given))
    assert code == 0, output
    assert "unreachable=1" in output, output
    assert "ended: False" in output, output


@pytest.mark.parametrize(("system", "group"), [("lambdafs", "driver_lambdafs"), ("hopsfs", "namenode_hopsfs")])
def test_a_playbook_continues_if_it_cannot_reach_a_host_to_turn_a_cache_off(tmp_path, system, group):
    include = {"ansible.builtin.include_role": {"name": "lambdafs.cluster.experiment", "tasks_from": "cache_off.yml"}}
    tasks = [include, {"ansible.builtin.debug": {"msg": "the next step"}}]
    playbook = tmp_path / "play.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]), "utf-8")
    inventory = write_inventory(tmp_path, {group: ["lost"]}, unreachable=["lost"])
    code, output = play(playbook, inventory, "-e", f"_experiment_cached_system={system}")
    assert code == 0, output
    assert re.search(r"cache on: .*lost cannot be reached.*the next step", output), output
