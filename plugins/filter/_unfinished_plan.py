# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a run does about the unfinished operations of its deployment."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _unfinished_plan
version_added: 0.3.0
short_description: Decide what a run does about unfinished operations (internal)
description:
  - This filter is internal to the collection's roles and may change in any release.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  _input:
    description: The result of M(lambdafs.cluster.validate_scope) for the playbook.
    type: dict
    required: true
  deployment:
    description: C(cluster_name), C(tags), C(instances), C(tiers), C(answers), C(state_dir) and C(experiment_dir).
    type: dict
    required: true
  settings:
    description: The run's values of the sizing, and of the archives and C(confirm_resize) if they are set.
    type: dict
    required: true
  checkpoint:
    description: V(first) before a run starts VMs and prepares SSH, V(second) afterwards, and V(only) in other runs.
    type: str
    choices: [only, first, second]
    required: true
"""

EXAMPLES = r"""
- name: Print why this run must stop
  ansible.builtin.debug:
    msg: "{{ (scope | lambdafs.cluster._unfinished_plan(deployment, {}, 'only')).refusal }}"
"""

RETURN = r"""
_value:
  description: >-
    The unfinished C(operations), the C(refusal) and the C(notice), which may be empty, whether the run
    C(needs_second_check), the parts that are C(finished_by_site), and the note of an unfinished C(experiment).
  type: dict
"""

import os
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished._findings import Evidence
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished._plan import plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.unfinished._table import Run
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.next_commands import playbook_command


def _unfinished_plan(
    scope: Mapping[str, Any], deployment: Mapping[str, Any], settings: Mapping[str, Any], checkpoint: str
) -> dict[str, Any]:
    confirms_resize = settings.get("confirm_resize") == deployment["cluster_name"]
    run = Run(scope["playbook"], frozenset(scope["tags"]), scope["is_complete"], confirms_resize)
    directories = {name: Path(deployment[name]).expanduser() for name in ("state_dir", "experiment_dir")}
    command = partial(playbook_command, context.CLIARGS, os.environ, constants.DEFAULT_HOST_LIST)
    return plan(run, Evidence(**{**deployment, **directories}), settings, command, checkpoint)


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Callable[..., dict[str, Any]]]:
        """Return the filters by name."""
        return {"_unfinished_plan": _unfinished_plan}
