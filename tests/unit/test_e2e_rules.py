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
from tools.shard_durations import read_durations
from tools.shard_table import read_shards

FILES = sorted((ROOT / "tests" / "e2e").rglob("*.py"))
SHARDS = read_shards(ROOT)
RELEASE = [shard for shard in SHARDS if "release" in shard.groups]
MOST_MINUTES_OF_A_SHARD, MOST_MINUTES_OF_A_RELEASE = 30, 1181
LONGER_SHARDS = {
    "backup": 51,
    "builds": 55,
    "colleague": 45,
    "earlier-backups": 41,
    "experiments": 44,
    "life": 47,
    "neighbours": 45,
    "own-machines": 61,
    "own-operations": 49,
    "restore": 49,
    "rolling": 57,
    "scaling": 47,
    "variants": 34,
}
"""Chains that exceed the limit of a shard, and may not grow."""
ENVIRONMENTS = {
    "Debian 13": lambda shard: shard.environment.get("LAMBDAFS_LAB_VM") == "debian13",
    "Debian 12 and 13 together": lambda shard: "tests/e2e/own/own_machines.py" in shard.uses,
    "Python 3.15": lambda shard: shard.environment.get("LAMBDAFS_TEST_PYTHON") == "3.15",
    "no accelerator": lambda shard: (
        shard.environment.get("LAMBDAFS_ACCELERATOR") == "off" or "molecule" in shard.command
    ),
    "the installed collection": lambda shard: has_call(shard, "Project"),
    "a control node among the hosts": lambda shard: has_call(shard, "researcher_on"),
    "templated connections": lambda shard: has_call(shard, "researcher"),
}
"""Whether a shard has each environment that docs/development.md lists."""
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


def has_call(shard, name):
    """Whether the shard's tests or their helpers call this function."""
    return bool(calls(name, files=[path for path in FILES if str(path.relative_to(ROOT)) in shard.uses]))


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


def test_a_change_of_the_collection_or_the_lab_voids_the_pass_of_every_shard():
    """That includes each default."""
    parts = {"roles", "plugins", "playbooks", "group_vars", "inventory", "examples", "scripts", "sql_scripts", "lab"}
    product = [str(path) for path in project_files() if path.parts[0] in parts and path.name != "README.md"]
    assert [path for path in product if not all(shard.covers(path) for shard in SHARDS)] == []


@pytest.mark.parametrize(
    ("path", "names"),
    [
        ("tests/e2e/test_power.py", {"power"}),
        ("tests/e2e/own/testbed.py", {"own-machines", "own-operations"}),
        ("docs/bundle.md", {"software"}),
        ("tests/durations.toml", set()),
    ],
)
def test_a_test_or_a_page_voids_only_the_passes_that_have_used_it(path, names):
    assert {shard.name for shard in SHARDS if shard.covers(path) and "*" not in shard.uses} == names


def test_every_pattern_of_a_shard_matches_a_file():
    paths = [str(path) for path in project_files()]
    assert {one for one in {one for shard in SHARDS for one in shard.uses} if not fnmatch.filter(paths, one)} == set()


def test_a_release_and_each_of_its_shards_stay_within_their_minutes():
    """Split a shard that has grown. If the sum has, delete a repetition."""
    durations = read_durations(ROOT)
    assert durations["measured"].keys() & durations["estimated"].keys() == set()
    listed = durations["measured"] | durations["estimated"]
    assert listed.keys() <= {shard.name for shard in SHARDS}
    minutes = {shard.name: listed[shard.name] for shard in RELEASE}
    assert [name for name in minutes if minutes[name] > LONGER_SHARDS.get(name, MOST_MINUTES_OF_A_SHARD)] == []
    assert sum(minutes.values()) <= MOST_MINUTES_OF_A_RELEASE


def test_the_table_of_environments_names_the_shards_of_a_release_that_have_each():
    page = (ROOT / "docs/development.md").read_text(encoding="utf-8")
    table = page.partition("| environment | shards |\n| --- | --- |\n")[2].partition("\n\n")[0]
    listed = {name: set(re.findall(r"`(.+?)`", cell)) for name, cell in re.findall(r"\| (.+) \| (.+) \|", table)}
    assert listed == {name: {one.name for one in RELEASE if has(one)} for name, has in ENVIRONMENTS.items()}
    assert all(listed.values())


MODULE = """
import pytest

@pytest.fixture(scope="module")
def lab(shared):
    return shared.get("key", lambda stack: [])

def test_start(lab):
    assert lab == {inherited}
    lab.append("{name}")

def test_middle():
    assert "{name}" != "b"

def test_end():
    pass
"""


@pytest.mark.slow
def test_a_failure_ends_its_module_and_the_next_one_gets_a_new_lab(tmp_path):
    for name, inherited in {"a": [], "b": ["a"], "c": []}.items():
        (tmp_path / f"test_{name}.py").write_text(MODULE.format(name=name, inherited=inherited), encoding="utf-8")
    plugins = ["-p", "tests.conftest", "-p", "tests.e2e.conftest"]
    command = [sys.executable, "-m", "pytest", "--verbose", f"--rootdir={tmp_path}", *plugins, str(tmp_path)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    outcomes = re.findall(r"::test_\w+ ([A-Z]+)", done.stdout)
    assert outcomes == [*["PASSED"] * 4, "FAILED", "SKIPPED", *["PASSED"] * 3], done.stdout + done.stderr
