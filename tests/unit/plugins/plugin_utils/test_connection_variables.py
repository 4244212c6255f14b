"""Which connection variables depend on the host that delegates."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from ansible.template import trust_as_template
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.connection_variables import (
    unbound_connections,
    unbound_variables,
)

from tests.repository import ROOT


def trusted(variables: dict[str, Any]) -> dict[str, Any]:
    return {name: trust_as_template(value) if isinstance(value, str) else value for name, value in variables.items()}


def found(inventory: dict[str, Any], play: dict[str, Any] | None = None, connection: str = "ssh") -> dict[str, bool]:
    """The unbound variables of a server, and whether each can be bound."""
    hosts = {
        "localhost": {"same": 1},
        "a": trusted({"same": 1, "own": "a"} | inventory),
    }
    return {one.name: one.can_bind for one in unbound_variables(hosts, {"a"}, trusted(play or {}), connection)}


@pytest.mark.parametrize(
    ("template", "is_affected"),
    [
        ("{{ inventory_hostname }}", True),
        ("{{ names.full }}", True),
        ("{{ vars.full }}", True),
        ("{{ lookup('ansible.builtin.template', 'address.j2') }}", True),
        ("{{ inventory_hostname_short }}", False),
        ("{{ own }}/vars/template", False),
        ("{{ lookup('env', 'USER') }}", False),
        ("inventory_hostname", False),
    ],
)
def test_a_template_is_affected_if_it_can_read_the_host_name(template: str, is_affected: bool) -> None:
    names = trusted({"full": "{{ inventory_hostname }}.example.org"})
    assert found({"ansible_host": template, "names": names}) == ({"ansible_host": True} if is_affected else {})


def test_the_interpreter_is_affected_by_any_variable_that_differs_between_hosts() -> None:
    assert found({"ansible_python_interpreter": "{{ own }}"}) == {"ansible_python_interpreter": True}
    assert found({"ansible_python_interpreter": "{{ same }}"}) == {}


def test_so_is_the_address_of_another_connection_plugin() -> None:
    assert found({"ansible_host": "{{ own }}"}, connection="paramiko") == {"ansible_host": True}
    assert found({"ansible_host": "{{ own }}", "ansible_connection": "ansible.builtin.ssh"}, connection="local") == {}


def test_no_fact_overrides_a_variable_of_the_play_or_of_a_task() -> None:
    template = "{{ inventory_hostname }}"
    assert found({"ansible_user": template}, {"ansible_user": "admin"}) == {}
    assert found({}, {"ansible_user": template}) == {"ansible_user": False}
    assert found({"ansible_user": "{{ login }}"}, {"login": template}) == {"ansible_user": True}
    assert found({"ansible_become_user": template, "ansible_ssh_retries": template}) == {"ansible_become_user": False}


def test_only_delegates_are_checked() -> None:
    hosts = dict.fromkeys(("localhost", "a", "web"), trusted({"ansible_become_user": "{{ inventory_hostname }}"}))
    assert [one.host for one in unbound_variables(hosts, {"localhost", "a"}, {}, "ssh")] == ["a"]


@pytest.mark.parametrize(
    ("plugins", "of_play", "expected"),
    [
        ({"a": None, "b": "local", "c": "ssh", "d": None}, {}, ["a", "d"]),
        ({"a": None, "b": "{{ plugin }}"}, {}, ["a"]),
        ({"a": None, "localhost": "local"}, {}, ["a"]),
        ({"localhost": None, "b": "local"}, {}, []),
        ({"a": None, "b": "ansible.builtin.ssh"}, {}, []),
        ({"a": None, "b": "local"}, {"ansible_connection": "podman"}, []),
    ],
)
def test_the_default_connection_is_bound_only_beside_another_one(plugins, of_play, expected) -> None:
    hosts = {host: {"ansible_connection": plugin} if plugin else {} for host, plugin in plugins.items()}
    assert [one.host for one in unbound_connections(hosts, of_play, "ssh")] == expected


def test_the_inventory_for_aws_needs_no_binding() -> None:
    texts = [(ROOT / name).read_text("utf-8") for name in ("group_vars/all.yml", "inventory/group_vars/aws_ec2.yml")]
    assert found({name: value for text in texts for name, value in (yaml.safe_load(text) or {}).items()}) == {}
