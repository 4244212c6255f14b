# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _settings
short_description: Internal filters that read settings as users write them
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._blanks import or_empty
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._outputs import (
    kubeconfig_problems,
    output_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings._paths import local_path, local_source


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_kubeconfig_problems": kubeconfig_problems,
            "_local_path": local_path,
            "_local_source": local_source,
            "_or_empty": or_empty,
            "_output_problems": output_problems,
        }
