"""The file of an experiment, as people write and save it."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.module_utils.common.yaml import yaml_dump
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import (
    ExperimentError,
    read_experiment,
    setting_defaults,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st

FILE = """\
# What is measured
systems: [lambdafs, hopsfs]
clients: [4, 1]
settings:
  threads: 16
operations:
  write:
  stat:
    threads: 8
"""


def problems(text: str | bytes) -> list[str]:
    content = text.encode() if isinstance(text, str) else text
    with pytest.raises(ExperimentError) as caught:
        read_experiment(content, "x.yml")
    return caught.value.problems


def test_omitted_keys_have_defaults() -> None:
    found = read_experiment(FILE.encode(), "some/reads.yml")
    assert (found["name"], found["clients"], found["repetitions"], found["warmups"]) == ("reads", [1, 4], 3, 1)
    assert found["operations"]["write"] == {
        "heap_gib": 2,
        "timeout": 3600,
        "threads": 16,
        "operations": 3072,
        "trials": 6,
        "warmup_trials": 1,
        "max_failed_percent": 1,
        "spread": "random",
    }
    assert (found["operations"]["stat"]["threads"], found["operations"]["stat"]["shuffle"]) == (8, True)


def test_operations_may_be_a_list_of_names_and_a_number_may_replace_a_list() -> None:
    found = read_experiment(b"operations: [write, random_workload]\nclients: 2\n", "x.yml")
    assert (list(found["operations"]), found["clients"]) == (["write", "random_workload"], [2])
    assert found["operations"]["random_workload"]["workload_percentages"]["read"] == 71.84


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_that_was_saved_on_windows_is_the_same(encoding: str) -> None:
    saved = FILE.replace("\n", "\r\n").encode(encoding)
    assert read_experiment(saved, "x.yml") == read_experiment(FILE.encode(), "x.yml")


def test_another_encoding_is_reported() -> None:
    (problem,) = problems("name: Größe\n".encode("cp1252"))
    assert problem == "x.yml has byte 0xf6 at 8, expected UTF-8: save it in that encoding"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", "x.yml holds nothing, expected keys"),
        ("- write", "x.yml holds a list, expected keys"),
        ("a: [", "x.yml is not YAML: "),
        (FILE + "settings:\n  trials: 2\n", "x.yml repeats the key 'settings' in lines 4 and 10, expected it once"),
        (FILE + "  write:\n", "x.yml repeats the key 'write' in lines 7 and 10"),
        ("operations: write\nclients: []", "clients is missing or empty"),
        ("clients: 1", "operations is missing or empty"),
        ("operations: write\nclients: 1\nclient: 2", "key 'client' is unknown, expected some of name, systems"),
        ("operations: write\nclients: 1,2", "clients is '1,2', expected whole numbers such as [1, 2, 4]"),
        ("operations: write\nclients: [1, 1]", "clients is [1, 1], expected each number once"),
        (
            "operations: write\nclients: 1\nsystems: lambdafs\nnamenode_deployments: [0, 4]",
            "namenode_deployments is [0, 4], expected whole numbers",
        ),
        (
            "operations: write\nclients: [1, 2]\nsystems: lambdafs\nnamenode_deployments: 2",
            "clients is [1, 2], expected one number beside namenode_deployments",
        ),
        (
            "operations: write\nclients: 1\nsystems: hopsfs\nnamenode_deployments: 2",
            "namenode_deployments does not affect hopsfs, expected lambdafs in systems",
        ),
        ("operations: write\nclients: 1\nrepetitions: 0", "repetitions is 0, expected a whole number of 1 or more"),
        ("operations: write\nclients: 1\nwarmups: yes", "warmups is True, expected a whole number"),
        (
            "operations: write\nclients: 1\nsystems: hdfs",
            "systems is 'hdfs', expected some of lambdafs, hopsfs, hopsfs_cache",
        ),
        ("operations: write\nclients: 1\nrepetitions: 1000000000", "too many runs, expected at most 10000"),
        ("operations: write\nclients: 1\nwarmups: '1000000000'", "too many runs, expected at most 10000"),
        ("operations: write\nclients: 1\nrepetitions: '1.5'", "repetitions is 1.5, expected a whole number"),
        ("operations: write\nclients: [1, '1']", "expected each number once"),
        ("operations: {write: {warmup_trials: -1}}\nclients: 1", "warmup_trials is -1, expected a whole number of 0"),
        ("operations: {write: {max_failed_percent: 101}}\nclients: 1", "is 101, expected a number from 0 to 100"),
        ("operations: {random_workload: {workload_percentages: 3}}\nclients: 1", "expected values by their names"),
        ("operations: {random_workload: {workload_threads: 1e999999999}}\nclients: 1", "expected a whole number"),
        ("operations: write\nclients: 1\npaper_figure: 7", "paper_figure is 7, expected one of 8, 11, 12, 14, 15"),
        ("operations: write\nclients: 1\nname: ../x", "name is '../x', expected letters"),
        ("operations: read\nclients: 1", "operations has 'read', expected some of write, reads_v2"),
        ("operations: {write: 3}\nclients: 1", "operations.write is 3, expected settings by their names"),
        ("operations: {write: {thread: 3}}\nclients: 1", "operations.write has 'thread', expected some of heap_gib"),
        ("operations: {write: {threads: 0}}\nclients: 1", "operations.write: threads is 0, expected a whole number"),
        ("operations: {write: {threads: ²}}\nclients: 1", "operations.write: threads is '²', expected a whole number"),
        ("operations: mkdir\nclients: 1", "operations.mkdir: spread is 'random', expected same or different"),
        ("operations: stat\nclients: 1\nprepare: {operations: 9}", "prepare: operations is 9, expected a multiple"),
        ("operations: stat\nclients: 1\nprepare: {subtree_depth: 99}", "expected less than 1000000: lower one"),
        (
            "operations: list_dirs\nclients: 1\nsettings: {threads: 9}\nprepare: {subtree_depth: 0, subtree_width: 8}",
            "operations.list_dirs: threads is 9, expected no more than the 8 paths that prepare creates",
        ),
    ],
)
def test_a_problem_names_its_key(text: str, expected: str) -> None:
    found = problems(text)
    assert len(found) == 1
    assert expected in found[0]


def test_quoted_numbers_describe_the_same_experiment() -> None:
    text = "operations: {write: {threads: ~4~}}\nclients: [~10~, ~2~]\nrepetitions: ~3~\nprepare: {threads: ~4~}\n"
    text += "settings: {max_failed_percent: ~0.5~}\nname: '7'\n"
    quoted, plain = (read_experiment(text.replace("~", quote).encode(), "x.yml") for quote in ('"', ""))
    assert quoted == plain
    assert (quoted["clients"], quoted["name"]) == ([2, 10], "7")


def aliases(levels: int, copies: int) -> str:
    """YAML in which each list has copies of the previous one."""
    lines = (f"a{n + 1}: &a{n + 1} [{', '.join([f'*a{n}'] * copies)}]" for n in range(levels))
    return "\n".join(["a0: &a0 [x]", *lines])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        pytest.param(FILE + "#" * 65_536, "is too large, expected at most 65536 bytes", id="size"),
        pytest.param("clients: " + "[" * 30_000 + "]" * 30_000, "nested too deeply, expected at most 10", id="depth"),
        pytest.param(aliases(2000, 1), "nested too deeply", id="chain of aliases"),
        pytest.param("clients: &self [*self]", "nested too deeply", id="cycle"),
        pytest.param(aliases(8, 50), "too many values, expected at most 10000", id="tree of aliases"),
        pytest.param(f"clients: 1\noperations: write\nsettings: {{threads: '{'9' * 5000}'}}", "whole", id="digits"),
    ],
)
def test_a_file_beyond_the_limits_is_rejected(text: str, expected: str) -> None:
    (problem,) = problems(text)
    assert expected in problem


def test_an_alias_may_share_settings() -> None:
    found = read_experiment(b"clients: 1\noperations: {write: &own {threads: 2}, stat: {<<: *own}}", "x.yml")
    assert found["operations"]["stat"]["threads"] == 2


VALUES: st.SearchStrategy[Any] = st.recursive(
    st.none() | st.booleans() | st.integers(-9, 99) | st.sampled_from(["write", "stat", "lambdafs", "²", "x"]),
    lambda inner: (
        st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from([*setting_defaults()]), inner, max_size=3)
    ),
    max_leaves=5,
)


@seed(1)
@settings(max_examples=200, deadline=None)
@given(
    st.dictionaries(
        st.sampled_from(
            [
                "name",
                "systems",
                "operations",
                "clients",
                "axis",
                "namenode_deployments",
                "repetitions",
                "warmups",
                "hopsfs_namenodes",
                "settings",
                "prepare",
                "paper_figure",
            ]
        ),
        VALUES,
    )
)
def test_any_value_is_accepted_or_rejected_by_name(content: dict[str, Any]) -> None:
    try:
        found = read_experiment(yaml_dump({"operations": "write", "clients": 1} | content).encode(), "x.yml")
    except ExperimentError as error:
        assert all(problem.startswith("x.yml") for problem in error.problems)
    else:
        assert found["operations"]
        assert found["clients"]
