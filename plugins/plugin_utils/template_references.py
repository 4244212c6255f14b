# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the variables that the templates in a setting use, without evaluating them."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Any

from ansible.template import is_trusted_as_template
from jinja2 import Environment, TemplateSyntaxError, nodes

from ..module_utils.common.secret_parts import leaves

OF_THIS_MACHINE = {"lookup", "query", "q", "expanduser", "expandvars", "realpath"}
# These have the variables of all hosts
_NOT_FOLLOWED = {"hostvars", "vars"}


def references(value: object) -> set[str]:
    """The variables, functions and filters of a template."""
    if not is_trusted_as_template(value) or "{" not in str(value):
        return set()
    return set(_parsed_references(str(value)))


@cache
def _parsed_references(template: str) -> frozenset[str]:
    try:
        tree = Environment(autoescape=True).parse(template)
    except TemplateSyntaxError:
        return frozenset(OF_THIS_MACHINE)  # so that Ansible evaluates it, and reports the error
    filters = {node.name.removeprefix("ansible.builtin.") for node in tree.find_all(nodes.Filter)}
    return frozenset({node.name for node in tree.find_all(nodes.Name)} | (filters & OF_THIS_MACHINE))


def used_variables(value: Any, variables: Mapping[str, Any]) -> set[str]:
    """The references of all templates in a value, and of the variables that they use."""
    pending = [*leaves(value)]
    seen: set[str] = set()
    while pending:
        for used in references(pending.pop()) - seen - _NOT_FOLLOWED:
            seen.add(used)
            pending += leaves(variables.get(used))
    return seen
