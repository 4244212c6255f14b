"""Drop-ins and replaced binaries are reported."""

import time

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.unit_drift import unit_drift


def unit(command, age):
    return {
        "MainPID": "7",
        "ExecStart": f"{{ path=x ; argv[]={command} ; ignore_errors=no }}",
        "ExecMainStartTimestampMonotonic": str(int((time.monotonic() - age) * 1e6)),
    }


def test_only_the_drop_ins_of_this_unit_count():
    paths = "/usr/lib/systemd/system/service.d/all.conf /etc/systemd/system/a.service.d/own.conf"
    (line,) = unit_drift("a.service", {"DropInPaths": paths})
    assert "a.service has the drop-in /etc/systemd/system/a.service.d/own.conf" in line


@pytest.mark.parametrize(
    "command", ["{0}/a.jar --x", "/none/java -cp /none:{0}/* Main", "/none/java -cp {0}/a.jar Main"]
)
def test_a_binary_that_is_newer_than_its_process_counts(tmp_path, command):
    (tmp_path / "a.jar").touch()
    assert unit_drift("a.service", unit(command.format(tmp_path), age=0)) == []
    (line,) = unit_drift("a.service", unit(command.format(tmp_path), age=10))
    assert f"was started before {tmp_path}/a.jar changed" in line
