"""Neither the most verbose output nor a callback gets a secret from a plan, or from the tasks that use one."""

from __future__ import annotations

import json
import re
import sys
from itertools import product
from pathlib import Path
from textwrap import indent
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.lambdafs.cluster.plugins.action._host_plan import PLANS
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import ROLES, options_of
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.secret_values import MIXED, URLS

from tests.e2e.harness.leaks import Recording
from tests.unit.roles.role_templates import PLAN_ACTION, task_of_plan
from tests.unit.static_hosts import play
from tests.unit.test_guards import no_units

MARK = "hush"
ROLE_NAMES = sorted({role for _plan, roles in PLANS.values() for role in roles})
TEXTS = {
    name: spec
    for role in ROLE_NAMES
    for name, spec in options_of(ROLES / role / "meta/argument_specs.yml").items()
    if spec["type"] in ("str", "path", "list", "dict") and spec.get("elements") != "int"
}
# Any other text in one of these ends the plan with an error
NAMING = re.compile("_(hosts|drivers|clients|programs|device)$")
STRICT = [name for name, spec in TEXTS.items() if "choices" in spec or NAMING.search(name)]
SOURCES = [name for name in URLS if name in TEXTS]
VAULT = VaultLib([("default", VaultSecret(b"password"))])
FAILING = {
    "argv": ["sh", "-c", 'echo "cannot use $lambdafs here" >&2; exit 1'],
    "environment": "{{ _driver_vm_plan.environment }}",
}
NO_NETWORK = """
import socket
socket.socket.connect_ex = lambda self, address: 101  # the lookup of the default route finds none
"""


def planted(name: str, text: str) -> Any:
    return {"list": [text], "dict": {"lambdafs": text}}.get(TEXTS[name]["type"], text)


def write_vault(directory: Path, values: dict[str, str]) -> None:
    """Most settings are in an encrypted file, since each encrypted string takes time to decrypt."""
    directory.mkdir(parents=True)
    inline = list(values)[1::8]
    in_file = json.dumps({name: planted(name, text) for name, text in values.items() if name not in inline})
    (directory / "vault.yml").write_bytes(VAULT.encrypt(in_file))
    starts = {"list": "\n  - ", "dict": "\n  lambdafs: "}
    strings = (
        f"{name}:{starts.get(TEXTS[name]['type'], ' ')}!vault |\n{indent(VAULT.encrypt(text).decode(), ' ' * 6)}"
        for name, text in values.items()
        if name in inline
    )
    (directory / "strings.yml").write_text("".join(strings), encoding="utf-8")


def plan_task(name: str, check: bool = False, **keywords: Any) -> dict[str, Any]:
    variables = {"role_path": str(ROLES / PLANS[name][1][-1])} | keywords.pop("vars", {})
    return {
        PLAN_ACTION: task_of_plan(name)[PLAN_ACTION] | {"check": check},
        "vars": variables,
    } | keywords


def run(directory: Path, tasks: list[dict[str, Any]], **variables: Any) -> str:
    """The output and the events of a dry run on one host of every tier. Its `ssh` runs commands on this machine."""
    ssh = directory / "fake-ssh"
    ssh.write_text(f'#!/bin/sh\nfor last; do :; done\nPYTHONPATH={directory} exec sh -c "$last"\n', encoding="utf-8")
    (directory / "sitecustomize.py").write_text(NO_NETWORK, encoding="utf-8")
    ssh.chmod(0o755)
    (directory / "systemd-detect-virt").symlink_to("/bin/false")
    for role, kind in product(ROLE_NAMES, ("files", "templates")):  # lookups search next to the playbook
        for file in filter(Path.is_file, (ROLES / role / kind).glob("*")):
            (directory / file.name).symlink_to(file)
    (directory / "password").write_text("password", encoding="utf-8")
    host = {"ansible_host": "127.0.0.1", "ansible_ssh_executable": str(ssh), "private_ip_address": "127.0.0.1"}
    host |= {"ansible_python_interpreter": sys.executable, "lambdafs_index": "0", "driver_vm_system": "lambdafs"}
    groups = ("zookeeper", "ndb_mgmd", "ndb_datanode", "driver_lambdafs")
    inventory = directory / "hosts.json"
    inventory.write_text(json.dumps({group: {"hosts": {"vm": host | variables}} for group in groups}), encoding="utf-8")
    loaded = [
        {"import_role": {"name": f"lambdafs.cluster.{role}", "rolespec_validate": False}, "tags": "never"}
        for role in ROLE_NAMES
    ]
    one = {"hosts": "vm", "gather_facts": False, "tasks": [*loaded, {"block": tasks, "tags": "planned"}]}
    playbook = directory / "play.json"
    playbook.write_text(json.dumps([one]), encoding="utf-8")
    options = ("-vvvvvv", "--check", "--diff", "--tags=planned", f"--vault-password-file={directory}/password")
    environment = {"PATH": no_units(directory)}
    recording = Recording.start(directory / "recording", environment)
    del environment["ANSIBLE_VAULT_PASSWORD_FILE"]
    code, output = play(playbook, inventory, *options, **environment)
    assert code == 0, output[-3000:]
    return output + (recording.directory / "events").read_text(encoding="utf-8")


