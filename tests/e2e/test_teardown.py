"""teardown.yml removes one cluster and nothing else, whatever happens to it on the way."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.e2e.aws.api_only import CLUSTER, changed, play, playbook_command, settled_resources
from tests.e2e.aws.api_operator import SET, client, deadline, policies, run
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Result
from tests.repository import ROOT

__all__ = ["client", "deadline", "policies", "run"]


def interrupt_teardown(environment: dict[str, str], account: Account) -> None:
    """Kill a teardown as soon as it has started to terminate instances."""
    command = playbook_command("-e", f"confirm_teardown={CLUSTER}")
    with subprocess.Popen(
        command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True
    ) as running:
        wait_for(lambda: bool(account.states() & {"shutting-down", "terminated"}), "the first termination")
        os.killpg(running.pid, signal.SIGKILL)


@pytest.mark.parametrize("arguments", [[], ["-e", "confirm_teardown=other"]], ids=["none", "of another cluster"])
def test_nothing_changes_without_the_confirmation(
    environment: dict[str, str], account: Account, arguments: list[str]
) -> None:
    account.add_cluster(CLUSTER, "10.0.0.0/16")
    before = settled_resources(account)

    result = play(environment, *arguments)

    assert result.returncode != 0
    assert f"-e confirm_teardown={CLUSTER}" in result.stdout + result.stderr
    assert "terminate instance" in result.stdout
    assert changed(result) == 0
    assert account.everything() == before


def test_check_mode_lists_what_would_be_deleted_and_changes_nothing(
    environment: dict[str, str], account: Account
) -> None:
    account.add_cluster(CLUSTER, "10.0.0.0/16")
    before = settled_resources(account)

    result = play(environment, "--check", "--diff")

    assert result.returncode == 0, result.stdout + result.stderr
    assert "-instance i-" in result.stdout
    assert changed(result) > 0
    assert account.everything() == before


def test_interrupted_teardown_is_finished_by_the_next_and_keeps_other_resources(
    environment: dict[str, str], account: Account, tmp_path: Path
) -> None:
    foreign = account.add_foreign()
    account.add_guardduty(foreign.vpc, foreign.subnet)
    before = settled_resources(account)
    network = account.add_cluster(CLUSTER, "10.0.0.0/16")
    account.add_guardduty(network.vpc, network.subnet)
    account.add_leftovers(CLUSTER, foreign.vpc)
    known_hosts = tmp_path / CLUSTER / "known_hosts"
    known_hosts.parent.mkdir()
    instance = next(one for one in account.everything().keys() - before.keys() if one.startswith("i-"))
    known_hosts.write_text(f"{instance} ssh-ed25519 AAAA\n")

    interrupt_teardown(environment, account)
    second = play(environment, "-e", f"confirm_teardown={CLUSTER}")
    third = play(environment, "-e", f"confirm_teardown={CLUSTER}")

    assert second.returncode == 0, second.stdout + second.stderr
    assert changed(second) > 0
    assert account.everything() == before
    assert not known_hosts.exists()
    assert third.returncode == 0, third.stdout + third.stderr
    assert changed(third) == 0


def test_a_foreign_interface_in_a_subnet_is_reported(environment: dict[str, str], account: Account) -> None:
    network = account.add_cluster(CLUSTER, "10.0.0.0/16")
    guest = account.ec2.create_network_interface(SubnetId=network.subnet, Description="somebody's")
    guest_id = guest["NetworkInterface"]["NetworkInterfaceId"]

    result = play(environment, "-e", f"confirm_teardown={CLUSTER}")

    assert result.returncode != 0
    output = " ".join((result.stdout + result.stderr).split())
    assert re.search(rf"{network.subnet}\b.*DependencyViolation.*{guest_id}\b.*somebody's", output)
    assert "2 resources" in output
    left = account.everything()
    assert guest_id in left
    assert {network.subnet, network.vpc} <= left.keys()
    assert network.group not in left


def follow(text, environment):
    """Run each AWS command of a message, once."""
    for command in dict.fromkeys(re.findall(r"\baws (ec2 [\w-]+(?: --[\w-]+ [\w-]+)+)", text)):
        subprocess.run([sys.executable, "-m", "awscli", *command.split()], env=environment, check=True)
        yield command.split()[1]


def test_an_operator_who_may_not_delete_guarddutys_resources_gets_the_commands(
    run, policies, deadline, account, environment
):
    before = account.everything().keys()
    run(SET).succeeded()
    network = account.add_cluster(CLUSTER, "10.0.0.0/16")
    endpoint, group = account.add_guardduty(network.vpc, network.subnet)
    confirmed = f"confirm_teardown={CLUSTER}", "teardown_release_timeout=15"

    result = run(*confirmed, playbook="playbooks/teardown.yml").failed(endpoint, group)

    assert deadline.machines() == []
    done = []
    for name in follow(result.errors, environment):
        wait_for(lambda: endpoint not in account.everything(), "the deletion of the endpoint")
        done.append(name)
    assert done == ["delete-vpc-endpoints", "delete-security-group"]
    run(*confirmed, playbook="playbooks/teardown.yml").succeeded()
    assert account.everything().keys() == before


def test_the_command_for_an_endpoint_of_a_foreign_vpc_frees_our_subnet(environment, account):
    vpc = account.ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    theirs, ours = (
        account.ec2.create_subnet(VpcId=vpc, CidrBlock=cidr, **spec("subnet", cluster_tags(name)))["Subnet"]["SubnetId"]
        for cidr, name in (("10.0.0.0/24", "other"), ("10.0.1.0/24", CLUSTER))
    )
    endpoint, group = account.add_guardduty(vpc, theirs, ours)
    confirmed = "-e", f"confirm_teardown={CLUSTER} teardown_release_timeout=0"

    first = play(environment, *confirmed)
    errors = Result(first.returncode, first.stdout).failed(ours).errors
    assert list(follow(errors, environment)) == ["modify-vpc-endpoint"]
    assert play(environment, *confirmed).returncode == 0

    assert account.everything().keys() & {endpoint, group, theirs, ours} == {endpoint, group, theirs}
