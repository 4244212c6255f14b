"""Counting and killing λFS's NameNodes during a benchmark."""

from __future__ import annotations

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from itertools import count
from time import monotonic

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client import WANTS_STATUS

from tests.repository import load_program

namenodes = load_program("roles/benchmark/files/benchmark_namenodes.py")


def test_namenodes_are_counted_for_each_second_of_the_measurement():
    counter = namenodes.NameNodeCounter({})
    assert counter.finish(10.0, 12.0) == []
    counter._samples += [(5.0, 1), (10.5, 2), (11.5, None), (12.2, 4), (13.0, 9)]
    assert counter.finish(10.0, 12.4) == [2, None, 4]
    assert counter.finish(6.0, 6.1) == [1]


def test_a_run_between_two_samples_has_the_namenodes_of_the_next_one(monkeypatch):
    counter = namenodes.NameNodeCounter({})
    for time, members in ((10.0, ""), (11.02, "a")):
        monkeypatch.setattr(namenodes, "monotonic", lambda time=time: time)
        counter._note([frozenset(members)])
        counter._samples.append((time, len(members)))
    assert (counter.finish(10.01, 10.3), counter.peaks(10.01, 10.3)) == ([1], [1])


def counted(*samples, killed=(), start=None):
    """Each sample has a word for each deployment, with a letter for each NameNode."""
    counter = namenodes.NameNodeCounter({})
    for sample in samples:
        counter._note([frozenset(word.strip("-")) for word in sample.split()])
    counts, problems = counter.turnover(start, None, killed)
    return counts.get("cold_starts"), counts.get("evictions"), len(problems)


def test_a_run_is_invalid_only_if_evicted_namenodes_had_to_be_replaced():
    assert counted() == (None, None, 0)
    assert counted("- - -", "a b c") == (3, 0, 0)
    assert counted("a b cde", "afg b c") == (2, 2, 0)
    thrashing = ("a b c", "ad - c", "a e c", "a ef -", "a e g")
    assert counted(*thrashing) == (4, 4, 1)
    assert counted(*thrashing, start=monotonic() + 60) == (0, 0, 0)
    assert counted("a b", "c d", killed="ab") == (2, 0, 0)


def watched(monkeypatch, deployments, events):
    """A counter that saw one NameNode in each deployment, and then these changes: second, deployment, its members."""
    counter, members = namenodes.NameNodeCounter({}), [frozenset({f"first-{one}"}) for one in range(deployments)]
    for second, deployment, names in [(-1, 0, members[0]), *events]:
        monkeypatch.setattr(namenodes, "monotonic", lambda second=second: 100 + second)
        members[deployment] = frozenset(names)
        counter._note(list(members))
    return counter


@pytest.mark.parametrize(
    ("replaced", "deployments", "seconds", "is_valid"),
    [(9, 20, 60, False), (2, 4, 3600, True), (1, 4, 20, True), (24, 4, 3600, False)],
)
def test_thrashing_is_a_rate(monkeypatch, replaced, deployments, seconds, is_valid):
    events = [(12 + number, number % deployments, [f"new-{number}"]) for number in range(replaced)]
    counts, problems = watched(monkeypatch, deployments, events).turnover(100, 100 + seconds)
    assert counts["evictions"] == replaced
    assert (not problems) == is_valid


def test_an_exit_in_the_last_seconds_counts_when_its_session_has_expired(monkeypatch):
    events = [(57, 0, ["first-0", "a"]), (58, 1, ["first-1", "b"]), (65, 0, "a"), (66, 1, "b"), (90, 2, "")]
    counts, problems = watched(monkeypatch, 4, events).turnover(100, 160)
    assert (counts, len(problems)) == ({"cold_starts": 2, "evictions": 2}, 1)


@pytest.mark.parametrize(
    ("events", "scaled_out"),
    [
        ([], False),
        ([(5, 0, ["first-0", "a"])], True),
        ([(-0.5, 0, ["first-0", "a"]), (40, 0, "a")], True),
        ([(5, 0, ["first-0", "a"]), (14, 0, "a")], False),  # a replacement, beside the znode of a dead NameNode
        ([(70, 0, ["first-0", "a"])], False),
    ],
)
def test_lambdafs_scaled_out_if_two_namenodes_of_a_deployment_were_alive(monkeypatch, events, scaled_out):
    assert watched(monkeypatch, 2, events).scaled_out(100, 160) is scaled_out


