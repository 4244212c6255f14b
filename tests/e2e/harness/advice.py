"""Parses the commands that error messages suggest, as a user would read them."""

from __future__ import annotations

import re

from tests.e2e.harness.result import Result

_ARGUMENT = r"""(?:--tags|--skip-tags|-e) (?:'[^']*'|[\w@=/:,.+-]*[\w/])"""
_COMPLETE = re.compile(r"^ +((?:[A-Z_]+=(?:'[^'\n]*'|\S+) )*ansible-playbook .*)", re.MULTILINE)
_NAMED = re.compile(rf"\b(?:[Rr]un|with|ansible-playbook) (?:playbooks/)?(\w+\.yml)((?: (?:with )?{_ARGUMENT})*)")
_AGAIN = re.compile(r"\b[Rr]un (?:\w+ ){0,2}again\b")


def printed_commands(output: str) -> list[str]:
    """The complete commands in a run's output. Each is on an indented line of its own."""
    return _COMPLETE.findall(output)


def advice(result: Result, command: str) -> str:
    """The first command that the errors of this command advise; a complete one wins over the name of a playbook."""
    before_costs = result.output.partition("PLAY RECAP")[0]
    if complete := printed_commands(before_costs.partition("\nfatal: ")[2]):
        return complete[0]
    if named := _NAMED.search(result.errors):
        directory = "" if named[1] == "site.yml" else "playbooks/"
        return f"ansible-playbook {directory}{named[1]}{named[2].replace(' with ', ' ')}"
    assert _AGAIN.search(result.errors), f"{command} failed without advice:\n{result.output[-6000:]}"
    return command
