"""Whatever breaks a restore, the old data still exists, or the run has printed the command that restores it.

The tests of this module share one lab and run in file order.
"""

from __future__ import annotations

import re
from contextlib import AbstractContextManager

import pytest

from tests.e2e.harness.faults import Fault, killed, play_with_fault, small_disk, unreachable
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.site import QUICK_CHECKPOINTS, Site
from tests.e2e.services.backups import (
    BACKUP,
    CONFIRMED,
    DATA_NODES,
    RESTORE,
    SMALLEST,
    ZOOKEEPER,
    advised_command,
    follow_advice,
    insert,
    rows,
    stored,
)
from tests.e2e.services.database import MANAGER, sql

pytestmark = pytest.mark.e2e

NODE = DATA_NODES[1]
LIVE_ROWS = 901
PARTS = "/data/ndb/BACKUP"
SHORT_TIMEOUT = ("-e", "lambdafs_ssh_timeout=1")
KILLED = ""


@pytest.fixture(scope="module")
def site(deployed) -> Site:
    """A backup of 500 rows, and a database of 901."""
    site = deployed(*SMALLEST, QUICK_CHECKPOINTS)
    insert(site, "saved", 500)
    site.play(BACKUP).succeeded()
    insert(site, "later", LIVE_ROWS - 500)
    return site


def saved(site: Site) -> tuple[str, str]:
    """The option that selects the backup of 500 rows, which the safety backups follow."""
    return "-e", f"backup_name={stored(site)[0].name}"


def broken(site: Site, task: Task, vm: str) -> Result:
    """A restore that is killed at the task, or loses the VM there."""
    fault: Fault = (lambda _pid: unreachable(site, vm)) if vm else killed
    return play_with_fault(site, task, fault, RESTORE, *saved(site), *CONFIRMED, *SHORT_TIMEOUT).failed()


def assert_untouched(site: Site) -> None:
    assert rows(site) == LIVE_ROWS
    assert sql(site, "SHOW DATABASES LIKE 'lambdafs_restore'") == []


def staged_parts(site: Site) -> list[str]:
    """The data nodes that have parts of a restore."""
    return [vm for vm in DATA_NODES if site.ssh(site.instance(vm), f"sudo find {PARTS} -maxdepth 1 -name restore")]


@pytest.mark.parametrize(
    ("task", "name"),
    [
        (Task("Check the disks and copy the parts"), PARTS),
        (Task("Prepare the data nodes for the backup"), "data node 4"),
    ],
)
def test_a_full_disk_ends_the_restore_before_the_drop(site: Site, task: Task, name: str) -> None:
    """Too full for the parts, or for the safety backup."""
    result = play_with_fault(
        site, task, lambda _pid: small_disk(site, NODE, PARTS, "64k"), RESTORE, *saved(site), *CONFIRMED
    )
    assert "ansible-playbook" not in result.failed(name, "MiB").errors, "there is nothing to recover"
    assert_untouched(site)


def test_an_ndb_restore_that_cannot_run_ends_the_restore_before_the_drop(site: Site) -> None:
    node, program = site.instance(NODE), "/usr/bin/ndb_restore"
    site.ssh(node, f"sudo chmod a-x {program}")
    result = site.play(RESTORE, *saved(site), *CONFIRMED)
    site.ssh(node, f"sudo chmod a+x {program}")
    result.failed(NODE, "ndb_restore")
    assert_untouched(site)
    assert staged_parts(site) == []


@pytest.mark.parametrize(
    ("task", "vm"),
    [
        (Task("Check that the cluster can hold the backup"), MANAGER),
        # The first task that installs ndb_restore
        (Task("Keep upgrades from restarting the services of all VMs at once"), NODE),
        (Task("Check the disks and copy the parts"), NODE),
        (Task("Save the znodes"), ZOOKEEPER),
        (Task("Wait until ZooKeeper lists no live NameNode"), ZOOKEEPER),
        (Task("Count the rows and run START BACKUP"), MANAGER),
        (Task("Store each data node's part"), NODE),
        (Task("Check that the backup is complete, and publish it"), KILLED),
    ],
    ids=lambda value: value.name if isinstance(value, Task) else value or "killed",
)
def test_a_fault_before_the_drop_leaves_the_data_in_place(site: Site, task: Task, vm: str) -> None:
    broken(site, task, vm)
    assert_untouched(site)


def test_after_the_drop_every_fault_prints_the_same_recovery_command(site: Site) -> None:
    """Each run starts from the state that the previous one left, and the next test recovers from all of them."""
    faults = [
        (Task("Load the rows"), KILLED),
        (Task("Drop the databases and create empty tables"), MANAGER),
        (Task("Load the rows"), NODE),
        (Task("Add the keys and compare every table with the backup"), KILLED),
        (Task("Create missing znodes, and replace those that differ"), ZOOKEEPER),
        (Task("Clear the restore-in-progress marker"), MANAGER),
    ]
    commands = set()
    for task, vm in faults:
        result = broken(site, task, vm)
        commands.add(advised_command(result))
        assert not vm or advised_command(result) in result.errors, task
    for arguments in ([BACKUP], [RESTORE, "--tags", "namenodes"]):
        site.play(*arguments).failed("restore.yml")
    assert staged_parts(site) == list(DATA_NODES), "they are needed to finish the restore"
    assert len(commands) == 1


def test_after_a_killed_restore_other_playbooks_stop_with_its_command_also_after_a_stop(site: Site) -> None:
    command = advised_command(broken(site, Task("Load the rows"), KILLED))
    backup_name = re.findall(r"backup_name=\S+", command)[-1]
    assert backup_name in advised_command(site.play("site.yml").rejected("restore.yml"))
    site.play(RESTORE, *saved(site)).rejected("confirm_restore")
    (unfinished,) = site.report()["unfinished"]
    assert backup_name in unfinished["command"]

    site.play("playbooks/stop.yml").succeeded()
    (unfinished,) = site.report()["unfinished"]
    started = follow_advice(site, unfinished["command"]).failed(backup_name)
    assert not started.of_task(Task("Create or upgrade the schema"))
    follow_advice(site, advised_command(started)).succeeded()
    assert_untouched(site)
    site.play("playbooks/verify.yml").succeeded()


def test_check_mode_during_a_restore_does_not_touch_its_files(site: Site) -> None:
    def staged() -> str:
        return site.ssh(site.instance(ZOOKEEPER), "sudo find /run -maxdepth 1 -name '*znodes*' -printf '%p %i %C@'")

    def check(pid: int) -> AbstractContextManager[None]:
        before = staged()
        site.play(RESTORE, "--check", *saved(site), *CONFIRMED).succeeded()
        assert staged() == before != ""
        return killed(pid)

    play_with_fault(site, Task("Find the znodes that would be replaced"), check, RESTORE, *saved(site), *CONFIRMED)
    assert_untouched(site)


def test_a_fault_after_the_marker_is_removed_also_prints_the_command(site: Site) -> None:
    result = broken(site, Task("Bring the schema up to date"), MANAGER)
    assert rows(site) == 500
    follow_advice(site, advised_command(result), "-e", "backup_before_restore=false").succeeded()
    assert_untouched(site)


def test_a_successful_restore_prints_the_command_that_undoes_it(site: Site) -> None:
    site.play(RESTORE, *CONFIRMED).rejected(f"backup_name={stored(site, 'before-restore-*')[-1].name}")
    result = site.play(RESTORE, *saved(site), *CONFIRMED).succeeded()
    assert rows(site) == 500
    follow_advice(site, advised_command(result), "-e", "backup_before_restore=false").succeeded()
    assert_untouched(site)