def test_each_deployment_has_the_most_namenodes_that_were_alive_at_once(monkeypatch):
    grown = [(5, 0, ["first-0", "a"]), (9, 0, ["first-0", "a", "b"]), (50, 0, "a"), (55, 0, "ac"), (70, 0, "acde")]
    replaced, gone = [(5, 1, ["first-1", "f"]), (14, 1, "f")], [(1, 2, "")]
    counter = watched(monkeypatch, 4, sorted([*grown, *replaced, *gone], key=lambda event: event[0]))
    assert counter.peaks(100, 160) == [3, 1, 0, 1]
    assert namenodes.NameNodeCounter({}).peaks(100, 160) == []


def kill(members, effect, attempts):
    """Run the killer until it has sent a number of requests; returns what it reports."""
    sent = []

    def send(deployment):
        sent.append(deployment)
        if len(sent) == attempts:
            killer.stop()
        return effect(deployment)

    killer = namenodes.NameNodeKiller(0.2, lambda: [frozenset(own) for own in members], send)
    killer.start(monotonic(), monotonic() + 60)
    assert poll(lambda: len(sent), lambda count: count == attempts, 20, 0.05) == attempts
    return killer.finish()


def test_the_deployments_that_have_a_namenode_take_turns():
    members = [["a", "b"], [], ["c"]]
    kills, problems = kill(members, lambda deployment: members[deployment].pop(0) and "", 3)
    assert [(one["deployment"], one["namenode"]) for one in kills] == [(0, "a"), (2, "c"), (0, "b")]
    assert all(one["confirmed"] and one["second"] >= round(0.2 * (n + 1), 1) for n, one in enumerate(kills))
    assert all(one["left_second"] >= one["second"] for one in kills)
    assert problems == []


def test_no_kill_is_sent_at_or_after_the_end_of_a_workload_that_hangs(monkeypatch):
    ticks, members = count(), list("abcd")
    monkeypatch.setattr(namenodes, "monotonic", lambda: next(ticks) / 100)
    monkeypatch.setattr(namenodes, "_POLL_SECONDS", 0)
    killer = namenodes.NameNodeKiller(20, lambda: [frozenset(members)], lambda _deployment: members.pop() and "")
    killer.start(0, 40)
    assert poll(namenodes.monotonic, lambda now: now > 80, 20, 0.05) > 80
    assert [round(one["second"]) for one in killer.finish()[0]] == [20]


def test_one_namenode_that_leaves_late_confirms_only_one_kill(monkeypatch):
    monkeypatch.setattr(namenodes, "_CONFIRM_SECONDS", 3)
    members, requests = [["a", "b"]], iter([list, lambda: members[0].remove("a")])
    kills, problems = kill(members, lambda _deployment: next(requests)() or "", 2)
    assert ([one["confirmed"] for one in kills], problems) == ([True, False], [])


@pytest.mark.parametrize(("error", "reason"), [("", "none left ZooKeeper"), ("HTTP 404", "HTTP 404")])
def test_a_run_in_which_no_namenode_died_is_invalid(monkeypatch, error, reason):
    monkeypatch.setattr(namenodes, "_CONFIRM_SECONDS", 0.3)
    kills, problems = kill([["a"]], lambda _deployment: error, 1)
    assert [one["confirmed"] for one in kills] == [False]
    assert problems == [f"no NameNode was killed ({reason}), expected one every 0.2 s"]


def test_a_workload_that_never_started_has_no_kills():
    problem = "no NameNode was killed (the workload ended too early), expected one every 30 s"
    assert namenodes.NameNodeKiller(30, list, str).finish() == ([], [problem])


@pytest.mark.parametrize(("status", "is_error"), [(400, False), (502, False), (401, True), (404, True), (429, True)])
def test_only_the_answer_of_an_action_that_exited_is_no_error(status, is_error):
    bodies = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            bodies.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            has_headers = WANTS_STATUS in self.headers and self.headers["Authorization"] == "Basic id:key"
            self.send_error(status if has_headers else 500)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}/namenode0"
        assert namenodes.terminate(url, "id:key", "") == (f"POST {url}: HTTP {status}" if is_error else "")
    assert bodies == [{"TERMINATE": True}]
