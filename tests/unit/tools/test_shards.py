"""tools/shards.py runs shards, reports their results, and records a pass for exactly the tested files."""

import json
import os
import subprocess
import sys
import tomllib

import psutil
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

from tests.repository import ROOT

MAKEFILE = """\
good: ; @echo all is well && echo run >>build/runs
bad: ; @echo the cause && test -e build/repaired
editing: ; @touch new-file
stuck: ; @trap 'touch build/cleaned; exit 1' INT; echo where it waits; echo $$$$ >build/pid; tail -f /dev/null
"""
TABLE = """\
bad = {make = ["bad"], groups = ["quick"]}
good = {make = ["good"], groups = ["quick"]}
editing = {make = ["editing"]}
stuck = {make = ["stuck"]}
"""


def git(checkout, *arguments):
    author = ("-c", "user.name=user", "-c", "user.email=user@example.org")
    return subprocess.check_output(["git", *author, *arguments], cwd=checkout, text=True).strip()


@pytest.fixture
def checkout(tmp_path):
    directory = tmp_path / "checkout"
    (directory / "tests").mkdir(parents=True)
    for name, text in {
        "Makefile": MAKEFILE,
        "tests/shards.toml": TABLE,
        ".gitignore": "/build/\n",
    }.items():
        (directory / name).write_text(text)
    for command in (("init", "--quiet"), ("add", "--all"), ("commit", "--quiet", "--message", "Start")):
        git(directory, *command)
    return directory


def start(checkout, *arguments, program="tools.shards"):
    environment = os.environ | {"PYTHONPATH": str(ROOT), "XDG_STATE_HOME": str(checkout.parent / "state")}
    command = [sys.executable, "-m", program, *arguments]
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    return subprocess.Popen(command, cwd=checkout, env=environment, **options)


def shards(checkout, *arguments):
    process = start(checkout, *arguments)
    output = process.communicate(timeout=60)[0]
    return process.returncode, output


def runs(checkout):
    return len((checkout / "build" / "runs").read_text().split())


def test_the_log_of_a_failure_comes_last(checkout):
    code, output = shards(checkout, "run", "quick")
    assert code == 1
    assert output.index("all is well") < output.index("the cause") < output.index("Not passed: bad")


def test_a_rerun_resumes_with_the_shards_that_have_not_passed(checkout):
    assert shards(checkout, "resume", "quick")[0] == 1
    assert [shards(checkout, "status", name)[0] for name in ("good", "bad", "quick")] == [0, 1, 1]
    (checkout / "build" / "repaired").touch()
    assert (shards(checkout, "resume", "quick")[0], runs(checkout)) == (0, 1)
    code, output = shards(checkout, "status", "quick")
    assert code == 0
    assert git(checkout, "rev-parse", "HEAD^{tree}")[:12] in output
    assert (shards(checkout, "run", "quick")[0], runs(checkout)) == (0, 2)


def test_a_failure_cancels_an_earlier_pass(checkout):
    (checkout / "build").mkdir()
    (checkout / "build" / "repaired").touch()
    assert shards(checkout, "run", "bad")[0] == 0
    (checkout / "build" / "repaired").unlink()
    assert [shards(checkout, action, "bad")[0] for action in ("run", "status")] == [1, 1]


@pytest.mark.parametrize("name", ["Makefile", "untracked"])
def test_a_pass_counts_only_for_the_tested_files_whether_committed_or_not(checkout, name):
    shards(checkout, "run", "good")
    with (checkout / name).open("a") as file:
        file.write("# edited\n")
    assert shards(checkout, "status", "good")[0] == 1
    assert (shards(checkout, "resume", "good")[0], runs(checkout)) == (0, 2)
    assert git(checkout, "diff", "--cached", "--name-only") == ""
    git(checkout, "add", "--all")
    git(checkout, "commit", "--quiet", "--message", "Edit")
    assert shards(checkout, "status", "good")[0] == 0


def test_a_pass_is_not_recorded_if_files_changed_during_the_run(checkout):
    assert [shards(checkout, action, "editing")[0] for action in ("run", "status")] == [0, 1]
    (checkout / "new-file").unlink()
    assert shards(checkout, "status", "editing")[0] == 1


def assert_cleaned_up(checkout):
    assert (checkout / "build" / "cleaned").exists()
    assert not psutil.pid_exists(int((checkout / "build" / "pid").read_text()))


def test_a_shard_that_times_out_cleans_up_and_the_next_one_runs(checkout):
    (checkout / "tests" / "shards.toml").write_text('stuck.make = ["stuck"]\ngood.make = ["good"]\n')
    code, output = shards(checkout, "run", "--jobs", "1", "--timeout", "0.05")
    assert code == 1
    assert "stuck: timed out" in output
    assert "where it waits" in output
    assert runs(checkout) == 1
    assert_cleaned_up(checkout)


def test_an_interrupted_shard_cleans_up_and_reports_where_it_was(checkout):
    process = start(checkout, "run", "stuck")
    poll((checkout / "build" / "pid").exists, bool, 60)
    process.terminate()
    output = process.communicate(timeout=60)[0]
    assert process.returncode == 1
    assert "stuck was interrupted: build/stuck.log\nwhere it waits" in output
    assert_cleaned_up(checkout)


def test_an_unknown_name_is_rejected_before_any_shard_runs(checkout):
    code, output = shards(checkout, "run", "good", "god")
    assert code == 1
    assert "god" in output
    assert not (checkout / "build").exists()


def test_the_names_are_listed_for_a_matrix(checkout):
    assert json.loads(shards(checkout, "list")[1]) == ["bad", "good", "editing", "stuck"]


