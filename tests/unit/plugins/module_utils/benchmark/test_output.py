"""Reading what the benchmark utility prints."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.output import Trial, read_trials
from hypothesis import given, seed, settings
from hypothesis import strategies as st

HEADING = (
    "throughput (ops/sec), cache hits, cache misses, cache hit rate, avg tcp latency, avg http latency,"
    " avg combined latency, duration"
)
LAMBDAFS = f"""
[THROUGHPUT]
51234.5678
49000.1

[CACHE HITS] [CACHE MISSES] [HIT RATE]
98304        0                1.000000

{HEADING}
51234.5678 98304 0 1 2.5 40.25 2.75 1.9187
10:00:00.000 [Thread-3] DEBUG c.g.benrcarver.distributed.Commander - still connected
49000.1 98304 0 1 2.5 \ufffd 2.8 2.0062

====== MENU ======
(0) Exit
"""
HOPSFS = """[THROUGHPUT ONLY]
1000.5

Throughput, Average Latency (ms), Total Duration (sec), Number of GCs, Time Spent GC-ing (ms)
1000.5 7.25 3.5 3.5 2 14.0

"""
WORKLOAD = f"""> {HEADING} (seconds)
900.000000 NaN 60.100000

"""


def test_the_tables_of_both_branches_are_read() -> None:
    assert read_trials(LAMBDAFS.splitlines()) == [Trial(51234.5678, 2.75, 1.9187), Trial(49000.1, 2.8, 2.0062)]
    assert read_trials(HOPSFS.splitlines()) == [Trial(1000.5, 7.25, 3.5)]
    assert read_trials(WORKLOAD.splitlines()) == [Trial(900.0, None, 60.1)]
    assert read_trials(["[THROUGHPUT]", "3.5", ""]) == []


NUMBERS = st.floats(0, 1e9).map(lambda number: round(number, 4))


@seed(20261222)
@settings(deadline=None, max_examples=100)
@given(st.lists(st.tuples(NUMBERS, NUMBERS, NUMBERS)), st.text())
def test_results_are_parsed_despite_surrounding_output(rows: list[tuple[float, float, float]], noise: str) -> None:
    lines = [f"{throughput} 1 2 0.5 3 4 {latency} {seconds}" for throughput, latency, seconds in rows]
    text = "\n".join(
        ["throughput (ops/sec), cache hits, cache misses", *lines, "", noise.replace("throughput", "").replace("T", "")]
    )
    assert read_trials(text.splitlines()) == [Trial(rate, latency or None, seconds) for rate, latency, seconds in rows]


@seed(20261222)
@settings(deadline=None, max_examples=100)
@given(st.text())
def test_any_text_is_read_without_an_error(text: str) -> None:
    assert all(
        trial.throughput == trial.throughput for trial in read_trials([*("Throughput, Average Latency (ms)", text)])
    )
