"""lambdafs_stop_after as people type it."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.duration import (
    LONGEST,
    NEVER,
    SHORTEST,
    deadline_estimate_line,
    duration_problems,
    format_duration,
    parse_duration,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st


@pytest.mark.parametrize(
    ("seconds", "spellings"),
    [
        (5400, ["90m", "1h30m", "1.5h", " 1 Hour 30 mins\n", "5400s"]),
        (NEVER, ["never", "Off", False]),
        (None, ["", " ", None]),
    ],
)
def test_spellings(seconds, spellings):
    assert {parse_duration(one) for one in spellings} == {seconds}


@pytest.mark.parametrize(
    "value", [8, 0, True, "0h", "-8h", "1,5h", "8:00", "1h30", "299s", "31d", "6 months", "900ms", ["8h"]]
)
def test_an_unreadable_or_absurd_value_is_named(value):
    (problem,) = duration_problems({"lambdafs_stop_after": value})
    assert f"lambdafs_stop_after is {str(value)!r}" in problem


@seed(1)
@settings(deadline=None)
@given(st.integers(SHORTEST, LONGEST))
def test_a_stored_duration_is_read_back(seconds):
    assert parse_duration(format_duration(seconds)) == seconds


@seed(1)
@settings(deadline=None)
@given(st.text("0159. dhmse-²", max_size=8))
def test_any_text_is_in_range_or_rejected_by_name(text):
    if problems := duration_problems({"lambdafs_stop_after": text}):
        assert problems[0].startswith("lambdafs_stop_after")
    else:
        assert not text.strip() or SHORTEST <= (parse_duration(text) or 0) <= LONGEST


@pytest.mark.parametrize(("value", "words"), [("", "not set"), (False, "never"), ("480m", "8h")])
def test_the_estimate_says_whether_it_is_set(value, words):
    assert words in deadline_estimate_line(value)
