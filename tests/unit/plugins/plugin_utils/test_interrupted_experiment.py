"""The playbook that follows an interrupted experiment gets that run's variables, and its failure is reported."""

from __future__ import annotations

import signal

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils import interrupted_experiment

from tests.repository import ROOT
from tests.unit.static_hosts import write_inventory

pytestmark = pytest.mark.slow

PLAY = """
- hosts: driver
  gather_facts: false
  tasks:
    - ansible.builtin.command: sh -c 'kill -HUP $$'
    - ansible.builtin.fail: {msg: "{{ inventory_hostname }} has {{ given }} and {{ lambdafs_cluster_name }}"}
"""


@pytest.fixture
def signals():
    handlers = {number: signal.getsignal(number) for number in (signal.SIGHUP, signal.SIGINT)}
    yield
    for number, handler in handlers.items():
        signal.signal(number, handler)


@pytest.mark.usefixtures("signals")
def test_the_playbook_has_the_options_of_the_run_and_ignores_a_hangup(tmp_path, monkeypatch):
    (tmp_path / "play.yml").write_text(PLAY, encoding="utf-8")
    monkeypatch.setattr(interrupted_experiment, "PLAYBOOK", tmp_path / "play.yml")
    monkeypatch.chdir(ROOT)
    inventory = write_inventory(tmp_path, {"drivers": ["driver"]})
    options = {"inventory": (str(inventory),), "extra_vars": ("given='two words'",), "ask_vault_pass": False}
    said = []
    interrupted_experiment.turn_caches_off({"lambdafs_cluster_name": "mine"}, options, said.append)
    assert "driver has two words and mine" in said[-1]
    assert said[-1].endswith("--tags abandon")
