"""Whole runs of the role benchmark on this machine, with the lab's fake utility and without systemd."""

from __future__ import annotations

import grp
import json
import os
import socket
import sys
import zipfile
from getpass import getuser

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.checksums import sha256_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_build import (
    CLIENT_CLASSES,
    describe_build,
)

from tests.e2e.harness.leaks import Recording
from tests.repository import ROOT
from tests.unit.roles.test_benchmark_dialogue import directory  # noqa: F401 - a fixture
from tests.unit.static_hosts import play, write_inventory

MARK = "hush-hush"
# Refuses if there is a file `refuse`. A unit runs for as long as a file has its name
SYSTEMD_RUN = f"""#!{sys.executable}
import pathlib, subprocess, sys
here = pathlib.Path(__file__).parent
unit = dict(word.split("=", 2)[1:] for word in sys.argv if word.startswith("--property="))
if (here / "refuse").exists():
    sys.exit("Failed to start transient service unit")
(running := here / (unit["Description"] + ".service")).touch()
argv = [word.replace("/usr/bin/python3", sys.executable) for word in sys.argv[sys.argv.index("--") + 1 :]]
log = open(unit["StandardOutput"].removeprefix("append:"), "a")
subprocess.Popen(["sh", "-c", '"$@"; rm -f "$0"', running, *argv], cwd=unit["WorkingDirectory"], stdout=log, stderr=log)
"""
SYSTEMCTL = """#!/bin/sh
for unit; do :; done
cd "$(dirname "$0")"
[ "$1" != stop ] || rm -f "$unit"
[ ! -e "$unit" ] || echo ActiveState=active
"""
UTILITY = "import sys; from lab.hadoop import interactive_test as it; it.KEY = '.'; sys.exit(it.main(sys.argv[1:]))"
JAVA = f"""#!/bin/sh
[ "$1" != -version ] || {{ echo 'openjdk version "1.8"' >&2; exit 0; }}
echo "Picked up $*"
while [ "$1" != -l ]; do shift; done
PYTHONPATH={ROOT} exec {sys.executable} -c "{UTILITY}" "$@"
"""


@pytest.fixture
def runs(directory):  # noqa: F811
    """Runs the role with each set of variables in one playbook, and returns its output with what a callback gets."""
    programs = {"systemd-run": SYSTEMD_RUN, "systemctl": SYSTEMCTL, "bin/java": JAVA}
    programs["journalctl"] = f"#!/bin/sh\necho 'last {MARK}'\necho first\necho '2020-01-01T00:00:00+0000 {MARK}'\n"
    for name, text in (programs | {"bin/hdfs": "#!/bin/sh\necho Hadoop 3\n"}).items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")
        (directory / name).chmod(0o755)
    (directory / "share/hadoop/hdfs").mkdir(parents=True)
    for jar in ("share/hadoop/hdfs/hadoop-hdfs-3.jar", "utility.jar"):
        with zipfile.ZipFile(directory / jar, "w") as archive:
            for name in CLIENT_CLASSES:
                archive.writestr(f"{name.replace('.', '/')}.class", "")
    (directory / "output").mkdir()
    (directory / "output/earlier.txt").touch()
    (directory / "my paths").write_text("/a\n", encoding="utf-8")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
    given = {
        **{f"benchmark_{name}": str(directory) for name in ("dir", "hadoop_home", "conf_dir", "java_home")},
        "benchmark_jar": "utility.jar",
        "benchmark_java_options": [f"-Dstore.password={MARK}"],
        "benchmark_paths_file": str(directory / "my paths"),
        "benchmark_port": port,
        "benchmark_results_dir": str(directory / "results"),
        "benchmark_trials": 1,
        "lambdafs_ssh_timeout": 0,
        "lambdafs_ssh_user": getuser(),
        "private_ip_address": "127.0.0.1",
        "__benchmark_run_dir": f"{directory}/run-{{{{ item | default('driver') }}}}",
        "__benchmark_sampled_hosts": [],  # the sampler needs root
        "__lambdafs_ssh_group": grp.getgrgid(os.getgid()).gr_name,
    }

    def run(*variables):
        include = {"ansible.builtin.include_role": {"name": "lambdafs.cluster.benchmark", "tasks_from": "run.yml"}}
        tasks = [
            one
            if "file" in one
            else {
                "block": [include],
                "rescue": [{"debug": {"msg": "rescued"}}],
                "vars": {"benchmark_name": "stat"} | one,
            }
            for one in variables
        ]
        playbook = directory / "play.json"
        one = {"hosts": "driver", "gather_facts": False, "vars": {"benchmark_system": "hopsfs"}, "tasks": tasks}
        playbook.write_text(json.dumps([one]), encoding="utf-8")
        groups = {"vms": ["driver"], "namenode_hopsfs": ["client", "gone"]}
        inventory = write_inventory(directory, groups, unreachable=["gone"])
        (directory / "given.json").write_text(json.dumps(given), encoding="utf-8")
        environment = {"PATH": f"{directory}{os.pathsep}{os.environ['PATH']}"}
        recording = Recording.start(directory / "recording", environment)
        del environment["ANSIBLE_VAULT_PASSWORD_FILE"]
        code, output = play(playbook, inventory, "-vvv", "--diff", "-e", f"@{directory}/given.json", **environment)
        assert code == 0, output[-3000:]
        assert "DEPRECATION" not in output, output[-3000:]
        return output + (recording.directory / "events").read_text(encoding="utf-8")

    return run


