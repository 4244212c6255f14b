"""A delegated task reaches the host that it names, whichever connection variable is a template or differs.

Ansible's own ssh and sudo plugins run programs that record how they were called, and then run the module here.
"""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.repository import ROOT
from tests.unit.static_hosts import play

HOSTS = {"a.one": 2201, "a.two": 2202, "b": 2203}
PROGRAMS = {
    "ssh": """#!/bin/sh
for command; do :; done
export LOGIN="$(printf '%s ' "$@" | sed 's| /bin/sh -c .*||')"
exec sh -c "$command"
""",
    "sudo": """#!/bin/sh
while [ "$1" != /bin/sh ]; do [ "$1" != -p ] || prompt=$2; shift; done
printf %s "$prompt" >&2
read -r password
export SUDO="$0 $(printf %s "$password" | tr a-z A-Z)"
exec "$@"
""",
    "python": f'#!/bin/sh\nexport PYTHON="$0"\nexec {sys.executable} "$@"\n',
}
CALLERS = {
    "playbook": [{"ansible.builtin.import_playbook": str(ROOT / "playbooks/plays/scope.yml")}],
    "role": [
        {
            "hosts": "b",
            "gather_facts": False,
            "tasks": [{"ansible.builtin.import_role": {"name": "lambdafs.cluster.ndb_mgmd", "tasks_from": "memory"}}],
        }
    ],
}
SCOPE = {"__scope": {"playbook": "status", "hosts": ["localhost"]}}


def write_hosts(directory: Path) -> Path:
    """An inventory with templates in its file, in group_vars and in host_vars."""
    for host in HOSTS:
        (directory / host).mkdir()
        (directory / host / "key_name").write_text(f"key-{host}", encoding="ascii")
        for name, text in PROGRAMS.items():
            (directory / host / name).write_text(text, encoding="utf-8")
            (directory / host / name).chmod(0o755)
    files = {
        "hosts.yml": {
            "all": {
                "vars": {
                    "domain": "example.org",
                    "full_name": "{{ inventory_hostname }}.{{ domain }}",
                    "ansible_host": "{{ full_name }}",
                    "ports": HOSTS,
                    "ansible_port": "{{ ports[inventory_hostname] }}",  # localhost has no entry
                    "ansible_become_password": "secret-{{ ports[inventory_hostname] }}",
                }
            },
            "ndb_mgmd": {"hosts": {host: {"home": str(directory / host)} for host in HOSTS}},
            "web": {"hosts": {"web": {"ansible_user": "{{ inventory_hostname }}-admin"}}},
        },
        "group_vars/ndb_mgmd.yml": {
            "ansible_ssh_executable": f"{directory}/{{{{ inventory_hostname }}}}/ssh",
            "ansible_user": "user-{{ lookup('ansible.builtin.vars', 'inventory_hostname') }}",
            "ansible_private_key_file": f"/{{{{ lookup('file', '{directory}/' ~ inventory_hostname ~ '/key_name') }}}}",
            "ansible_ssh_common_args": "-o HostKeyAlias={{ hostvars[inventory_hostname].full_name }}",
            "ansible_ssh_extra_args": "{{ '-4' if inventory_hostname == 'b' else omit }}",
            "ansible_become_exe": f"{directory}/{{{{ inventory_hostname }}}}/sudo",
            "ansible_python_interpreter": "{{ home }}/python",
        },
        "host_vars/a.two.yml": {"ansible_ssh_host": "{{ inventory_hostname }}.{{ domain }}"},
    }
    for name, content in files.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(yaml.safe_dump(content), encoding="utf-8")
    return directory / "hosts.yml"


def set_host_variables(directory: Path, host: str, **variables: str) -> None:
    (directory / "host_vars").mkdir(exist_ok=True)
    (directory / "host_vars" / f"{host}.yml").write_text(yaml.safe_dump(variables), encoding="utf-8")


def run(directory: Path, plays: list[dict[str, Any]], *arguments: str, **environment: str) -> tuple[int, str]:
    playbook = directory / "play.yml"
    playbook.write_text(yaml.safe_dump(plays), encoding="utf-8")
    return play(playbook, write_hosts(directory), "-e", json.dumps(SCOPE), *arguments, **environment)


def delegating_play(directory: Path, host: str, **variables: str) -> dict[str, Any]:
    record = {
        "ansible.builtin.shell": f'echo "$LOGIN $SUDO $PYTHON" > {directory}/{{{{ item }}}}/from-{host}',
        "loop": [*HOSTS],
        "delegate_to": "{{ item }}",
        "become": True,
        "become_user": "nobody",  # sudo is skipped for the login itself
    }
    return {"hosts": host, "gather_facts": False, "vars": variables, "tasks": [record]}


