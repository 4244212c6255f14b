"""Copies of this checkout, in which a test can save files as a user does."""

from __future__ import annotations

import shutil
from pathlib import Path

from tests.repository import ROOT, project_content


def copy_checkout(target: Path) -> Path:
    """Copy what a clone of this repository would hold to `target`; returns `target`."""
    for path in project_content():
        (target / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy2(ROOT / path, target / path, follow_symlinks=False)
    return target
