"""Tasks give a secret only to modules that hide it, and nothing that hides one depends on the verbosity."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.redacting_action import (
    RedactingAction,
    RedactingWaitAction,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import ROLES, read_role_options
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.secret_values import MIXED

from tests.e2e.harness import planted_secrets
from tests.repository import ROOT
from tests.unit.actions import has_action
from tests.unit.playbook_tasks import short_name

OPTIONS = {name: spec for options in read_role_options(ROLES).values() for name, spec in options.items()}
PASSWORDS = {name for name, spec in OPTIONS.items() if spec.get("no_log")}
# Generated secrets, and the parts of facts and plans that have settings
OTHERS = (
    r"__lambdafs_new_password|__eks_openwhisk_keys|__eks_openwhisk_jar\.(?:url|source)(?! \| length)"
    r"|_eks_openwhisk_namenode_key"
    r"|_(?:driver_vm|zookeeper|ndb_sql|ndb_common)_plan\.(?:environment|profile|settings|files|archive\.source"
    r"|missing_(?:archives|files)(?! \| map\(attribute))"
)
# The module returns a unit's command and environment
UNITS = r"(?:zookeeper|hopsfs-namenode)\b(?![_-])"
NO_LOG_OPTIONS = {"address_url", "auth", "key", "login_password", "password"}
# Tasks that use a variable with a secret, but do not get or show the secret
HARMLESS = {
    "only a path, a name, a number or a flag": {
        "driver_vm/check_installation: loop_control",
        "software_archive/transfer: _record_paths",
        *(f"software_archive/unpack: {key}" for key in ("_install_tree", "file", "loop", "unarchive")),
        "backup/main: debug",
        "benchmark/set_up: _record_paths",
        "benchmark/set_up: command",
        "benchmark/set_up: file",
        "eks_openwhisk/capacity: _openwhisk_capacity_info",
        "eks_openwhisk/chart: debug",
        "eks_openwhisk/prepare: k8s",
        "eks_openwhisk/roll_back_jar: fail",
        "eks_openwhisk/uninstall: _openwhisk_uninstall",
        "eks_openwhisk/update_actions: whisk_deployments",
        "file_system/basic_test: _hopsfs_namespace_info",
        "ndb_common/check_key: loop",
    },
    "only if the source is no URL with a login": {
        "driver_vm/check_installation: loop",
        "eks_openwhisk/transfer_jar: assert",
        "eks_openwhisk/transfer_jar: debug",
        "eks_openwhisk/transfer_jar: _namenode_jar_info",
        "software_archive/transfer: copy",
        "software_archive/verify: assert",
        "software_archive/verify: stat",
    },
    "a filter writes the message, and quotes no secret": {
        "eks_openwhisk/check_cluster: assert",
        "eks_openwhisk/check_settings: assert",
        "eks_openwhisk/check_storage: assert",
        "eks_openwhisk/jar: assert",
        "eks_openwhisk/verify: assert",
        "experiment/main: assert",
        "ndb_common/apt_key: assert",
        "ndb_common/check_key: assert",
        "ndb_common/repository: assert",
        "preflight/main: assert",
    },
    "the command in the plan is redacted": {"benchmark/store: _benchmark_record"},
}
OURS = "lambdafs.cluster."
FILES = sorted([*ROLES.glob("*/tasks/*.yml"), *(ROOT / "playbooks").rglob("*.yml")])
KEYWORDS = {
    "name",
    "when",
    "vars",
    "until",
    "failed_when",
    "changed_when",
    "block",
    "rescue",
    "always",
    "pre_tasks",
    "tasks",
    "post_tasks",
}


@cache
def load(path) -> Any:
    return yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.CBaseLoader) or {}  # noqa: S506 - strings only


def tasks_in(entries) -> Iterator[dict[str, Any]]:
    """With the plays and blocks around them."""
    for entry in entries:
        yield entry
        for section in ("pre_tasks", "tasks", "post_tasks", "block", "rescue", "always"):
            yield from tasks_in(entry.get(section, ()))


def names_in(value: Any) -> set[str]:
    text = " ".join(re.findall(r"\{[{%].*?[%}]\}", str(value), re.DOTALL))
    text = re.sub(r"lookup\(\\?'lambdafs.cluster._redacted\\?', value=\w+\)|\w+(\.\w+)* is (truthy|falsy)", "", text)
    return {*re.findall(r"[\w-]+\.j2|(?<![\w.'])\w+", text), *(["OTHERS"] if re.search(OTHERS, text) else [])}


@cache
def tainted() -> set[str]:
    """The settings with secrets, and the variables and templates that use them."""
    uses = defaultdict(set)
    definitions = [load(path) for kind in ("vars", "defaults") for path in ROLES.glob(f"*/{kind}/main.yml")]
    definitions += [task.get("vars", {}) for file in FILES for task in tasks_in(load(file))]
    definitions += [{path.name: path.read_text(encoding="utf-8")} for path in ROLES.glob("*/templates/*")]
    for name, value in (item for variables in definitions for item in variables.items()):
        uses[name] |= names_in(value)
    found = {*MIXED, *PASSWORDS, "OTHERS"}
    while more := {name for name, used in uses.items() if used & found} - found:
        found |= more
    return found


def redacts(module: str) -> bool:
    own_redaction = {f"{OURS}_host_plan", f"{OURS}_isolated"}
    return module in own_redaction or has_action(module, RedactingAction, RedactingWaitAction)


def exposures(task: dict[str, Any]) -> Iterator[str]:
    """The task's module and keywords, if they use a secret that nothing hides."""
    for key, value in task.items():
        # Despite no_log, the environment is on a command line
        is_hidden = redacts(key) or (task.get("no_log") == "true" and key != "environment")
        if key.endswith("systemd_service") and not is_hidden and re.search(UNITS, f"{value} {task.get('loop')}"):
            yield "systemd_service"
        elif key not in KEYWORDS and not is_hidden:
            skipped = {"that", *(NO_LOG_OPTIONS if key.startswith(OURS) else ())}
            used = [one for name, one in value.items() if name not in skipped] if isinstance(value, dict) else value
            if names_in(used) & tainted():
                yield key.rpartition(".")[2]


