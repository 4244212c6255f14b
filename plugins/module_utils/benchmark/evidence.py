# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Combines what the tasks of a run have found into the entries of its manifest."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from ..common.failure_text import failure_text
from ..common.kubernetes import seconds_of
from .collected import COLLECTED, collected_record
from .completeness import completeness_problems, lost_namenode_problems, pending_problems
from .config import LAMBDAFS
from .cpu_use import cpu_facts
from .logs import check_logs
from .namenode_logs import Log, journal_log, pod_findings
from .queue_use import queue_outcome

Result = Mapping[str, Any]

_NOT_STARTED = {"phase": "not started", "problems": ["the leader was not started"]}
_SKIPPED = {"skipped": True}


@dataclass(frozen=True)
class Evidence:
    """The registered results of a run. Those of a loop have their VM in `item`, and the leader's is the first.

    Attributes:
        hosts: of the module _benchmark_host_info.
        collected: of _benchmark_collect.
        samples: of _benchmark_cpu after the load.
        before: of _openwhisk_benchmark before the load; empty if the run has failed earlier.
        after: of that module after the load.
        journals: of journalctl on HopsFS's NameNodes, with the newest line first.
        begin: the start of the run, in ISO 8601.
    """

    hosts: Sequence[Result]
    collected: Sequence[Result]
    samples: Sequence[Result]
    before: Result
    after: Result
    journals: Sequence[Result]
    begin: str

    def completed(
        self,
        facts: Mapping[str, Any],
        directory: Path,
        max_failed_percent: float,
        cpu_tiers: Mapping[str, Sequence[str]],
        hostvars: Mapping[str, Mapping[str, Any]],
    ) -> dict[str, Any]:
        """The `facts` for `benchmark_manifest`, with the outcome, the CPU use and the VMs' software added."""
        leader, reported = self.hosts[0], self.collected[0].get("outcome", _NOT_STARTED)
        is_measured = bool(facts["plan"]["done"])
        first, last = (_answers(one, is_measured) for one in (self.before or self.after, self.after))
        logs = check_logs(directory, facts["plan"]["warmup_trials"], max_failed_percent)
        queue = queue_outcome(first["queue"], last["queue"])
        problems = [
            *reported.get("problems", []),
            *logs["problems"],
            *completeness_problems(directory, {**facts, "outcome": reported}),
            *lost_namenode_problems(self.samples, cpu_tiers["namenodes"]),
            *pending_problems(last["pods"]),
            *queue["problems"],
        ]
        checked = {"operations": logs["operations"], "problems": problems, "completeness_checked": True}
        pods = [first["cpu"].get("pods"), last["cpu"].get("pods")]
        cpu = cpu_facts(cpu_tiers, self.samples, pods, reported.get("periods", []), hostvars) if is_measured else {}
        java = list(dict.fromkeys(host["java"] for host in self.hosts))
        images = {"namenode_images": last["pods"]["images"]} if "images" in last["pods"] else {}
        return {
            **facts,
            "cpu_percent": {},
            **cpu,
            "outcome": {**reported, **queue, **checked},
            "namenode_cache": last["pods"].get("has_cache") if facts["system"] == LAMBDAFS else _has_cache(reported),
            "versions": {**facts["versions"], **leader["versions"], **images, "java": java, "hadoop": leader["hadoop"]},
            "client": {
                "hadoop_checksum": leader["checksum"],
                "utility_checksum": leader["program_checksum"],
                "classes": leader["classes"],
            },
            COLLECTED: collected_record(directory, *self._log_findings(facts["system"], reported)),
            "vms": {host["item"]: host["facts"] for host in self.hosts},
        }

    def notices(self, is_measured: bool) -> list[str]:
        """What the results lack, although the run is valid without it."""
        cpu = [*self.samples, *(_answers(one, is_measured)["cpu"] for one in (self.before, self.after))]
        logs = self.after.get("logs", self.after)
        silence = [f"no NameNode has logged a line since {self.begin}"] if logs.get("stored") == {} else []
        missing = {
            "The CPU use of a tier is unknown": [failure_text(one) for one in cpu if "msg" in one],
            "Some NameNode logs were not stored": [
                *(logs.get("problems") or silence),
                *(one["msg"] for one in (logs, *self.journals) if one.get("msg")),
            ],
        }
        return [f"{what}: {'; '.join(dict.fromkeys(causes))}" for what, causes in missing.items() if causes]

    @cached_property
    def journal_logs(self) -> dict[str, Log]:
        """The log of each of HopsFS's NameNodes that has answered."""
        read = (one for one in self.journals if "stdout_lines" in one)
        return {one["item"]: journal_log(one["stdout_lines"], seconds_of(self.begin)) for one in read}

    def _log_findings(self, system: str, outcome: Result) -> tuple[Counter[str], set[str]]:
        """The gaps in the NameNodes' logs, and the NameNodes whose logs begin with their first line."""
        if system == LAMBDAFS:
            pods = [one.get("created", {}) for one in (self.before, self.after)]
            return pod_findings(self.after.get("logs", {}), pods, seconds_of(self.begin), outcome.get("cold_starts", 0))
        if not self.journals or any(one.get("rc") != 0 for one in self.journals):
            return Counter(unread=1), set()
        logs = self.journal_logs
        return Counter(log.gap for log in logs.values() if log.gap), {host for host in logs if logs[host].has_start}


def _answers(result: Result, is_measured: bool) -> dict[str, Result]:
    """The queries of a measurement. If the whole task has failed or was skipped, so has each."""
    return {name: result.get(name, result) if is_measured else _SKIPPED for name in ("queue", "cpu", "pods")}


def _has_cache(outcome: Result) -> bool | None:
    """HopsFS's clients and NameNodes read the same property."""
    return {"true": True, "false": False}.get(outcome.get("properties", {}).get("metadatacache.enabled"))
