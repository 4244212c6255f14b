# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup of the settings file that repeats an experiment."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _experiment_settings
short_description: The settings that repeat an experiment (internal)
description:
  - This lookup is internal to the collection's roles and may change in any release.
options:
  definition:
    description: The definition that M(lambdafs.cluster._experiment_info) returns.
    type: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
"""

EXAMPLES = r"""
- name: Print the settings
  ansible.builtin.debug:
    msg: "{{ lookup('lambdafs.cluster._experiment_settings', definition=experiment.definition) }}"
"""

RETURN = r"""
_raw:
  description: YAML with the sizes that the user has set or the deployment remembers, and the tuning in effect.
  type: list
  elements: str
"""

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ..module_utils.common.secret_parts import Secret
from ..module_utils.experiment.shared_settings import settings_file, shared_names, with_tuning
from ..module_utils.experiment.tuning import TUNING
from ..module_utils.settings.upstream import SETTINGS
from ..plugin_utils.misplaced_settings import encrypted_names
from ..plugin_utils.operator_settings import OperatorSettings
from ..plugin_utils.plain_values import plain
from ..plugin_utils.role_options import ROLES, read_role_options
from ..plugin_utils.secret_values import for_sharing


class LookupModule(LookupBase):  # type: ignore[misc] # ansible-core has no types
    """Read the variables of the current host."""

    def run(self, terms: list[str], variables: Any = None, **options: Any) -> list[str]:
        """Return the text of the file."""
        specs = {name: spec for role in read_role_options(ROLES).values() for name, spec in role.items()}
        hidden = {name for name, spec in specs.items() if spec.get("no_log")}
        hidden |= encrypted_names(self._loader, variables.get("ansible_inventory_sources", []))
        operator = OperatorSettings(variables, self._templar, (), hidden)
        # Unlike operator.names, these include the sizes that the deployment remembers
        given = variables["hostvars"].raw_get(variables["inventory_hostname"])
        of_hosts = {name for host in variables["groups"]["all"] for name in variables["hostvars"].raw_get(host)}
        definition = plain(options["definition"])
        names, settings = shared_names(specs, definition), {}
        for name in names:
            upstream = [old for old, new in SETTINGS.items() if new == name and old in given]
            if name in given or upstream:
                try:
                    settings[name] = operator.portable(name if name in variables else upstream[0])
                except AnsibleError:  # its template needs the variables of a VM
                    settings[name] = Secret(None)
            elif name in of_hosts and name in definition["deployment"][TUNING]:  # its default is not in effect
                settings[name] = Secret(None)
        shared = {name: value for name, value in with_tuning(settings, definition).items() if name in names}
        return [settings_file(shared, for_sharing(self._templar, self._loader))]
