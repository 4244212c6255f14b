# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the connection variables that Ansible takes from the wrong host in a delegated task.

The README of the role delegation describes the causes.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from ansible import constants, context
from ansible.template import is_trusted_as_template

from ..module_utils.common.secret_parts import leaves
from .template_references import used_variables

Variables = Mapping[str, Any]

_CONNECTION = "ansible_connection"
_BECOME_USER = "ansible_become_user"
# Tasks set ansible_ssh_retries themselves, and a fact would override them
_IGNORED = {"ansible_managed", "ansible_ssh_retries"}
# Also `vars` and the lookups vars and template, which can read it without naming it
_READS_HOST_NAME = re.compile(r"""\binventory_hostname\b|\bvars\s*[.\[]|[."'](vars|template)["']""")
_ALWAYS_OF_THE_CALLER = re.compile(r"ansible_(\w+_interpreter|shell_executable)")
_OF_THE_CALLER_WITHOUT_SSH = re.compile(r"ansible_(ssh_)?(host|port|user)")


@dataclass(frozen=True)
class Unbound:
    """A connection variable of a host. `can_bind` is false if a fact must not replace it."""

    host: str
    name: str
    can_bind: bool

    @property
    def problem(self) -> str:
        """The message for a variable that stays unbound."""
        found = f"{self.name} of {self.host} is a template that a delegated task would evaluate for another host"
        if self.name == _BECOME_USER:
            return f"{found}, expected root: set it to root, or remove it"
        return f"{found}, expected it in the inventory: move it there from the extra variables or the play"


def default_connection() -> str:
    """The connection plugin of a host that names none."""
    return str(context.CLIARGS.get("connection", constants.DEFAULT_TRANSPORT))


def unbound_connections(delegates: Mapping[str, Variables], of_play: Variables, connection: str) -> list[Unbound]:
    """The delegates that name no connection plugin, if a loop could give them another one than `connection`."""
    plugins = {host: of_play.get(_CONNECTION, own.get(_CONNECTION)) for host, own in delegates.items()}
    if all(_short_name(plugin) == _short_name(connection) for plugin in plugins.values() if plugin):
        return []
    # Tasks for the control node select their plugin with a keyword, which a fact would override
    return [Unbound(host, _CONNECTION, can_bind=True) for host in plugins if not plugins[host] and host != "localhost"]


def unbound_variables(
    hosts: Mapping[str, Variables], delegates: Collection[str], of_play: Variables, connection: str
) -> Iterator[Unbound]:
    """The connection variables whose value for a host depends on which host delegates to it.

    Args:
        hosts: the unevaluated variables of each host, outside any play.
        delegates: the hosts to check.
        of_play: the unevaluated variables that the play and its roles add or override.
        connection: the connection plugin of a host that names none.
    """

    @cache
    def differs(name: str) -> bool:
        first, *others = (variables.get(name) for variables in hosts.values())
        return others.count(first) < len(others)

    for host, own in hosts.items():
        if host not in delegates:
            continue
        variables = {**own, **of_play}
        is_ssh = _short_name(variables.get(_CONNECTION, connection)) == "ssh"
        for name, value in variables.items():
            if not (name.startswith("ansible_") and _is_template(value)) or name in _IGNORED:
                continue
            if name == _BECOME_USER and host == "localhost":
                continue
            # A role's default is in `of_play` too, but the host's own value overrides it
            used = used_variables(value, own) | used_variables(value, variables)
            templates = filter(_is_template, leaves([value, *map(own.get, used), *map(of_play.get, used)]))
            is_of_the_caller = _ALWAYS_OF_THE_CALLER.fullmatch(name) or (
                not is_ssh and _OF_THE_CALLER_WITHOUT_SSH.fullmatch(name)
            )
            if any(map(_READS_HOST_NAME.search, templates)) or (is_of_the_caller and any(map(differs, used))):
                yield Unbound(host, name, can_bind=name != _BECOME_USER and name not in of_play)


def _short_name(plugin: object) -> str:
    return str(plugin).rpartition(".")[2]


def _is_template(value: object) -> bool:
    return isinstance(value, str) and "{" in value and is_trusted_as_template(value)