@pytest.mark.parametrize("caller", CALLERS)
def test_a_delegated_task_uses_the_variables_of_its_delegate(tmp_path: Path, caller: str) -> None:
    domains = {"localhost": "example.org", "b": "example.net"}
    plays = [
        *CALLERS[caller],
        delegating_play(tmp_path, "localhost"),
        delegating_play(tmp_path, "b", domain="example.net"),
    ]
    code, output = run(
        tmp_path,
        plays,
        "--limit=localhost,b",
        "--skip-tags=always" if caller == "role" else "--tags=all",
        "-vvv",
        ANSIBLE_STDOUT_CALLBACK="default",
        ANSIBLE_CACHE_PLUGIN="jsonfile",
        ANSIBLE_CACHE_PLUGIN_CONNECTION=str(tmp_path / "cache"),
    )
    assert code == 0, output
    for host, port in HOSTS.items():
        for origin, domain in domains.items():
            expected = {
                f"{host}.{domain}",
                f"Port={port}",
                f'User="user-{host}"',
                f'IdentityFile="/key-{host}"',
                f"HostKeyAlias={host}.example.org",
                f"{tmp_path}/{host}/sudo",
                f"SECRET-{port}",
                f"{tmp_path}/{host}/python",
            }
            found = {*(tmp_path / host / f"from-{origin}").read_text("utf-8").split()}
            assert expected - found == set(), origin
            assert ("-4" in found) == (host == "b"), origin
    cached = [path.read_text("utf-8") for path in tmp_path.glob("cache/*")]
    assert [text for text in (output, *cached) if "secret-" in text] == []


@pytest.mark.parametrize(("name", "place"), [("ansible_user", "extra"), ("ansible_host", "play")])
def test_a_template_that_cannot_be_bound_stops_every_host(tmp_path: Path, name: str, place: str) -> None:
    given = {name: "{{ inventory_hostname }}"}
    caller = CALLERS["role"][0] | {"hosts": "ndb_mgmd", "vars": given if place == "play" else {}}
    arguments = ["-e", json.dumps(given)] if place == "extra" else []
    code, output = run(tmp_path, [caller, delegating_play(tmp_path, "b")], *arguments)
    assert code == 2, output
    assert f"{name} of " in output, output
    assert list(tmp_path.glob("*/from-*")) == []


def test_an_undefined_value_of_a_delegate_is_not_replaced_with_a_default(tmp_path: Path) -> None:
    plays = [*CALLERS["playbook"], delegating_play(tmp_path, "localhost")]
    code, output = run(tmp_path, plays, "--limit=localhost,b", "-e", json.dumps({"ports": {"b": 2203}}))
    assert code == 2, output
    assert "'a.one'" in output, output
    assert [path.parent.name for path in tmp_path.glob("*/from-*")] == ["b"]


@pytest.mark.parametrize("caller", CALLERS)
def test_a_loop_does_not_carry_a_local_connection_to_the_next_hosts(tmp_path: Path, caller: str) -> None:
    set_host_variables(tmp_path, "a.one", ansible_connection="local")
    on_the_control_node = delegating_play(tmp_path, "localhost") | {"connection": "local"}
    on_the_control_node["tasks"][0]["connection"] = "ssh"
    code, output = run(tmp_path, [*CALLERS[caller], on_the_control_node, delegating_play(tmp_path, "b")])
    assert code == 0, output
    for origin in ("localhost", "b"):
        ports = {
            host: re.findall(r"Port=(\d+)", (tmp_path / host / f"from-{origin}").read_text("utf-8")) for host in HOSTS
        }
        assert ports == {"a.one": [], "a.two": ["2202"], "b": ["2203"]}, origin


@pytest.mark.parametrize("caller", CALLERS)
def test_a_later_play_keeps_its_login_for_an_unrelated_host(tmp_path: Path, caller: str) -> None:
    set_host_variables(tmp_path, "web", ansible_ssh_executable=f"{tmp_path}/b/ssh", ansible_port="22")
    later = {
        "hosts": "web",
        "gather_facts": False,
        "vars": {"ansible_user": "deploy", "ansible_become_password": ""},
        "tasks": [{"ansible.builtin.raw": f'echo "$LOGIN" > {tmp_path}/login'}],
    }
    code, output = run(tmp_path, [*CALLERS[caller], later], "--limit=localhost,b,web")
    assert code == 0, output
    assert 'User="deploy"' in (tmp_path / "login").read_text("utf-8").split()


@pytest.mark.parametrize("caller", CALLERS)
def test_an_unrelated_host_is_not_rejected(tmp_path: Path, caller: str) -> None:
    """The extra variable cannot be bound, and depends on the host's name only for that host."""
    set_host_variables(tmp_path, "web", timeout="{{ inventory_hostname | length }}")
    given = {"ansible_timeout": "{{ timeout | default(10) }}"}
    code, output = run(tmp_path, CALLERS[caller], "--limit=localhost,b", "-e", json.dumps(given))
    assert code == 0, output
