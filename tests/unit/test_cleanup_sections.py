"""Cleanup runs on every host, and a healthy host reports no error, when another host of the play fails.

With any_errors_fatal, a failure sends the healthy hosts into the rescue section too, even if it is rescued. With
max_fail_percentage, the play also ends after the first task of that section or of `always`.
"""

from __future__ import annotations

import json
import re
from getpass import getuser
from pathlib import Path

import pytest
import yaml

from tests.repository import PLAYBOOK_FILES
from tests.unit.playbook_tasks import tasks_of_play
from tests.unit.static_hosts import play, write_inventory
from tests.unit.test_guards import no_units, plays_of

# Only λFS's driver includes them, and each section has one task
_ON_ONE_HOST = {
    "drivers": {
        "Check the OpenWhisk API",
        "Check that OpenWhisk runs actions",
        "Find the address of the OpenWhisk API",
        "Wait until the API serves the new certificate",
    }
}


def stops_other_hosts(one):
    is_single = one.get("serial") == 1 or re.fullmatch(r"localhost|[^:]+\[0\]", str(one["hosts"]))
    return not is_single and (one.get("any_errors_fatal") or "max_fail_percentage" in one)


def is_unsafe(task, one):
    """A rescue is safe if the failure is not fatal before it, and max_fail_percentage ends the play right after it."""
    is_fatal = any(step.get("any_errors_fatal") != "false" or "run_once" in step for step in task.get("block", []))
    return "always" in task or ("rescue" in task and (is_fatal or one.get("max_fail_percentage") != 0))


@pytest.mark.parametrize("path", PLAYBOOK_FILES, ids=lambda path: path.stem)
def test_a_play_that_stops_at_one_failure_has_no_always_and_rescues_only_the_failed_host(path):
    plays = [one for one in yaml.safe_load(path.read_text(encoding="utf-8")) if "hosts" in one]
    tasks = [(task.content, one) for one in filter(stops_other_hosts, plays) for task in tasks_of_play(path, one)]
    assert {task["name"] for task, one in tasks if is_unsafe(task, one)} == _ON_ONE_HOST.get(path.stem, set())


def test_a_failed_export_leaves_no_archives_on_any_driver(tmp_path):
    home = tmp_path / "software"
    for name in ("bin/hdfs", "bin/java", "lib/native/libndbclient.so"):
        (home / name).parent.mkdir(parents=True, exist_ok=True)
        (home / name).touch(0o755)
    bundle = tmp_path / "bundle"
    (bundle / ".lambdafs-incoming" / "hadoop-hopsfs.tar.gz").mkdir(parents=True)  # the download of this one fails
    given = {
        "software_export_dir": str(bundle),
        "lambdafs_ssh_user": getuser(),
        "lambdafs_state_dir": str(tmp_path / "state"),
        "driver_vm_hadoop_home": str(home),
        "driver_vm_java_home": str(home),
    }
    plays = ("Check the export's settings", "Copy the software of the first driver of each file system")
    playbook = plays_of(tmp_path, "export_software", *plays, "Write the software bundle")
    inventory = write_inventory(tmp_path, {"driver_lambdafs": ["healthy"], "driver_hopsfs": ["faulty"]})
    (tmp_path / "systemd-detect-virt").symlink_to("/bin/false")  # this machine may have no systemd
    code, output = play(playbook, inventory, "-v", "-e", json.dumps(given), PATH=no_units(tmp_path))
    directories = set(re.findall(r"/var/tmp/lambdafs-software-\w+", output))
    assert (code, len(directories)) == (2, 2), output
    assert [directory for directory in directories if Path(directory).exists()] == []
    assert re.search(r"healthy : ok=\d+ changed=\d+ unreachable=0 failed=0", output), output
    assert not (bundle / "SHA256SUMS").exists()


@pytest.mark.parametrize("path", PLAYBOOK_FILES, ids=lambda path: path.stem)
def test_a_task_that_ignores_an_unreachable_host_does_not_end_its_play(path):
    """any_errors_fatal ends the play despite ignore_unreachable, and reports no failure."""
    plays = [one for one in yaml.safe_load(path.read_text(encoding="utf-8")) if one.get("any_errors_fatal")]
    tasks = [task.content for one in plays for task in tasks_of_play(path, one)]
    tolerant = [task for task in tasks if "ignore_unreachable" in task]
    assert [task["name"] for task in tolerant if task.get("any_errors_fatal") != "false"] == []
