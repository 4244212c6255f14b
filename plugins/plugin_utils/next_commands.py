# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The shell commands that continue, stop or tear down the deployment of a run, without its secrets."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from shlex import quote
from typing import Any

import yaml
from ansible.errors import AnsibleError
from ansible.parsing.splitter import parse_kv

from ..module_utils.settings.upstream import NAMES
from .awx_job import AwxJob, awx_job
from .own_inventories import own_inventories
from .role_options import ROLES, read_role_options

Options = Mapping[str, Any]

# These select the deployment, and may have been set for the one command only
_ENVIRONMENT = (
    "ANSIBLE_CONFIG",
    "ANSIBLE_INVENTORY",
    "AWS_DEFAULT_REGION",
    "AWS_PROFILE",
    "AWS_REGION",
    "LAMBDAFS_CLUSTER_NAME",
    "LAMBDAFS_STATE_DIR",
)
ACCESS_OPTIONS = {
    "vault_ids": "--vault-id",
    "vault_password_files": "--vault-password-file",
    "ask_vault_pass": "--ask-vault-pass",
    "private_key_file": "--private-key",
    "remote_user": "--user",
    "become_ask_pass": "--ask-become-pass",
}
_SCOPE_OPTIONS = {"tags": "--tags", "skip_tags": "--skip-tags", "subset": "--limit"}
_CONTINUE = "To continue after fixing the cause:"
_STOP = "To stop the instances and keep the data (volumes, NAT gateway and EKS control plane are still billed):"
_DELETE = "To delete the deployment and all its data:"
_SECRET_NAME = re.compile(r"pass(?:word|phrase)|secret|token")
_URL_WITH_CREDENTIALS = re.compile(r"://\S*[@?]")
_PLAIN_VALUE = re.compile(r"[\w@%+:,./~-]*")
_NAME = re.compile(r"[A-Za-z_]\w*", re.ASCII)


@cache
def _public_names() -> frozenset[str]:
    """Settings known to hold no secret. Those that are passed through to other software can hold anything."""
    specs = {name: spec for options in read_role_options(ROLES).values() for name, spec in options.items()}
    passed_through = {
        name
        for name, spec in specs.items()
        if name.endswith("_options") or (spec.get("type") == "dict" and not name.startswith("lambdafs_"))
    }
    return frozenset({name for name, spec in specs.items() if not spec.get("no_log")} - passed_through | NAMES)


def _is_public(name: str, value: Any) -> bool:
    return name in _public_names() and not _SECRET_NAME.search(name) and not _URL_WITH_CREDENTIALS.search(str(value))


def public_settings(settings: Options, placeholder: str) -> dict[str, Any]:
    """The settings, with the placeholder for each value that may be secret."""
    return {name: value if _is_public(name, value) else placeholder for name, value in settings.items()}


def _is_confirmation(name: str) -> bool:
    """Repeating one could format a file system, or lose data, a second time."""
    return "confirm" in name.split("_")


def _parse(argument: str) -> dict[str, Any] | None:
    """The variables of one -e argument; None if they cannot be separated."""
    try:
        found = yaml.safe_load(argument) if argument.startswith(("{", "[")) else parse_kv(argument)
    except AnsibleError, yaml.YAMLError:
        return None
    return found if isinstance(found, dict) and all(_NAME.fullmatch(str(name)) for name in found) else None


def _variable(name: str, value: Any) -> str:
    """One variable as a shell word. The shell refuses to run a command until a hidden value is set."""
    if not _is_public(name, value):
        return f'"{name}=${{{name}:?}}"' if isinstance(value, str) else f'"{{{name}: ${{{name}:?}}}}"'
    return _assignment(name, value)


def _assignment(name: str, value: Any) -> str:
    if isinstance(value, str) and _PLAIN_VALUE.fullmatch(value):
        return quote(f"{name}={value}")
    return quote(json.dumps({name: value}, default=str))


def _extra_vars(arguments: Sequence[str], omitted: Collection[str]) -> Iterator[str]:
    """The -e options, without confirmations and the variables that match a pattern in `omitted`."""
    for number, argument in enumerate(arguments, start=1):
        if argument.startswith("@"):
            yield f"-e {quote(argument)}"
        elif (variables := _parse(argument)) is None:
            yield f'-e "${{extra_vars_{number}:?}}"'
        else:
            for name, value in variables.items():
                if not _is_confirmation(name) and not any(fnmatchcase(name, pattern) for pattern in omitted):
                    yield f"-e {_variable(name, value)}"


