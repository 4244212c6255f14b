# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Programs and Python packages that the control node needs, and how to install those that are missing."""

from __future__ import annotations

from collections.abc import Sequence
from importlib.util import find_spec
from pathlib import Path
from shutil import which

from ..common.advice import pip_install

_PIP = f"run {pip_install('requirements.in')}"
_OPENSSH = "install the package openssh-client (openssh-clients on RPM systems)"
_ADVICE = {
    "aws": _PIP,
    "git": "install the package git",
    "helm": "install Helm 3 or 4 (https://helm.sh/docs/intro/install/), or run make venv in a checkout and activate it",
    "ssh": _OPENSSH,
    "ssh-keygen": _OPENSSH,
}


def missing_requirements(programs: Sequence[str], packages: Sequence[str]) -> list[str]:
    """One phrase for each remedy, with the programs and Python packages that it provides.

    Args:
        programs: names on PATH, or paths.
        packages: names by which Python imports them.
    """
    missing: dict[str, list[str]] = {}
    for program in programs:
        if which(program) is None:
            missing.setdefault(_ADVICE[Path(program).name], []).append(f"the program {program}")
    for package in packages:
        if find_spec(package) is None:
            missing.setdefault(_PIP, []).append(f"the Python package {package}")
    return [f"{', '.join(names)}: {advice}" for advice, names in missing.items()]
