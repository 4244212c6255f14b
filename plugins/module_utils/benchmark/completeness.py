# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that a measurement ran as asked. The utility prints a throughput even if workers or VMs did not finish."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.advice import abridged
from .config import NUMBERS
from .logs import lines_of, log_files, measured_trials

_EVENT = re.compile(
    r"Randomly-generated workload ended after (?P<lambdafs_ms>\d+) ms"
    r"|Finished randomly-generated workload in (?P<hopsfs_ms>\d+) ms"
    r"|Number of successful operations: (?P<trial>)"
    r"|Result queue contains (?P<results>\d+) distributed"
    r"|There are no distributed results in the queue(?P<no_results>)"
    r"|(?P<failure>Timed-out waiting for workload after \d+ milliseconds|Failed to execute random workload)"
)
# How far a workload's duration may differ from its setting. The rate limiter starts, and so ends, a little before the
# workers' clock, and the last operations finish after it
_TOLERANCE, _MIN_TOLERANCE_SECONDS = 0.1, 3


def workload_seconds(manifest: Mapping[str, Any]) -> float | None:
    """The configured duration of a run of the Spotify workload; None for other benchmarks."""
    milliseconds = (manifest.get("workload") or {}).get(NUMBERS["workload_duration_ms"][0])
    return float(milliseconds) / 1000 if milliseconds else None


def completeness_problems(directory: Path, manifest: Mapping[str, Any]) -> list[str]:
    """Report the evidence that a measurement lacks. Preparations and runs known to have failed are not checked."""
    plan, outcome = manifest.get("plan") or {}, manifest.get("outcome") or {}
    if not plan.get("done") or outcome.get("problems") or outcome.get("phase") != "ended":
        return []
    files, vms = log_files(directory), plan.get("followers", 0) + 1
    if len(files) < vms:
        return [f"found the logs of {len(files)} of {vms} VMs, expected all"]
    trials = len(measured_trials(directory, 0))
    problems = [problem for file in files for problem in _vm_problems(file, manifest, trials)]
    if trials <= plan.get("warmup_trials", 0):
        problems.append("leader.log has no row of results, expected one for each trial")
    if plan.get("saving") and not outcome.get("latency_ms"):
        problems.append("the utility saved no latencies, expected those of its requests")
    return problems


def has_workload_end(file: Path) -> bool:
    """Whether a VM's log reaches the end of the Spotify workload."""
    return any(
        match and match.lastgroup in ("lambdafs_ms", "hopsfs_ms") for match in map(_EVENT.search, lines_of(file))
    )


def pending_problems(query: Mapping[str, Any]) -> list[str]:
    """Why a run is invalid, given the query `pods` of `_openwhisk_benchmark`. Requests to a pending pod stall."""
    if query.get("skipped"):
        return []
    if "stayed_pending" not in query:
        return [f"the NameNodes' pods could not be listed ({query.get('msg')}), expected proof that none was pending"]
    if not query["stayed_pending"]:
        return []
    return [
        f"the pods {abridged(query['stayed_pending'], 3)} stayed pending, expected every NameNode to start: lower"
        " eks_openwhisk_namenode_limit or add invoker nodes, and run site.yml"
    ]


def lost_namenode_problems(answers: Sequence[Mapping[str, Any]], namenodes: Sequence[str]) -> list[str]:
    """Report the HopsFS NameNodes that a loop after the load could not reach. Clients would have used the others."""
    return [
        f"the NameNode {answer['item']} cannot be reached after the load, expected every NameNode to serve to the end"
        for answer in answers
        if answer.get("unreachable") and answer["item"] in namenodes
    ]


def _vm_problems(file: Path, manifest: Mapping[str, Any], trials: int) -> Iterator[str]:
    events: dict[str, list[str]] = {name: [] for name in _EVENT.groupindex}
    for match in filter(None, map(_EVENT.search, lines_of(file))):
        name = str(match.lastgroup)
        events[name].append(match[name])
    followers = manifest["plan"].get("followers", 0)
    received = 0 if events["no_results"] else min(map(int, events["results"]), default=followers)
    if received < followers:
        yield f"the leader added up the results of {received} of {followers} followers, expected all"
    is_idle = file.stem == "leader" and not manifest.get("config", {}).get("commanderExecutesToo", True)
    if events["failure"]:
        yield f'{file.name} has "{events["failure"][0]}", expected every worker to finish'
    elif wanted := workload_seconds(manifest):
        ends = [int(text) / 1000 for text in events["lambdafs_ms"] + events["hopsfs_ms"]]
        tolerance = max(wanted * _TOLERANCE, _MIN_TOLERANCE_SECONDS)
        if not ends:
            yield f"{file.name} does not show the end of the workload, expected every VM to finish"
        elif abs(ends[-1] - wanted) > tolerance:
            yield (
                f"the workload in {file.name} took {ends[-1]:g} s, expected {wanted:g} s ± {tolerance:g} s:"
                " lower the load, or raise workload_duration_ms"
            )
    # Runs without `warmup_trials` in their plan are exempt, because their release stored them without this check
    elif len(events["trial"]) < trials and not is_idle and "warmup_trials" in manifest["plan"]:
        yield f"{file.name} shows {len(events['trial'])} of {trials} trials, expected every VM to finish each"