def leaks(output: str) -> set[str]:
    return set(re.findall(rf".{{0,40}}{MARK}[\w-]*", output))


@pytest.mark.slow
def test_plans_and_their_errors_show_no_setting_from_vault(tmp_path):
    write_vault(
        tmp_path / "host_vars/vm",
        {name: f"/{MARK}-{name}" for name in TEXTS if name in MIXED and name not in SOURCES}
        | dict.fromkeys(SOURCES, f"http://a:{MARK}-login@127.0.0.1:9/a.tar"),
    )
    (tmp_path / "host_vars/vm/other.yml").write_bytes(VAULT.encrypt(f"other: {MARK}-other"))
    tasks = [plan_task(name, register="plan") for name in PLANS]
    tasks += [{"assert": {"that": "plan.settings.lambdafs == zookeeper_extra_settings.lambdafs"}}]
    tasks += [plan_task(name, check=True, ignore_errors=True) for name in ROLE_NAMES]
    # Wrong choices end a plan before it reads the others
    for role, has_choices in product(ROLE_NAMES, (True, False)):
        names = [name for name in STRICT if name.startswith(role) and ("choices" in TEXTS[name]) == has_choices]
        wrong = {name: planted(name, "{{ other }}") for name in names if not name.endswith("_device")}
        tasks += [plan_task(role, has_choices, ignore_errors=True, vars=wrong)] if wrong else []
    output = run(tmp_path, tasks, ndb_datanode_data_device="")
    assert leaks(output) == set()
    assert "zookeeper_install_method" in output, "an error still names its setting"


@pytest.mark.slow
def test_the_tasks_behind_a_plan_show_no_secret_part(tmp_path):
    names = ("zookeeper_extra_settings", "driver_vm_environment")
    write_vault(tmp_path / "host_vars/vm", {name: f"{MARK}'{name}" for name in names})
    collection = {"unit": "leader", "files": {"leader.log": "leader.log"}, "dest": str(tmp_path / "results")}
    collection |= dict.fromkeys(("path", "utility", "state_dir"), str(tmp_path / "run"))
    tasks = [
        plan_task("zookeeper", register="_zookeeper_plan"),
        {"include_role": {"name": "lambdafs.cluster.zookeeper", "tasks_from": "configure"}},
        plan_task("driver_vm", register="_driver_vm_plan"),
        {"lambdafs.cluster._vm_files": {"files": ["{{ _driver_vm_plan.profile }}"]}},
        {"lambdafs.cluster._program_output": FAILING, "ignore_errors": True},
        {"debug": {"msg": "{{ lookup('lambdafs.cluster._redacted', value=driver_vm_environment) }}"}},
        {"lambdafs.cluster._benchmark_collect": collection, "check_mode": False, "connection": "local"},
    ]
    log = tmp_path / "results/leader.log"
    (tmp_path / "run").mkdir()
    (tmp_path / "run/leader.log").write_bytes(f"Picked up {MARK}'driver_vm_environment\r\n".encode() + b"\xff 1234 ops")
    output = run(tmp_path, tasks, zookeeper_jvm_options=[f"-Dssl.keyStore.password={MARK}"])
    assert leaks(output) == set()
    assert [
        text for text in ("+tickTime=", "+export lambdafs=", "cannot use (hidden) here") if text not in output
    ] == []
    assert log.read_bytes() == b"Picked up (hidden)\r\n\xff 1234 ops"
