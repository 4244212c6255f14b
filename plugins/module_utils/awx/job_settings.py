# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides how each of the operator's settings reaches the jobs: in the inventory, in a credential, or not at all."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..common.secret_parts import SECRET_VALUES, has_secret, leaves, revealed, with_references
from ..settings.paths import local_source
from ..settings.upstream import SETTINGS

OF_A_JOB = {"lambdafs_state_store": "parameter_store", "lambdafs_ssh_private_key_file": ""}
"""A job's files are deleted when it ends, and its SSH key is in an agent."""
_OF_THE_CONTROL_NODE = frozenset(
    {
        *OF_A_JOB,
        "backup_staging_dir",
        "benchmark_results_dir",
        "deployment_metrics_dir",
        "driver_vm_ssh_key",
        "experiment_dir",
        "experiment_file",
        "lambdafs_kubeconfig",
        "lambdafs_ssh_public_key_file",
        "lambdafs_state_dir",
        "software_export_dir",
        "ssh_key_path",
        "status_file",
        "status_html",
        "support_bundle_dir",
    }
)
"""Settings that describe one control node, not the deployment."""
_SOURCES = frozenset(
    {
        "benchmark_paths_file",
        "driver_vm_helm",
        "driver_vm_kubectl",
        "eks_openwhisk_chart_git",
        "eks_openwhisk_tls_certificate_file",
        "eks_openwhisk_tls_chain_file",
        "eks_openwhisk_tls_key_file",
        "lambdafs_software",
    }
)
_MAYBE_SOURCES = frozenset({"eks_openwhisk_chart", "eks_openwhisk_namenode_jar"})
"""Their path can also be one in a Git repository, or on a VM."""
BACKUP_LOCATION = "backup_location"


@dataclass
class JobSettings:
    """What the jobs get, and why they cannot get the rest."""

    variables: dict[str, Any] = field(default_factory=dict)
    secrets: dict[str, str] = field(default_factory=dict)
    """The extra variables that credentials inject."""
    parts: dict[str, list[Any]] = field(default_factory=dict)
    """The secret parts of other settings, which are one of those variables."""
    has_backups: bool = False
    """A backup in a directory would be deleted when its job ends."""
    exposed: list[str] = field(default_factory=list)
    """The settings whose secrets an earlier run has stored in the inventory."""
    problems: list[str] = field(default_factory=list)


def names_for_jobs(specs: Mapping[str, Mapping[str, Mapping[str, Any]]]) -> tuple[set[str], set[str]]:
    """The settings that jobs get, and the secret ones apart. A confirmation is given for one run.

    Args:
        specs: the options of each role.
    """
    options = {name: spec for role, found in specs.items() if role != "awx" for name, spec in found.items()}
    names = {name for name in (*options, *SETTINGS) if name not in _OF_THE_CONTROL_NODE and "_confirm" not in name}
    secret = {name for name in names if options.get(name, {}).get("no_log")}
    return names - secret, secret


def job_settings(
    given: Mapping[str, Any], overrides: Mapping[str, Any], secret: Collection[str], stored: Mapping[str, Any]
) -> JobSettings:
    """Sort the settings.

    Args:
        given: the settings for jobs that `site.yml` would use, without those in `overrides`. Parts may be a Secret.
        overrides: `awx_settings`, likewise. They are not checked.
        secret: the names of passwords and keys.
        stored: the variables that the inventory has now.
    """
    found = JobSettings()
    for name, marked_value in {**given, **OF_A_JOB, **overrides}.items():
        value = revealed(marked_value)
        if name in secret:
            found.secrets |= {} if value in (None, "") else {name: str(value)}
        elif name == BACKUP_LOCATION and name in given and not _is_in_s3(value):
            continue
        elif name in given and _is_local_source(name, value):
            found.problems.append(
                f"{name} is {value}, a path on this machine, expected one that a job can read: set it in awx_settings, "
                "to a URL if it takes one, or to a path in the repository or the image"
            )
        else:
            found.variables[name] = with_references(name, marked_value, found.parts)
            found.has_backups |= name == BACKUP_LOCATION and _is_in_s3(value)
    if found.parts:
        found.secrets[SECRET_VALUES] = json.dumps(found.parts, sort_keys=True, default=str)
    found.exposed = sorted(
        name for name, value in stored.items() if _is_exposed(value, name in secret, found.parts.get(name, []))
    )
    return found


def _is_exposed(stored: Any, is_password: bool, parts: list[Any]) -> bool:
    """A sync stores a value from Ansible Vault as a dictionary, and encrypted."""
    if is_password:
        return not isinstance(stored, Mapping) and has_secret(stored, in_secret_place=True)
    texts = [leaf for leaf in leaves(parts) if isinstance(leaf, str) and leaf]
    return has_secret(stored) or any(leaf in texts for leaf in leaves(stored))


def _is_in_s3(location: object) -> bool:
    return str(location).strip().startswith("s3://")


def _is_local_source(name: str, value: object) -> bool:
    if not isinstance(value, str) or value.startswith("{{"):
        return False
    path = local_source(value)
    if name in _MAYBE_SOURCES:
        return path.startswith("/") and Path(path).exists()
    return path.startswith("/") and (name in _SOURCES or name.endswith("_archive"))
