# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The action of the modules that meta/runtime.yml routes to it."""

from __future__ import annotations

from ..plugin_utils.job_action import JobAction as ActionModule

__all__ = ["ActionModule"]
