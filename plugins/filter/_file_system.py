# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _file_system
short_description: Internal filters for drivers, clients and NameNodes
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._configuration_files import (
    configuration_drift,
    configuration_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_plan import driver_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_ssh import (
    driver_ssh_config,
    driver_ssh_files,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._role_checks import (
    driver_problems,
    format_problems,
    namenode_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._upstream_home import can_replace_home


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_can_replace_home": can_replace_home,
            "_driver_plan": driver_plan,
            "_driver_problems": driver_problems,
            "_driver_ssh_config": driver_ssh_config,
            "_driver_ssh_files": driver_ssh_files,
            "_format_problems": format_problems,
            "_hadoop_drift": configuration_drift,
            "_hadoop_files": configuration_files,
            "_hopsfs_namenode_problems": namenode_problems,
        }
