# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs the λFS basic test on a driver and evaluates its output, because it exits with 0 after most errors."""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.logged_program import CannotStart, Ran, run_logged
from .hadoop_build import own_jars
from .upstream_home import with_link

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

SUCCESS, ERROR = "[SUCCESS]", "[ERROR]"
MAIN_CLASS = "com.gmail.benrcarver.distributed.BasicTest"
LINES_AROUND = 3
CLASS_PATH_TIMEOUT = 60.0


class TestFailed(Exception):
    """The test did not report success."""

    __test__ = False


@dataclass(frozen=True)
class Verdict:
    """The number of successful checks, and the problem; `problem` is empty if the test passed."""

    successes: int
    problem: str = ""


def around(lines: Sequence[str], position: int, width: int = LINES_AROUND) -> list[str]:
    """The lines around one, without blank ones."""
    return [" ".join(line.split()) for line in lines[max(0, position - width) : position + width + 1] if line.strip()]


def evaluate(ran: Ran) -> Verdict:
    """Evaluate the output and the exit status of the test."""
    successes = sum(SUCCESS in line for line in ran.lines)
    errors = [position for position, line in enumerate(ran.lines) if ERROR in line]
    if errors:
        shown = " | ".join(around(ran.lines, errors[0]))
        return Verdict(successes, f"{len(errors)} checks reported {ERROR}, output around the first: {shown}")
    if ran.timed_out or ran.code:
        return Verdict(successes, f"it {ran.ending} after {successes} successes, last lines: {_last(ran.lines)}")
    if not successes:
        return Verdict(0, f"it exited without printing {SUCCESS}, last lines: {_last(ran.lines)}")
    return Verdict(successes)


def _last(lines: Sequence[str]) -> str:
    return " | ".join(around(lines, len(lines) - 1, 2 * LINES_AROUND)) or "none"


def class_path(program: str, environment: Mapping[str, str]) -> str:
    """The class path of the Hadoop distribution.

    Raises:
        CannotStart: it could not be determined.
    """
    arguments = [program, "classpath"]
    try:
        answer = subprocess.run(  # pylint: disable=ansible-bad-function
            arguments,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            env={**os.environ, **environment},
            stdin=subprocess.DEVNULL,
            cwd="/",
            timeout=CLASS_PATH_TIMEOUT,
            check=False,
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise CannotStart(f"{' '.join(arguments)} cannot be run: {error}") from error
    found = answer.stdout.strip().splitlines()
    if answer.returncode or not found:
        words = " ".join(answer.stderr.split())
        raise CannotStart(
            f"{' '.join(arguments)}: exit code {answer.returncode}, {words or 'no output'}, expected a path"
        )
    return found[-1]


def run_module(module: AnsibleModule) -> dict[str, Any]:
    """The result of _hopsfs_basic_test; in check mode nothing is run.

    Raises:
        CannotStart: Java or the distribution cannot be run.
        TestFailed: see `evaluate`.
    """
    values = module.params
    if module.check_mode:
        return {"successes": 0, "log": "", "output": []}
    hdfs = str(Path(values["hadoop_home"]) / "bin" / "hdfs")
    environment = {name: str(value) for name, value in values["environment"].items()}
    environment["HADOOP_CONF_DIR"] = values["conf_dir"]
    # The checked configuration and the deployed client precede the jar, which has its own copies of both
    deployed = map(str, own_jars(Path(values["hadoop_home"])))
    path = os.pathsep.join([values["conf_dir"], *deployed, values["jar"], class_path(hdfs, environment)])
    log = Path(values["log_dir"]) / time.strftime("basic-test-%Y%m%dT%H%M%SZ.log", time.gmtime())
    command = [values["java"], "-cp", path, values["main_class"]]
    if link := values.get("private_config"):
        command = with_link(link, f"{values['conf_dir']}/hdfs-site.xml", command)
    ran = run_logged(
        command,
        log,
        values["timeout"],
        environment,
        standard_input=f"{values['files']}\n",
    )
    verdict = evaluate(ran)
    if verdict.problem:
        raise TestFailed(
            f"{values['main_class'].rpartition('.')[2]}: {verdict.problem}; expected {SUCCESS} from every check:"
            f" read {log} and the logs of the NameNodes"
        )
    return {"successes": verdict.successes, "log": str(log), "output": list(ran.lines)}
