"""AWX as code: the modules of awx.awx create a deployment's objects once."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.awx_api import Controller, running_controller
from tests.e2e.result import Result
from tests.e2e.shell import as_typed, extra_vars, run
from tests.e2e.site import CHECKOUT, free_port, program

pytestmark = [
    pytest.mark.e2e,
    pytest.mark.skipif(sys.version_info >= (3, 12), reason="awx.awx comes with the older bundle of collections alone"),
]


class Runs:
    """Runs playbooks/awx.yml against one controller."""

    def __init__(self, address: str, controller: Controller, home: Path) -> None:
        self.controller = controller
        self._home = home
        self._environment = os.environ | {
            "HOME": str(home),
            "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
            "CONTROLLER_HOST": address,
            "CONTROLLER_OAUTH_TOKEN": "t0ken",
            "PATH": f"{Path(program('ansible-playbook')).parent}{os.pathsep}{os.environ['PATH']}",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": f"http://127.0.0.1:{free_port()}",
            "AWS_ACCESS_KEY_ID": "access",
            "AWS_SECRET_ACCESS_KEY": "very-s3cret",
        }

    def shell(self, command: str, *arguments: str) -> Result:
        own = ("-i", f"{self._home}/hosts.yml", "-e", f"lambdafs_ssh_private_key_file={self._home}/key")
        return run(as_typed(command, own, arguments), CHECKOUT, self._environment)

    def named(self, endpoint: str) -> dict[str, dict[str, Any]]:
        return {item["name"]: item for item in self.controller.listed(endpoint, {})}


@pytest.fixture(scope="module")
def runs(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Runs]:
    home = tmp_path_factory.mktemp("home")
    (home / "hosts.yml").write_text("all: {}\n", encoding="ascii")
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(home / "key")], check=True)
    with running_controller(CHECKOUT) as (address, controller):
        yield Runs(address, controller, home)


def test_nothing_is_created_without_a_repository(runs: Runs) -> None:
    runs.shell("ansible-playbook playbooks/awx.yml").failed("awx_project_url")
    assert runs.controller.written == []


def test_the_first_run_creates_everything_and_the_second_changes_nothing(runs: Runs) -> None:
    def play() -> Result:
        settings = {"lambdafs_operator_cidrs": ["203.0.113.0/24"], "backup_location": "s3://backups"}
        return runs.shell(
            "ansible-playbook playbooks/awx.yml -e awx_project_url=https://git.example/lambdafs.cluster.git"
            " -e awx_execution_environment=registry.example/lambdafs-ee:1"
            """ -e '{"awx_settings": {"lambdafs_operator_cidrs": ["203.0.113.0/24"]}}'""",
            *extra_vars("lambdafs_ndb_password=pw-of-db", json.dumps({"awx_settings": settings})),
        )

    first = play().succeeded().output
    assert "very-s3cret" not in first and "pw-of-db" not in first

    templates = runs.named("job_templates")
    assert {
        f"lambdafs {name}" for name in ("site", "ndb", "verify", "restart", "backup", "upgrade", "stop")
    } <= templates.keys()
    survey = runs.controller.surveys[templates["lambdafs teardown"]["url"]]
    assert [(question["variable"], question["required"]) for question in survey["spec"]] == [("confirm_teardown", True)]
    assert runs.named("inventory_sources")["lambdafs VMs"]["source_path"] == "inventory/lambdafs.aws_ec2.yml"
    workflows = runs.named("workflow_job_templates")
    assert workflows.keys() == {"lambdafs deploy", "lambdafs start", "lambdafs scale"}
    assert "lambdafs_client_count" in str(runs.controller.surveys[workflows["lambdafs scale"]["url"]])
    assert len(runs.controller.listed("workflow_job_template_nodes", {})) == 9
    assert runs.named("schedules").keys() == {"lambdafs verify", "lambdafs backup"}
    assert "very-s3cret" not in str(runs.named("inventories"))

    runs.controller.written.clear()
    assert play().succeeded().changed == {"localhost": 0}
    assert runs.controller.written == []
