"""Full file systems and shells that print."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.failure_text import failure_text
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.host_check import COMMAND, findings
from hypothesis import given
from hypothesis import strategies as st


@pytest.fixture(scope="module")
def header():
    output = subprocess.run(["sh", "-c", COMMAND], capture_output=True, text=True, check=False).stdout
    return "".join(output.splitlines(keepends=True)[:2])


@pytest.mark.parametrize(
    ("row", "errors", "warnings"),
    [
        ("ext4      0 100%    3% /", 1, 0),
        ("xfs    9000  10%  100% /my data", 1, 0),
        ("xfs    9000 100%    1% /data", 0, 1),
        ("btrfs   900  90%     - /data", 0, 1),
        ("ext4   1000  89%    3% /", 0, 0),
        ("squashfs  0 100%  100% /snap/core/1", 0, 0),
    ],
)
def test_a_file_system_is_named_before_and_when_it_is_full(header, row, errors, warnings):
    found = findings("vm", f"{header}{row}\r\n")
    assert [len(lines) for lines in found] == [errors, warnings]
    assert all(f"{row[row.index('/') :]} on vm" in line for lines in found for line in lines)


@given(st.text(min_size=1, max_size=80))
def test_any_output_of_the_shell_is_quoted(header, greeting):
    errors, (warning,) = findings("vm", greeting + header)
    assert not errors and repr(greeting) in warning


@pytest.mark.parametrize("key", ["stderr", "module_stdout", "module_stderr"])
def test_a_failure_keeps_its_error_output(key):
    result = {"failed": True, "msg": "No start of json char found", key: "frame\n" * 999 + "No space left\n"}
    for text in map(failure_text, (result, {"msg": "One or more items failed", "results": [{}, result]})):
        assert text == "No start of json char found (frame frame No space left)"
