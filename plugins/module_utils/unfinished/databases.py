# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rejects a run whose databases would hide a file system."""

from __future__ import annotations

from collections.abc import Collection

from ..settings.omissions import DATABASES
from ..state.databases import Databases, database_options, recorded_databases
from .findings import Evidence
from .table import Run, job

# These neither configure a file system nor depend on which database it has
_INDEPENDENT = frozenset({"backup", "rolling_restart", "status", "support_bundle"})


def database_problem(run: Run, evidence: Evidence, wanted: Databases, given: Collection[str]) -> str:
    """A message unless the run has the deployment's databases, or switches to others that the user has named.

    Args:
        run: the playbook.
        evidence: the state that the run has read.
        wanted: the databases of this run.
        given: the file systems whose database the user has set.
    """
    if run.playbook in _INDEPENDENT or (run.playbook == "restore" and job(run) != "restore"):
        return ""
    if recorded := recorded_databases(evidence.tags):
        return _change_problem(wanted, given, recorded, may_change=run.playbook in ("site", "start"))
    return _omission_problem(wanted, given, {name for answer in evidence.serving for name in answer["file_systems"]})


def _change_problem(wanted: Databases, given: Collection[str], recorded: Databases, may_change: bool) -> str:
    """A message if a run would use other databases than the recorded ones."""
    for system, name in recorded.items():
        if wanted[system] == name or (may_change and system in given):
            continue
        found = f"Found the deployment with {DATABASES[system]} {name}, expected {wanted[system]}"
        if system in given:
            option = database_options({system: wanted[system]})
            return f"{found}: remove the setting, or switch the file system first by running site.yml {option}"
        return f"{found} as the default: use the collection's inventory, sync it in AWX, or set the present value"
    return ""


def _omission_problem(wanted: Databases, given: Collection[str], existing: Collection[str]) -> str:
    """A message if a default would hide a file system of a deployment that has no record."""
    omitted = {DATABASES[system]: name for system, name in wanted.items() if system not in given}
    is_complete = set(omitted.values()) <= set(existing) <= set(wanted.values())
    if is_complete or not (omitted and existing):
        return ""
    return (
        f"Found file systems in the databases {', '.join(sorted(existing))}, expected "
        f"{', '.join(sorted(set(wanted.values())))} without {' and '.join(omitted)}: pass the deployment's settings "
        f"file, or set {' and '.join(omitted)} to the name in ndb-config.properties on each file system's driver. "
        "site.yml then remembers the names"
    )
