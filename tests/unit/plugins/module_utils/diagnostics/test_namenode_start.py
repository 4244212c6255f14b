"""Why a NameNode did not start. The logs have the form of the image's runtime on Java 8."""

from __future__ import annotations

import base64
import random
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.evidence import Evidence
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.namenode_start import (
    failed_start,
    start_problem,
)

from lab.hadoop import behavior, packing

BEGIN = "Picked up _JAVA_OPTIONS: -Dkey=hunter2\nUpdated OpenWhisk JarLoader classpath with: file:/conf/\n"
HANDLED = (
    "2027-01-05 10:00:00,000 [pool-1-thread-2] WARN util.Shell: No home\n"
    "java.io.FileNotFoundException: HADOOP_HOME\n\tat a.Shell.check(Shell.java:1)\n"
)
FAILURES = {
    "java.lang.ClassNotFoundException: H at a.Loader.find(Loader.java:1)": (
        "java.lang.ClassNotFoundException: H\n\tat a.Loader.find(Loader.java:1)\n\tat a.Proxy.handle(Proxy.java:2)\n"
        "XXX_THE_END_OF_A_WHISK_ACTIVATION_XXX\n"
    ),
    "java.lang.ExceptionInInitializerError at a.B.c(B.java:1) Caused by: a.MyError: knob at H.<clinit>(H.java:2)": (
        "2027-01-05 10:00:01,000 [main] INFO a.B: Loading\n"
        'Exception in thread "pool-1-thread-3" java.lang.ExceptionInInitializerError\n\tat a.B.c(B.java:1)\n'
        "Caused by: a.MyError: knob\n\tat H.<clinit>(H.java:2)\n\t... 15 more\n"
    ),
    "java.io.IOException: no NDB at a.B.c(B.java:1)": (
        "2027-01-05 10:00:01,000 [pool-1-thread-2] ERROR namenode.ServerlessNameNode: Failed to start namenode.\n"
        "java.io.IOException: no NDB\n\tat a.B.c(B.java:1)\n"
        "java.lang.IllegalStateException: ServerlessNameNode instance does not exist!\n\tat a.B.d(B.java:2)\n"
    ),
}


def stamped(text: str) -> str:
    return "".join(f"2027-01-05T10:00:00.000000000Z {line}\n" for line in text.splitlines())


@pytest.mark.parametrize(("cause", "text"), FAILURES.items())
def test_the_first_fatal_exception_is_the_cause(cause: str, text: str) -> None:
    assert failed_start(stamped(BEGIN + HANDLED + text)) == cause
    assert f"pod1 failed with {cause}," in start_problem(Evidence({"pod0": "", "pod1": stamped(BEGIN + text)}), "")


def test_a_jvm_that_refuses_its_options_is_reported_once_and_without_them() -> None:
    refusal = "Unrecognized VM option 'Nope'\nError: Could not create the Java Virtual Machine.\n"
    log = stamped(f"Picked up _JAVA_OPTIONS: -Dkey=hunter2 -XX:+Nope\n{refusal}" * 3)
    assert failed_start(log) == " ".join(refusal.split())


def test_a_handled_exception_is_reported_only_after_the_last_invocation() -> None:
    logs = Evidence({"pod": stamped(BEGIN + HANDLED)})
    assert start_problem(logs, "") == ""
    assert "HADOOP_HOME" in start_problem(logs, "HTTP 400")


@pytest.mark.parametrize("problems", [[], ["no logs are kept"]])
def test_a_failure_without_a_log_is_still_one(problems: list[str]) -> None:
    message = start_problem(Evidence(problems=problems), "HTTP 400")
    assert all(part in message for part in ("HTTP 400", *problems))


def test_any_part_of_a_log_gives_one_line_without_the_options() -> None:
    generator, text = random.Random(1), BEGIN + HANDLED + "".join(FAILURES.values())  # noqa: S311
    for _trial in range(300):
        start, end = sorted(generator.sample(range(len(text)), 2))
        message = start_problem(Evidence({"pod": stamped(text[start:end])}), "HTTP 400")
        assert message and "\n" not in message and "hunter2" not in message


@pytest.mark.parametrize(
    ("members", "options", "named"),
    [
        (behavior.class_file("a.Main"), "-Xms1g -Xmx1024m", ""),
        (behavior.class_file("a.Main"), "-Xmx1g", "Initial heap size"),
        (behavior.class_file("a.Other"), "", "ClassNotFoundException: a.Main"),
        (behavior.class_file("a.Main", throws="a.MyException: no knob"), "", "a.MyException: no knob"),
    ],
)
def test_the_fake_runtime_fails_in_the_same_ways(
    tmp_path: Path, members: dict[str, bytes], options: str, named: str
) -> None:
    code = tmp_path / "code"
    code.write_bytes(base64.b64encode(packing.jar(members)))
    cause = failed_start(stamped(behavior.start_failure(code, "a.Main", options)))
    assert named in cause
    assert bool(cause) == bool(named)
