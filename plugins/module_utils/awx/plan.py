# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the objects that a deployment needs with those in AWX, before the first change."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from .credentials import Credentials
from .existing import Existing
from .job_settings import JobSettings
from .repository import RECORD

_OF_THE_SYNC = "__lambdafs_"
_URL_WITH_PASSWORD = re.compile(r"://[^/]*:[^/]*@")


def awx_plan(
    wanted: Mapping[str, Any], settings: JobSettings, credentials: Credentials, existing: Existing
) -> dict[str, Any]:
    """Return the result of the module `_awx_plan`. `wanted` has the module's options."""
    prefix = existing.prefix
    templates = [one for one in wanted["templates"] if settings.has_backups or not one.get("needs_backups")]
    names = [one["name"] for one in templates]
    schedules = {name: rule for name, rule in wanted["schedules"].items() if rule and name in names}
    environment = _environment_name(existing)
    plan = {
        "environment": environment,
        "environment_id": existing.own("execution_environments", environment).get("id"),
        "credential_types": credentials.new_types,
        "credentials": credentials.stored,
        "credential_ids": credentials.kept,
        "variables": settings.variables,
        "variables_differ": _differ(existing.variables, settings.variables),
        "syncs_project": _needs_sync(existing, names),
        "templates": templates,
        "obsolete_templates": [
            one["name"]
            for one in wanted["templates"]
            if one["name"] not in names and existing.own("job_templates", f"{prefix} {one['name']}")
        ],
        "schedules": schedules,
        "obsolete_schedules": [
            name for name in wanted["schedules"] if name not in schedules and _schedule(existing, name)
        ],
    }
    problems = [*_problems(wanted, plan, existing), *settings.problems, *credentials.problems]
    notices = [*credentials.warnings, *_exposure(settings.exposed, prefix)]
    return plan | {"problems": problems, "notices": notices, "missing": [*_missing(wanted, plan, existing)]}


def _exposure(names: list[str], inventory: str) -> Iterator[str]:
    exposed = ", ".join(name for name in names if not name.startswith(_OF_THE_SYNC))
    if exposed:
        yield (
            f"The inventory {inventory} has {exposed} in clear, expected secrets only in credentials. awx.yml removes "
            "them, but AWX's activity stream keeps them: replace each password or token, and run awx.yml again"
        )


def _needs_sync(existing: Existing, templates: list[str]) -> bool:
    """Whether to sync the project. AWX does so for a new URL or branch, but not for a new credential or commit."""
    project = existing.own("projects", existing.prefix)
    has_templates = all(existing.own("job_templates", f"{existing.prefix} {name}") for name in templates)
    return bool(project) and (bool(project["last_update_failed"]) or not has_templates)


def _environment_name(existing: Existing) -> str:
    """Name the execution environment uniquely across organizations. Up to 0.5.0, the name had no organization."""
    name = f"{existing.prefix} environment"
    return name if existing.own("execution_environments", name) else f"{name} of {existing.organization_name}"


def _differ(stored: Mapping[str, Any], variables: Mapping[str, Any]) -> bool:
    """Whether the inventory has other variables, apart from those that a sync adds."""
    kept = {name: value for name, value in stored.items() if name == RECORD or not name.startswith(_OF_THE_SYNC)}
    return kept != variables


def _schedule(existing: Existing, name: str) -> dict[str, Any]:
    template = existing.own("job_templates", f"{existing.prefix} {name}")
    return template and existing.find("schedules", template["name"], unified_job_template=template["id"])


def _problems(wanted: Mapping[str, Any], plan: Mapping[str, Any], existing: Existing) -> Iterator[str]:
    if not wanted["project_url"]:
        yield (
            "awx_project_url is empty, expected the URL of the Git repository from which AWX gets the playbooks: "
            "-e awx_project_url=https://…"
        )
    if _URL_WITH_PASSWORD.search(wanted["project_url"]):
        yield (
            "awx_project_url contains a password, which AWX would store in clear; expected a URL without a login: "
            "create a source control credential in AWX, and name it in awx_project_credential"
        )
    if not (wanted["image"] or plan["environment_id"] or existing.organization.get("default_environment")):
        yield (
            "awx_execution_environment is empty, and the ansible-core of AWX's default image is too old; expected an "
            "image built from execution-environment.yml: build it as docs/awx.md shows, and set it"
        )
    if not (existing.organization or existing.is_system_admin):
        yield (
            f"AWX shows no organization {existing.organization_name}, and only a system administrator can create one; "
            "expected an organization that you administer: set awx_organization"
        )


def _missing(wanted: Mapping[str, Any], plan: Mapping[str, Any], existing: Existing) -> Iterator[str]:
    """Return the objects to create if other objects depend on them, which check mode then cannot compare."""
    prefix, inventory = existing.prefix, existing.own("inventories", existing.prefix)
    if not existing.organization:
        yield f"organization {existing.organization_name}"
    if wanted["image"] and not plan["environment_id"]:
        yield f"execution environment {plan['environment']}"
    yield from (f"credential type {one['name']}" for one in plan["credential_types"])
    for kind, endpoint, names in (
        ("credential", "credentials", [one["name"] for one in plan["credentials"]]),
        ("project", "projects", [prefix]),
        ("inventory", "inventories", [prefix]),
        ("job template", "job_templates", [f"{prefix} {one['name']}" for one in plan["templates"]]),
    ):
        yield from (f"{kind} {name}" for name in names if not existing.own(endpoint, name))
    if not (inventory and existing.find("inventory_sources", f"{prefix} VMs", inventory=inventory["id"])):
        yield f"inventory source {prefix} VMs"
