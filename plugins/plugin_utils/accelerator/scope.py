# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which versions of ansible-core and which files the accelerator applies to."""

from __future__ import annotations

from functools import cache
from pathlib import Path

from ansible import release

TESTED = ("2.22",)
"""Minor versions of ansible-core on which the accelerator's tests and a rerun of site.yml have passed."""
COLLECTION = Path(__file__).resolve().parents[3]
_PLAYBOOKS = [COLLECTION / name for name in ("playbooks", "playbooks/plays", "playbooks/plays/tasks")]
_CONNECTION = COLLECTION / "inventory" / "group_vars" / "aws_ec2.yml"


def is_tested_core() -> bool:
    """Whether the running ansible-core is of a tested minor version."""
    return ".".join(release.__version__.split(".")[:2]) in TESTED


@cache
def is_own_file(path: str) -> bool:
    """Whether a playbook, a role or the SSH options of this collection are in a file. The settings are the user's."""
    file = Path(path).resolve()
    return file.is_relative_to(COLLECTION / "roles") or file.parent in _PLAYBOOKS or file == _CONNECTION
