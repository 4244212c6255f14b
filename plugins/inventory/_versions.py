# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ends a command whose Python or ansible-core is too old. Those must be able to import this file."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _versions
short_description: Reject a Python or ansible-core that is too old for the collection (internal)
version_added: 0.11.0
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Reads no inventory. As the first of C(enable_plugins), it runs before Ansible loads a playbook or another plugin of
    the collection, which would fail with an unrelated error.
"""

import shlex
import sys
from pathlib import Path

from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.release import __version__ as ansible_core

OLDEST_PYTHON = (3, 14)
OLDEST_CORE = (2, 22)
_COLLECTION = Path(__file__).resolve().parents[2]


def version_problem(python: tuple[int, ...], core: str, collection: Path) -> str | None:
    """The message if Python or ansible-core is too old, or None."""
    if python >= OLDEST_PYTHON and tuple(map(int, core.split(".")[:2])) >= OLDEST_CORE:
        return None
    if (collection / "Makefile").is_file():
        advice = f"in {collection}, run: make venv && source .venv/bin/activate"
    else:
        requirements = shlex.quote(str(collection / "requirements.in"))
        advice = f"in a new virtual environment of that Python, run: pip install -r {requirements}"
    return (
        f"Found ansible-core {core} on Python {_dotted(python)}, expected ansible-core {_dotted(OLDEST_CORE)} or newer "
        f"on Python {_dotted(OLDEST_PYTHON)} or newer; in AWX, rebuild the execution environment; otherwise, {advice}"
    )


def _dotted(version: tuple[int, ...]) -> str:
    return ".".join(map(str, version))


class InventoryModule(BaseInventoryPlugin):  # type: ignore[misc] # ansible-core has no types
    """Checks the versions, and leaves every source to the next plugin."""

    NAME = "lambdafs.cluster._versions"

    def verify_file(self, path: str) -> bool:
        if problem := version_problem(sys.version_info[:3], ansible_core, _COLLECTION):
            raise SystemExit(f"[ERROR]: {problem}")  # after any other exception, Ansible would try the next plugin
        return False
