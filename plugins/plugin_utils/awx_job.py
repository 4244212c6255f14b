# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Advice in a job of AWX, whose command line names files that are deleted when it ends."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

# What the role awx creates for a playbook
_OBJECTS = {
    "site": ("workflow", "deploy"),
    "start": ("workflow", "start"),
    "stop": ("job template", "stop"),
    "teardown": ("job template", "teardown"),
}


@dataclass(frozen=True)
class AwxJob:
    """A job, by the extra variables that AWX gives it."""

    variables: Mapping[str, Any]

    @property
    def origin(self) -> str:
        """What has launched it."""
        if workflow := self.variables.get("awx_workflow_job_name"):
            return f'the AWX workflow "{workflow}"'
        return f'the AWX job template "{self.variables["awx_job_template_name"]}"'

    def launcher(self, playbook: str, given: Mapping[str, Any]) -> str:
        """What runs a playbook with these variables; empty if awx.yml creates nothing for it."""
        if playbook not in _OBJECTS:
            return ""
        kind, name = _OBJECTS[playbook]
        prefix = f"{self.variables.get('awx_inventory_name')} "
        if self.variables["awx_job_template_name"].startswith(prefix):
            text = f'the AWX {kind} "{prefix}{name}"'
        else:
            text = f"an AWX job template for playbooks/{playbook}.yml"
        return f"{text} with the variables {json.dumps(given, default=str)}" if given else text


def awx_job(extra_vars: Sequence[str]) -> AwxJob | None:
    """The job that has these -e arguments, if AWX has started the run."""
    for argument in extra_vars:
        if argument.startswith("@") and argument.endswith("/env/extravars"):
            with suppress(OSError, yaml.YAMLError):
                found = yaml.load(Path(argument[1:]).read_bytes(), Loader=yaml.BaseLoader)  # noqa: S506 - only strings
                if isinstance(found, dict) and "awx_job_template_name" in found:
                    return AwxJob(found)
    return None