def _flags(options: Options, flags: Mapping[str, str]) -> Iterator[str]:
    for name, flag in flags.items():
        value = options.get(name)
        if value is True:
            yield flag
        elif value and (name, list(value)) != ("tags", ["all"]):
            yield from (f"{flag} {quote(one)}" for one in ([value] if isinstance(value, str) else sorted(value)))


def _playbook(started: Sequence[str], name: str) -> str:
    """A playbook of the collection, as a path if the run was started from a file of the collection."""
    root = ROLES.parent
    if not any(Path(one).resolve().is_relative_to(root) and Path(one).is_file() for one in started):
        return f"lambdafs.cluster.{name}"
    path = root / "playbooks" / f"{name}.yml"
    return quote(os.path.relpath(path) if path.is_relative_to(Path.cwd()) else str(path))


def _common(
    options: Options, environment: Mapping[str, str], default_inventory: Sequence[str], omitted: Collection[str] = ()
) -> tuple[list[str], list[str]]:
    """The words before the playbook, and those after it, that select the same deployment as this run."""
    program = [f"{name}={quote(environment[name])}" for name in _ENVIRONMENT if name in environment]
    inventory = list(options.get("inventory") or [])
    is_implied = inventory == list(default_inventory) and not own_inventories(ROLES.parent)
    return [*program, "ansible-playbook"], [
        *(f"-i {quote(source)}" for source in inventory if not is_implied),
        *_flags(options, ACCESS_OPTIONS),
        *_extra_vars(options.get("extra_vars") or [], omitted),
    ]


def playbook_command(
    options: Options, environment: Mapping[str, str], default_inventory: Sequence[str], name: str, given: Options
) -> str:
    """The command that runs a playbook of the collection on this run's deployment, with further variables.

    A variable with the value None is removed from those of this run. Its name may have wildcards.
    """
    variables = {key: value for key, value in given.items() if value is not None}
    added = [f"-e {_assignment(key, value)}" for key, value in variables.items()]
    if job := awx_job(options.get("extra_vars") or []):
        by_hand = f"ansible-playbook playbooks/{name}.yml -e lambdafs_state_store=parameter_store"
        return job.launcher(name, variables) or " ".join(
            ["with the checkout and settings of awx.yml:", by_hand, *added]
        )
    program, kept = _common(options, environment, default_inventory, given)
    return " ".join([*program, _playbook(options["args"], name), *kept, *added])


def _next_jobs(job: AwxJob, cluster_name: str) -> list[str]:
    confirmations = ", ".join(filter(_is_confirmation, job.variables))
    return [
        _CONTINUE,
        f"  launch {job.origin} with the same input" + (f", but without {confirmations}" if confirmations else ""),
        _STOP,
        f"  launch {job.launcher('stop', {})}",
        _DELETE,
        f"  launch {job.launcher('teardown', {})}, and confirm with {cluster_name}",
    ]


def next_commands(
    options: Options, environment: Mapping[str, str], default_inventory: Sequence[str], cluster_name: str
) -> list[str]:
    """The three commands, each below a line that says what it does. In a job of AWX, what to launch.

    Args:
        options: the parsed command line of ansible-playbook.
        environment: its environment variables.
        default_inventory: the inventory sources that apply without -i.
        cluster_name: name of the deployment.
    """
    if job := awx_job(options.get("extra_vars") or []):
        return _next_jobs(job, cluster_name)
    program, shared = _common(options, environment, default_inventory)
    started = options["args"]
    confirmation = f"-e {quote(f'confirm_teardown={cluster_name}')}"
    commands = {
        _CONTINUE: [*map(quote, started), *shared, *_flags(options, _SCOPE_OPTIONS)],
        _STOP: [_playbook(started, "stop"), *shared],
        _DELETE: [_playbook(started, "teardown"), *shared, confirmation],
    }
    lines = [line for title, words in commands.items() for line in (title, f"  {' '.join([*program, *words])}")]
    if any(word.startswith('-e "') for word in shared):
        lines.append("Values that may be secret are not shown: set the shell variables ${...:?} to them first.")
    return lines
