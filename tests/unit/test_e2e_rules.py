"""Rules for the end-to-end tests. Most of those run only in `make test-all`, so these catch what would outdate them."""

from __future__ import annotations

import ast
import fnmatch
import re
import subprocess
import sys
from functools import cache

import pytest

from tests.e2e.harness.result import Task
from tests.repository import PLAYBOOK_FILES, ROOT, project_files
from tools.shard_table import read_shards

FILES = sorted((ROOT / "tests" / "e2e").rglob("*.py"))
SHARDS = read_shards(ROOT)
NOT_RUN: dict[str, str] = {}
"""Documented commands that no test can run, each with the reason."""
FIXED_TEXTS = {
    "SSH from the operator, last used 2020-01-01",  # stored in AWS
    "exists but is not in this collection",  # from OpenWhisk's API
}
WORDS_OF_PROSE = 4
_COMMAND = re.compile(r"(?:\b[A-Z_]+=\S+ )*[\w./-]*ansible-playbook [^`#\n]+")


@cache
def nodes(path):
    return list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))


def calls(*names, files=FILES):
    """The calls of these functions or methods."""
    found = (node for path in files for node in nodes(path) if isinstance(node, ast.Call))
    return [call for call in found if ast.unparse(call.func).rpartition(".")[2] in names]


def documented_commands(text):
    return {" ".join(command.split()) for command in _COMMAND.findall(text.replace("\\\n", ""))}


def commands_that_run():
    """Those that a test passes to a shell, directly or as its parameter `command`."""
    given = [call.args[0] for call in calls("shell", "as_typed")]
    for call in calls("parametrize"):
        if ast.unparse(call.args[0]) == "'command'":
            given += call.args[1].elts
    return {node.value for node in given if isinstance(node, ast.Constant)}


def test_every_documented_command_is_run_or_listed_with_a_reason():
    pages = [ROOT / "README.md", *ROOT.glob("docs/*.md")]
    documented = {command for page in pages for command in documented_commands(page.read_text(encoding="utf-8"))}
    assert "ansible-playbook site.yml" in documented
    assert documented - commands_that_run() == NOT_RUN.keys()


def test_life_runs_the_quick_start_and_each_playbook_of_the_readme_in_its_plain_form():
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    runs = [ast.unparse(call) for call in calls("shell", "play_with_fault", files=[ROOT / "tests/e2e/test_life.py"])]
    quick_start = documented_commands(readme.partition("## Use it on AWS")[2].partition("\n#")[0])
    assert len(quick_start) >= 4
    assert {command for command in quick_start if not any(repr(command) in run for run in runs)} == set()
    plain = " ".join(run for run in runs if not re.search("--(tags|skip-tags|limit|check)", run))
    listed = re.findall(r"^\| `([\w/]+\.yml)` \|", readme, re.MULTILINE)
    assert [playbook for playbook in listed if playbook not in plain] == ["playbooks/awx.yml"]


@pytest.mark.parametrize(
    ("text", "commands"),
    [
        ("ansible-playbook a.yml \\\n  -e b=c   # comment\n", {"ansible-playbook a.yml -e b=c"}),
        ("| `ansible-playbook a.yml`, or `ansible-playbook` alone |", {"ansible-playbook a.yml"}),
        ("cd a && A_B=off bin/ansible-playbook a.yml", {"A_B=off bin/ansible-playbook a.yml"}),
    ],
)
def test_commands_are_found_in_blocks_and_sentences(text, commands):
    assert documented_commands(text) == commands


def test_the_tasks_that_tests_name_exist():
    named = {Task(*(argument.value for argument in call.args)) for call in calls("Task")}
    headers = [
        f"TASK [lambdafs.cluster.{path.parents[1].name} : {name}]"
        for path in (*ROOT.glob("roles/*/tasks/*.yml"), *PLAYBOOK_FILES)
        for name in re.findall(r"- name: (.+)", path.read_text(encoding="utf-8"))
    ]
    assert len(named) > 20
    assert {task for task in named if not any(task.starts_in(header) for header in headers)} == set()


def phrases(text):
    """Each sequence of this many plain words in the text."""
    for run in re.findall(r"(?:[A-Za-z][a-z']*,?\s+)+[a-z']+\b", text):
        words = run.replace(",", "").split()
        yield from (" ".join(words[start:][:WORDS_OF_PROSE]) for start in range(len(words) - WORDS_OF_PROSE + 1))


def compared_strings(path):
    """The lines of a file's strings, except docstrings, names of tasks and tests, and messages of its own failures."""
    exempt = []
    for node in nodes(path):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            exempt.append(node)
        elif isinstance(node, ast.Assert) and node.msg:
            exempt.append(node.msg)
        elif isinstance(node, ast.keyword) and node.arg == "ids":
            exempt.append(node)
        elif isinstance(node, ast.Call) and ast.unparse(node.func) in {"Task", "wait_for"}:
            exempt += node.args if ast.unparse(node.func) == "Task" else node.args[1:]
    skipped = {part for node in exempt for part in ast.walk(node)}
    strings = (node.value for node in nodes(path) if isinstance(node, ast.Constant) and node not in skipped)
    return {line for text in strings if isinstance(text, str) for line in text.splitlines()}


def test_no_test_matches_the_wording_of_a_message():
    """Assert the exit code, the state, and the setting, host or value that the message has to name."""
    product = [path for path in project_files() if path.parts[0] in {"roles", "playbooks", "plugins"}]
    wording = {phrase for path in product for phrase in phrases((ROOT / path).read_text(encoding="utf-8"))}
    texts = {text for path in FILES if path.name.startswith("test_") for text in compared_strings(path)}
    assert {text for text in texts if wording.intersection(phrases(text))} == FIXED_TEXTS


def test_every_test_is_in_exactly_one_shard():
    command = [sys.executable, "-m", "pytest", "--collect-only", "--quiet", "tests/e2e"]
    tests = re.findall(r"^tests/.*::.*", subprocess.check_output(command, cwd=ROOT, text=True), re.MULTILINE)
    selectors = [word for shard in SHARDS for word in shard.command if word.startswith("tests/")]
    matches = {test: [one for one in selectors if one in (test, test.partition("::")[0])] for test in tests}
    assert {test: found for test, found in matches.items() if len(found) != 1} == {}
    assert set(selectors) == {found[0] for found in matches.values()}


def test_every_scenario_of_molecule_is_a_shard():
    named = [word.removeprefix("SCENARIO=") for shard in SHARDS for word in shard.command if "SCENARIO=" in word]
    assert sorted(named) == sorted(path.parent.name for path in ROOT.glob("molecule/*/molecule.yml"))


def test_a_release_runs_every_role_and_plugin_on_a_lab():
    labs = [shard for shard in SHARDS if "release" in shard.groups and shard.command[0] == "pytest"]
    product = [str(path) for path in project_files() if path.parts[0] in {"roles", "plugins"} and path.suffix != ".md"]
    assert [path for path in product if not any(shard.covers(path) for shard in labs)] == []
    assert [shard.name for shard in labs for page in ROOT.glob("docs/*.md") if shard.covers(f"docs/{page.name}")] == []


def test_every_pattern_of_a_shard_matches_a_file():
    paths = [str(path) for path in project_files()]
    assert {
        one for one in {one for shard in SHARDS for one in shard.patterns} if not fnmatch.filter(paths, one)
    } == set()
