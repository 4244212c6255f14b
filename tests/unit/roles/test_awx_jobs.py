"""What the workflows and schedules of AWX do, and what their jobs advise."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.next_commands import next_commands, playbook_command

from tests.unit.roles.role_templates import Roles

AWX = Roles("awx")
TEMPLATES = {one["name"]: one["playbook"] for one in AWX.value("__awx_templates")}
WORKFLOWS = {one["name"]: one["jobs"] for one in AWX.value("__awx_workflows")}


def test_the_start_workflow_runs_only_the_playbook_that_requires_a_deployment() -> None:
    assert {TEMPLATES[job] for job in WORKFLOWS["start"]} == {"playbooks/start.yml"}


@pytest.mark.parametrize(
    ("launch", "playbook", "extends"),
    [
        ({"awx_job_launch_type": "scheduled"}, "verify", False),
        ({"awx_job_launch_type": "scheduled"}, "backup", False),
        ({"awx_job_launch_type": "scheduled"}, "benchmark", True),
        ({"awx_job_launch_type": "manual"}, "verify", True),
        ({}, "backup", True),
    ],
)
def test_the_nightly_jobs_do_not_move_the_deadline(launch: dict[str, str], playbook: str, extends: bool) -> None:
    assert Roles("deadline", __lambdafs_scope={"playbook": playbook}, **launch).value("deadline_extend") is extends


def job(directory: Path, more: str = "", template: str = "prod site") -> dict[str, Any]:
    """The parsed command line of a job."""
    (directory / "env").mkdir()
    text = f"awx_job_template_name: !unsafe '{template}'\nawx_inventory_name: !unsafe 'prod'\n{more}"
    (directory / "env" / "extravars").write_text(text, encoding="utf-8")
    variables = (f"@{directory}/env/tmp1", f"@{directory}/env/extravars")
    return {"args": ("site.yml",), "inventory": (f"{directory}/inventory/hosts",), "extra_vars": variables}


def test_a_failed_job_names_what_awx_yml_has_created(tmp_path: Path) -> None:
    options = job(tmp_path, "awx_workflow_job_name: prod deploy\nconfirm_format: one\n")
    commands = [playbook_command(options, {}, [], name, {}) for name in ("site", "start", "stop")]
    text = "\n".join([*next_commands(options, {}, [], "one"), *commands])
    assert set(re.findall(r'workflow "prod (\S+)"', text)) == {"deploy", "start"} <= WORKFLOWS.keys()
    assert set(re.findall(r'job template "prod (\S+)"', text)) == {"stop", "teardown"} <= TEMPLATES.keys()
    assert "without confirm_format" in text
    assert str(tmp_path) not in text


def test_variables_are_passed_on_also_to_a_playbook_without_a_template(tmp_path: Path) -> None:
    options, given = job(tmp_path), {"confirm_resize": "one", "lambdafs_client_count": None}
    assert playbook_command(options, {}, [], "site", given).endswith('{"confirm_resize": "one"}')
    assert playbook_command(options, {}, [], "renew", given).endswith(
        "ansible-playbook playbooks/renew.yml -e lambdafs_state_store=parameter_store -e confirm_resize=one"
    )


def test_a_job_of_a_template_of_the_user_names_the_playbook(tmp_path: Path) -> None:
    assert playbook_command(job(tmp_path, template="mine"), {}, [], "stop", {}).endswith("for playbooks/stop.yml")