PLAYBOOK = """\
- name: Play
  <<: {hosts: localhost, gather_facts: false}
  tasks:
    - name: Import
      ansible.builtin.import_role: {name: one}
    - name: Skipped end
      ansible.builtin.meta: end_play
      when: false
    - &anchor
      name: End
      ansible.builtin.meta: end_play
    - &other
      name: Not reached
      ansible.builtin.debug:
    - *other
"""
ROLE = """\
- name: Greet {{ inventory_hostname }}
  ansible.builtin.debug:
- name: Twice
  ansible.builtin.debug:
  when: first | default(false)
- name: Block
  block:
    - name: Fail
      ansible.builtin.fail:
  rescue:
    - name: Twice
      ansible.builtin.include_tasks: other.yml
- name: No item
  ansible.builtin.debug:
  loop: [1]
  when: item == 2
- name: Preview
  ansible.builtin.debug:
  when: ansible_check_mode
"""


def unrun_tasks(checkout):
    return start(checkout, program="tools.unrun_tasks").communicate(timeout=60)[0].splitlines()


def test_the_tasks_that_no_pass_of_any_clone_or_commit_has_executed_are_listed(checkout):
    run = "ANSIBLE_CONFIG=ansible.cfg ansible-playbook -i localhost, playbooks/play.yml"
    for name, text in {
        "ansible.cfg": "[defaults]\nroles_path = roles\n",
        "playbooks/play.yml": PLAYBOOK,
        "roles/one/tasks/main.yml": ROLE,
        "roles/one/tasks/other.yml": "- name: Included\n  ansible.builtin.debug:\n",
        "Makefile": f"good: ; {run}\nbad: ; {run} -e '{{first: true}}' && false\n",
    }.items():
        (checkout / name).parent.mkdir(parents=True, exist_ok=True)
        (checkout / name).write_text(text)
    assert shards(checkout, "run", "quick")[1].endswith("Not passed: bad\n")
    moved = checkout.rename(checkout.with_name("clone"))
    (moved / "roles/one/tasks/main.yml").write_text(f"# Other lines\n{ROLE}")
    never = ["playbooks/play.yml: Skipped end", "playbooks/play.yml: Not reached"]
    never += [f"roles/one/tasks/main.yml: {name}" for name in ("Twice", "No item")]
    assert unrun_tasks(moved) == [*never, "roles/one/tasks/main.yml: Preview", "5 of 10 tasks have not run"]
    (moved / "Makefile").write_text(f"good: ; {run} --check\n")
    assert shards(moved, "run", "good")[0] == 0
    assert unrun_tasks(moved)[:-1] == [*never, "roles/one/tasks/main.yml: Preview (only in check mode)"]


def test_each_launch_is_logged_also_if_it_is_killed_and_its_shard_fails(checkout):
    task = 'ansible.builtin.command: "{{ command }}", tags: [b]'
    (checkout / "play.yml").write_text(f"- {{hosts: localhost, gather_facts: false, tasks: [{{{task}}}]}}\n")
    run = "ANSIBLE_CONFIG=ansible.cfg ansible-playbook -i localhost, -c local play.yml"
    killed = f'sh -c \'exec env {run} -e "command=\\"kill -KILL $$$$\\""\''
    (checkout / "ansible.cfg").touch()
    (checkout / "Makefile").write_text(f"bad: ; {run} --check --tags b,a --skip-tags c -e command=true && {killed}\n")
    assert shards(checkout, "run", "bad")[0] == 1
    _heading, *launches = (line.split("\t") for line in (checkout / "build/bad.launches.tsv").read_text().splitlines())
    assert sorted(one[2:] for one in launches) == [["play.yml", "a,b", "c", "check"], ["play.yml", "all", "", "run"]]
    assert all(0 < float(one[1]) < 60 for one in launches)


def test_a_pass_replaces_an_estimate_and_nothing_else_does(checkout):
    file = checkout / "tests/durations.toml"
    file.write_text("measured = {stuck = 2.5}\nestimated = {good = 7, bad = 9}\n")
    shards(checkout, "run", "quick")
    (record,) = (checkout.parent / "state/lambdafs-shards/good").iterdir()
    record.write_text("90\n")
    assert shards(checkout, "durations")[0] == 0
    assert tomllib.loads(file.read_text()) == {"measured": {"good": 1.5, "stuck": 2.5}, "estimated": {"bad": 9}}


def test_only_the_table_selects_the_environment_and_another_one_voids_the_pass(checkout, monkeypatch):
    monkeypatch.setenv("LAMBDAFS_ACCELERATOR", "off")
    (checkout / "Makefile").write_text('good: ; @echo "[$$LAMBDAFS_LAB_VM] [$$LAMBDAFS_ACCELERATOR]"\n')
    table = checkout / "tests/shards.toml"
    table.write_text('good = {make = ["good"], environment = {LAMBDAFS_LAB_VM = "debian13"}}\n')
    assert "[debian13] []" in shards(checkout, "run")[1]
    table.write_text('good = {make = ["good"]}\n')
    assert shards(checkout, "status")[0] == 1


def test_a_page_or_another_test_voids_a_pass_only_if_the_shard_uses_it(checkout):
    (checkout / "tests/shards.toml").write_text('good = {make = ["good"], uses = ["docs/used.md"]}\n')
    for name, code in (("docs/page.md", 0), ("tests/e2e/test_other.py", 0), ("docs/used.md", 1), ("roles/prüfung", 1)):
        assert shards(checkout, "resume")[0] == 0
        (checkout / name).parent.mkdir(exist_ok=True)
        (checkout / name).touch()
        assert shards(checkout, "status")[0] == code, name
