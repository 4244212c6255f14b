"""Repeated keys in YAML and JSON."""

from __future__ import annotations

import json

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.repeated_keys import repeated_key_problems
from hypothesis import given, settings
from hypothesis import strategies as st


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("a: 1\nb: 2\na: 1\n", ["'a' in lines 1 and 3"]),
        ("a: 1\r\n'a': 2\r\n# a\r\na: 3\r\n", ["'a' in lines 1, 2 and 4"]),
        ("- {a: 1, a: 2}\n- b:\n    c:\n    c:\n", ["'a' in line 1", "'c' in lines 3 and 4"]),
        ("a: &shared {b: 1, b: 2}\nc: *shared\n", ["'b' in line 1"]),
        ('{\n\t"a": 1,\n\t"\\u0061":2\n}', ["'a' in lines 2 and 3"]),
        ("a: {b: 1}\nc: {b: 1}\nb: b\n", []),
        ("a: &one {b: 1}\nc: &two {d: 1}\ne: {<<: *one, <<: *two, b: 2}\n", []),
        ("a: &self [*self]\n? [b]\n: 1\n", []),
        ("a: [", []),
        ("", []),
    ],
)
def test_a_repeated_key_is_named_with_its_lines(text, expected):
    found = [problem.partition(", expected")[0] for problem in repeated_key_problems(text, "x.yml")]
    assert found == [f"x.yml repeats the key {one}" for one in expected]


NAMES = st.text("ab1 :#'\"λ", max_size=3)
VALUES = st.recursive(NAMES, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(NAMES, inner, max_size=3))


@settings(derandomize=True, max_examples=50, deadline=None)
@given(st.dictionaries(NAMES, VALUES, min_size=1, max_size=3))
def test_a_dumped_mapping_repeats_its_keys_only_if_it_is_written_twice(content):
    text = yaml.safe_dump(content)
    assert repeated_key_problems(text, "x") == repeated_key_problems(json.dumps(content), "x") == []
    assert len(repeated_key_problems(text * 2, "x")) == len(content)
