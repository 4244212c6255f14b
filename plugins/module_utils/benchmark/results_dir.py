# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks before a benchmark that the control node can store its results."""

from __future__ import annotations

import os
import shutil
import tempfile
from pathlib import Path

from ..common.advice import file_advice

_NEEDED_MIB = 16
_INSTEAD = "set benchmark_results_dir, or experiment_dir for an experiment, to another directory"


def results_dir_problem(directory: str) -> str:
    """Why no file can be written in a directory, which need not exist yet; empty if one can. Leaves no file."""
    path = Path(directory).absolute()
    nearest = next(one for one in (path, *path.parents) if os.path.lexists(one))
    try:
        with tempfile.TemporaryFile(dir=nearest) as file:
            file.write(b"\n")
            file.flush()
            os.fsync(file.fileno())  # NFS reports an exceeded quota only now
        free = shutil.disk_usage(nearest).free >> 20
    except OSError as error:
        advice = ", or ".join(filter(None, (file_advice(error, ""), _INSTEAD)))
        return f"{nearest} cannot be written ({error.strerror}), expected to store the results in {path}: {advice}"
    if free < _NEEDED_MIB:
        return f"{nearest} has {free} MiB free, expected {_NEEDED_MIB} for the results: free some, or {_INSTEAD}"
    return ""
