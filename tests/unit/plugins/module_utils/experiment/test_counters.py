"""A metric, from the logs on the nodes and in the journals to its value in a run's summary."""

from __future__ import annotations

import json
import random
import shutil
from datetime import UTC, datetime
from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark import namenode_logs
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.collected import collected_record
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.namenode_logs import (
    journal_log,
    pod_findings,
    save_pod_logs,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import KubernetesError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.counters import GAPS
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import (
    new_summaries,
    read_results,
    store_summaries,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.stored_experiments import measure

# In seconds since 1970: the run begins, and its measurement starts and ends
BEGIN, START, END = 100, 120, 160
FILE = r"""
systems: %s
clients: 0
repetitions: 1
operations: stat
metrics: {hits: '^hits=(\S+)'}
"""
KEEPER = {
    "metadata": {"name": "keeper"},
    "spec": {"nodeName": "node"},
    "status": {
        "conditions": [{"type": "Ready", "status": "True"}],
        "containerStatuses": [{"state": {"running": {"startedAt": "1970-01-01T00:00:10Z"}}}],
    },
}
WARM = {50: 7, 110: 10, 130: 25, 161: 40, 190: 41}
STARTED = "systemd[1]: Started NameNode of HopsFS."


def moment(seconds):
    return datetime.fromtimestamp(seconds, UTC).isoformat(timespec="microseconds")


def store(directory, system, collect):
    """An experiment with one run, whose NameNodes' logs `collect` stores. It returns its findings."""
    (run,) = measure(directory, FILE % system, measured=[START, END]).glob("runs/*")
    manifest = json.loads((run / "manifest.json").read_bytes()) | {"collected": collected_record(run, *collect(run))}
    (run / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    return directory


def of_pods(directory, files, head="complete since 10\n", created=None, cold_starts=0, unreadable=""):
    """Collect from a node that has these files, each with a total or another text for some times."""
    texts = {
        f"{name}.log": "".join(f"{moment(time)} stdout F hits={total}\n" for time, total in own.items()).encode()
        for name, own in files.items()
    }
    index = (f"{int(max(own, default=0))} {len(texts[f'{name}.log'])} {name}.log\n" for name, own in files.items())
    texts["index"] = (head + "".join(index)).encode()

    def read(path, last_bytes=0):
        if (name := path.rpartition("/")[2]) == unreadable:
            raise KubernetesError("HTTP 404")
        return texts[name][-last_bytes:]

    release = Mock(read=read, select=lambda kind, _selector: [KEEPER] * (kind == "pods"))
    pods = [{"pods": created or {"pod-a": 20}}, {"pods": {}}]
    return store(
        directory, "lambdafs", lambda run: pod_findings(save_pod_logs(release, run, BEGIN), pods, BEGIN, cold_starts)
    )


def of_journal(directory, messages):
    def collect(run):
        texts = {time: f"bash[7]: hits={one}" if isinstance(one, int) else one for time, one in messages.items()}
        log = journal_log((f"{moment(time)} host-1 {texts[time]}" for time in sorted(texts, reverse=True)), BEGIN)
        log.save(run, "host-1", str)
        return {log.gap: 1} if log.gap else {}, ["host-1"] * log.has_start

    return store(directory, "hopsfs", collect)


def hits(directory):
    """The value, or the key of the reason for which there is none. The run's summary is stored."""
    (result,) = read_results(directory)
    value, gaps = result.metrics["hits"], result.metric_gaps
    assert result.summary.missing() == []
    assert bool(gaps) == (value is None)
    store_summaries(new_summaries([result]))
    return {text: key for key, text in GAPS.items()}[gaps["hits"]] if gaps else value


@pytest.mark.parametrize(
    ("files", "conditions", "expected"),
    [
        ({"pod-a_1": WARM}, {}, 30),
        ({"pod-a_1": WARM, "cold_2": {140: 3, 150: 5}, "idle_3": {60: 9}, "empty_4": {}}, {"cold_starts": 1}, 35),
        ({"pod-a_1": {40: 5, 50: 7}, "pod-a_2": {130: 9.5}}, {}, 2.5),
        ({"pod-a_1": {110: 4, 130: 4}}, {}, 0),
        ({"pod-a_1": {130: 8, 131: 7}}, {}, 8),
        ({"pod-a_1": {130: 8, 140: 7}}, {}, "decreased"),
        ({"pod-a_1": {130: "many"}}, {}, "not_numeric"),
        ({"pod-a_1": {110: 4}}, {}, "unmatched"),
        ({"pod-a_1": {130: 8}}, {"head": "complete since 30\n"}, "no_baseline"),
        ({"pod-a_1": WARM}, {"head": "complete since 30\n"}, 30),
        ({"pod-a_1": WARM}, {"head": "complete since 101\n"}, "deleted"),
        ({"pod-a_1": WARM}, {"head": ""}, "unlisted"),
        ({"pod-a_1": WARM}, {"created": {"pod-a": 20, "evicted": 20}}, "lost"),
        ({"pod-a_1": WARM}, {"cold_starts": 2}, "lost"),
        ({"pod-a_1": WARM, "other_2": WARM}, {"unreadable": "other_2.log"}, "unread"),
    ],
)
def test_a_metric_of_lambdafs_is_the_increase_of_all_namenodes_or_empty(tmp_path, files, conditions, expected):
    assert hits(of_pods(tmp_path / "one", files, **conditions)) == expected


@pytest.mark.parametrize(
    ("limit", "expected"), [(0, "truncated"), (100, "truncated"), (250, 30), (10_000, 30)], ids=str
)
def test_a_log_that_exceeds_the_limit_counts_if_only_lines_before_the_run_are_lost(
    tmp_path, monkeypatch, limit, expected
):
    monkeypatch.setattr(namenode_logs, "_BYTES", limit)
    monkeypatch.setattr(namenode_logs, "_BEFORE_BYTES", 100)
    assert hits(of_pods(tmp_path / "one", {"pod-a_1": dict.fromkeys(range(20, 50), 1) | WARM})) == expected


@pytest.mark.parametrize(
    ("messages", "expected"),
    [
        ({10: 900, 20: STARTED, **WARM}, 30),
        ({10: 900, 20: STARTED, 130: 8}, 8),
        ({90: "bash[7]: other", 130: 8}, "no_baseline"),
        ({110: 4, 130: 8}, "truncated"),
        ({**WARM, 140: STARTED}, "restarted"),
        ({**WARM, 140: "systemd-journald[2]: Suppressed 9 messages from hopsfs-namenode.service"}, "suppressed"),
        ({20: STARTED, **{130 + number / 1000: number for number in range(10_000)}}, "suppressed"),
    ],
)
def test_a_metric_of_hopsfs_is_read_from_the_journal_since_the_last_start(tmp_path, messages, expected):
    assert hits(of_journal(tmp_path / "one", messages)) == expected


def test_a_value_outlives_the_logs_and_belongs_to_its_expression(tmp_path):
    directory = of_pods(tmp_path / "one", {"pod-a_1": WARM})
    definition = (directory / "experiment.json").read_text(encoding="utf-8")

    def with_expression(text):
        (directory / "experiment.json").write_text(definition.replace(r"(\\S+)", text), encoding="utf-8")
        return hits(directory)

    assert (hits(directory), with_expression("([1-4])[0-9]")) == (30, 3)
    for file in list(directory.rglob("*.log")):
        file.unlink()
    assert (with_expression("(0)"), with_expression(r"(\\S+)")) == ("missing", 30)
    assert new_summaries(read_results(directory)) == {}
    assert not any("pod-a" in file.read_text(encoding="utf-8") for file in directory.rglob("*.json"))


def test_a_run_without_a_record_has_no_value(tmp_path):
    assert hits(measure(tmp_path / "one", FILE % "lambdafs")) == "unrecorded"


@seed(135)
@settings(max_examples=15, deadline=None, database=None)
@given(st.integers())
def test_any_counters_add_up_unless_a_copy_has_cut_a_log(tmp_path_factory, number):
    chance, files, expected = random.Random(number), {}, 0  # noqa: S311
    for pod in ("pod-a", "b", "c"):
        times, total = sorted([START, *chance.sample(range(20, END), 20)]), 0
        for time in dict.fromkeys(times):
            total += (step := chance.randrange(9))
            expected += step * (time >= START)
            files.setdefault(f"{pod}_{time // 60}", {})[time] = total
    original = of_pods(tmp_path_factory.mktemp("counters") / "one", files)
    copy = shutil.copytree(original, original.parent / "copy/one")
    file = chance.choice(sorted(copy.glob("runs/*/namenodes*/*.log")))
    content = file.read_bytes()
    lines = content.splitlines(keepends=True)
    file.unlink()
    if kept := chance.randrange(len(lines)):
        file.write_bytes(b"".join(lines[:kept]))
    assert hits(copy) == "missing"
    file.write_bytes(content.replace(b"\n", b"\r\n"))
    assert hits(copy) == expected