def client_of(home):
    return {"checksum": describe_build(home)["checksum"], "program_checksum": sha256_of(home / "utility.jar")}


@pytest.mark.slow
def test_each_run_stores_its_own_results_and_no_secret(directory, runs):  # noqa: F811
    output = runs(
        {"_benchmark_experiment": {"client": client_of(directory)}, "benchmark_followers": ["client"]},
        {"benchmark_name": "reads_v2", "benchmark_system": "lambdafs"},  # without a kubeconfig
        {"file": {"path": str(directory / "refuse"), "state": "touch"}},
        {"benchmark_name": "write"},
    )
    folders = {path.name.rpartition("-")[2]: path for path in (directory / "results").iterdir()}
    valid, unproven, refused = (
        json.loads((folders[name] / "manifest.json").read_bytes()) for name in ("stat", "reads_v2", "write")
    )
    assert (valid["outcome"]["problems"], valid["outcome"]["operations"]) == ([], {"successful": 64, "failed": 0})
    assert (valid["versions"]["java"], valid["versions"]["hadoop"]) == (['openjdk version "1.8"'], ["Hadoop 3"])
    assert (valid["namenode_cache"], valid["settings"]["benchmark_trials"]) == (False, 1)
    assert valid["vms"]["driver"]["ansible_processor_vcpus"] == os.cpu_count()
    names = sorted(path.name for path in folders["stat"].iterdir())
    assert names == ["follower-client.log", "leader.log", "manifest.json", "namenodes", "namenodes-before", "output"]
    assert (folders["stat"] / "namenodes/client.log").read_text(encoding="utf-8") == "first\nlast (hidden)\n"
    record = valid["collected"]
    assert (len(record["logs_sha256"]), len(record["namenodes"]), record["namenode_gaps"]) == (2, 1, {"unread": 1})
    assert "Some NameNode logs were not stored" in output
    assert [len(list(folders[name].glob("output/*"))) for name in ("stat", "reads_v2")] == [2, 2]  # with the warm-up
    assert ["kubeconfig" in problem for problem in unproven["outcome"]["problems"]] == [True, True]
    assert (refused["outcome"]["phase"], refused["unit"]) == ("not started", {})
    assert "rescued=2" in output
    assert list(directory.glob("run-*")) == []
    stored = "".join(path.read_text(encoding="utf-8") for path in (directory / "results").rglob("*.*"))
    assert "Picked up" in stored
    assert MARK not in stored
    assert MARK not in output


@pytest.mark.slow
def test_a_run_that_fails_a_check_changes_nothing(directory, runs):  # noqa: F811
    output = runs(
        {"benchmark_threads": 0},
        {"benchmark_followers": ["gone"]},
        {"_benchmark_experiment": {"client": client_of(directory) | {"program_checksum": "f" * 64}}},
    )
    causes = ("benchmark_threads is 0", "gone cannot be reached", "expected ffffffffffff", "rescued=3")
    assert [cause for cause in causes if cause not in output] == []
    assert [name for name in ("run-driver", "results") if (directory / name).exists()] == []