def test_a_secret_goes_only_to_tasks_that_hide_it():
    found = {f"{short_name(file)}: {key}" for file in FILES for task in tasks_in(load(file)) for key in exposures(task)}
    assert found == set().union(*HARMLESS.values()), "see Secrets in docs/development.md"


@pytest.mark.parametrize(
    ("task", "found"),
    [
        ({"ansible.builtin.set_fact": {"a": "{{ __benchmark_program }}"}}, ["set_fact"]),
        ({"ansible.builtin.set_fact": {"a": "{{ __benchmark_program }}"}, "no_log": "true"}, []),
        ({"ansible.builtin.systemd_service": {"name": "zookeeper.service"}}, ["systemd_service"]),
        ({"environment": "{{ _driver_vm_plan.environment }}", "no_log": "true"}, ["environment"]),
        ({f"{OURS}vm_files": {"files": "{{ item }}"}, "loop": "{{ _zookeeper_plan.files }}"}, ["loop"]),
    ],
)
def test_an_exposure_is_found(task, found):
    assert list(exposures(task)) == found


def test_a_task_that_returns_a_workload_or_a_secret_of_kubernetes_is_hidden():
    """The module returns the whole object, whose environment has the settings. aws_eks has only its own test pod."""
    kinds = {"DaemonSet", "Deployment", "Job", "Pod", "Secret", "StatefulSet"}
    shown = [
        task["name"]
        for file in FILES
        for task in tasks_in(load(file))
        for key, value in task.items()
        if key.startswith("kubernetes.core.") and "aws_eks" not in file.parts and "no_log" not in task
        if kinds.intersection(re.findall(r"'kind': '(\w+)'", str(value)))
    ]
    assert shown == []


def test_no_hiding_depends_on_how_a_run_is_displayed():
    assert [file for file in FILES for task in tasks_in(load(file)) if task.get("no_log", "true") != "true"] == []
    files = [*FILES, *ROLES.glob("*/vars/*"), *(ROOT / "plugins").rglob("*.py")]
    users = {file for file in files if re.search(r"(?:ansible_|\.)verbosity", file.read_text(encoding="utf-8"))}
    assert {file.parent.name for file in users} == {"callback"}


def test_a_module_that_can_hide_secrets_is_told_which():
    modules = (ROOT / "plugins/modules").glob("*.py")
    mixed = {path.stem for path in modules if "MixedSecretsModule(" in path.read_text(encoding="utf-8")}
    # The first returns no setting to its plan, and the second extends another action
    assert {name for name in mixed if not redacts(name)} == {"_zookeeper_server_info", "_failed_wait"}


def test_every_setting_that_may_hold_a_secret_is_listed_and_planted():
    free_form = r"_(?:archive|environment|extra_settings|options|properties|repository|url|values)$"
    # awx.yml rejects a login in the one, and the other is a name
    assert {name for name in OPTIONS if re.search(free_form, name)} - {*MIXED} == {
        "awx_execution_environment",
        "awx_project_url",
    }
    planted = {
        *planted_secrets.passed_through(),
        *planted_secrets.openwhisk_keys(),
        *planted_secrets.lab_urls(defaultdict(str)),
        *planted_secrets.replacements(),
        *planted_secrets.charts(),
        *("driver_vm_helm", "driver_vm_kubectl"),
    }
    assert {*MIXED, *PASSWORDS} - planted == {"awx_aws_secret_key"}, "test_awx.py searches for that"
