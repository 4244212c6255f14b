"""AWX as code: the modules of awx.awx create a deployment's objects, and jobs get the settings of the laptop.

The tests of this module share one controller, build on each other, and run in file order.
"""

# ruff: noqa: S105, S106

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.e2e.aws.api_only import settled_resources
from tests.e2e.aws.teardown_account import Account
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.releases import extract_release
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import TASK_RECORDER, as_typed, extra_vars, run
from tests.e2e.harness.site import program
from tests.e2e.services.awx_api import PRIVATE_URL, Controller, running_controller
from tests.e2e.services.awx_jobs import Awx, login
from tests.repository import commit_all

pytestmark = pytest.mark.e2e

RELEASE_0_5_0 = "11e569bb"
PROBE = "playbooks/probe.yml"
PROBED = (
    *("lambdafs_size", "lambdafs_stop_after", "lambdafs_project", "lambdafs_tags", "lambdafs_ndb_password"),
    *("lambdafs_zookeeper_count", "lambdafs_eks_invoker_count", "lambdafs_eks_invoker_max_count", "backup_passphrase"),
    "eks_openwhisk_values",
)
PROBE_PLAYS = f"""
- ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope: {{playbook: probe}}
- hosts: localhost
  gather_facts: false
  roles: [lambdafs.cluster.values]
  tasks:
    - lambdafs.cluster._validate_settings:
    - ansible.builtin.set_stats:
        data:
          settings: "{{{{ dict(names | zip(query('ansible.builtin.vars', *names, default=''))) }}}}"
          sought: "{{{{ __lambdafs_inventory.project }}}}"
      vars:
        names: {list(PROBED)}
"""
COMMITTED = "lambdafs_eks_invoker_count: 5\n"
OWN_SETTINGS = """
lambdafs_size: trial
lambdafs_project: Grant7
lambdafs_tags: {Owner: "{{ owner }}", Note: !unsafe "{{ text }}"}
owner: me
lambdafs_eks_invoker_max_count: "{{ lambdafs_eks_invoker_count }}"
lambdafs_ndb_password: "{{ vault_password }}"
backup_location: s3://backups
eks_openwhisk_values: {docker: {registry: {username: alice, password: "{{ vault_token }}"}}}
"""
SECRETS = ("very-s3cret", "pw-of-the-database", "a long passphrase", "dckr_pat_0123")


@dataclass
class Laptop:
    """A clone of the repository that AWX uses, in which awx.yml runs."""

    controller: Controller
    home: Path
    environment: dict[str, str]

    @property
    def checkout(self) -> Path:
        return self.home / "checkout"

    def play(self, *arguments: str, checkout: Path | None = None, **environment: str) -> Result:
        """Run the documented command."""
        self.controller.written.clear()
        command = as_typed(
            "ansible-playbook playbooks/awx.yml -e awx_project_url=https://git.example/lambdafs.cluster.git"
            " -e awx_execution_environment=registry.example/lambdafs-ee:1"
            ' -e "{awx_settings: {lambdafs_operator_cidrs: [$AWX_ADDRESS/32]}}"',
            (),
            arguments,
        )
        return run(command, checkout or self.checkout, self.environment | {"AWX_ADDRESS": "52.0.113.7"} | environment)

    def new_key(self) -> str:
        key = self.home / ".ssh" / "id_ed25519"
        key.parent.mkdir(exist_ok=True)
        key.unlink(missing_ok=True)
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
        return key.read_text(encoding="ascii")


def append(path: Path, text: str) -> None:
    with path.open("a", encoding="utf-8") as file:
        file.write(text)


@pytest.fixture(scope="module")
def repository(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = copy_checkout(tmp_path_factory.mktemp("repository"))
    (path / PROBE).write_text(PROBE_PLAYS, encoding="utf-8")
    append(path / "group_vars" / "all.yml", COMMITTED)
    commit_all(path)
    return path


@pytest.fixture(scope="module")
def laptop(tmp_path_factory: pytest.TempPathFactory, repository: Path, endpoint: str) -> Iterator[Laptop]:
    home = tmp_path_factory.mktemp("home")
    (home / "vault-password").write_text("open sesame\n", encoding="ascii")
    environment = {
        "HOME": str(home),
        "LANG": "C.UTF-8",
        "PATH": f"{Path(program('ansible-playbook')).parent}{os.pathsep}{os.environ['PATH']}",
        "ANSIBLE_VAULT_PASSWORD_FILE": str(home / "vault-password"),
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_ENDPOINT_URL": endpoint,
        "AWS_ACCESS_KEY_ID": "access",
        "AWS_SECRET_ACCESS_KEY": SECRETS[0],
        "LAMBDAFS_BACKUP_PASSPHRASE": SECRETS[2],
    }
    with running_controller(repository) as (address, controller):
        laptop = Laptop(controller, home, environment | login(address) | TASK_RECORDER)
        laptop.new_key()
        subprocess.run(["git", "clone", "--quiet", repository, laptop.checkout], check=True)
        settings = laptop.checkout / "group_vars"
        append(settings / "all.yml", "lambdafs_stop_after: 8h\n")
        append(settings / "all" / "settings.yml", OWN_SETTINGS)
        append(settings / "all" / "vault.yml", f"vault_password: {SECRETS[1]}\nvault_token: {SECRETS[3]}\n")
        run(["ansible-vault", "encrypt", "group_vars/all/vault.yml"], laptop.checkout, environment).succeeded()
        yield laptop


@pytest.fixture(scope="module")
def awx(laptop: Laptop, repository: Path, endpoint: str) -> Awx:
    return Awx(laptop.controller, repository, laptop.home, {"AWS_ENDPOINT_URL": endpoint})


def test_check_mode_lists_the_objects_of_an_empty_awx(laptop: Laptop) -> None:
    result = laptop.play("--check", "--diff").succeeded()
    assert result.changed["localhost"] > 0 and "lambdafs teardown" in result.text
    assert laptop.controller.written == []


def test_all_problems_are_named_before_the_first_change(laptop: Laptop) -> None:
    given = ("awx_project_url=", "awx_execution_environment=", "lambdafs_software=/srv/bundle", "lambdafs_sise=trial")
    result = laptop.play(*extra_vars(*given), AWS_SESSION_TOKEN="for-an-hour")
    result.rejected(*(one.partition("=")[0] for one in given), "AWS_SESSION_TOKEN")
    assert laptop.controller.written == []


def test_a_profile_is_no_credential(laptop: Laptop) -> None:
    (laptop.home / "keys").write_text("[lab]\naws_access_key_id=a\naws_secret_access_key=b\n", encoding="ascii")
    profile = {"AWS_PROFILE": "lab", "AWS_SHARED_CREDENTIALS_FILE": str(laptop.home / "keys")}
    without_keys = {name: value for name, value in laptop.environment.items() if "ACCESS_KEY" not in name}
    Laptop(laptop.controller, laptop.home, without_keys | profile).play().rejected("AWS_ACCESS_KEY_ID")


def test_the_first_run_creates_everything(laptop: Laptop) -> None:
    controller = laptop.controller
    output = laptop.play("-v").succeeded().output
    readable = output + str([controller.named("inventories"), controller.named("credential_types")])
    assert [secret for secret in SECRETS if secret in readable] == []

    templates = controller.named("job_templates")
    assert {
        f"lambdafs {name}" for name in ("site", "ndb", "verify", "restart", "backup", "upgrade", "stop")
    } <= templates.keys()
    survey = controller.surveys[templates["lambdafs teardown"]["url"]]
    questions = {question["variable"]: question["required"] for question in survey["spec"]}
    assert questions == {"confirm_teardown": True, "confirm_data_loss": False}
    workflows = controller.named("workflow_job_templates")
    assert workflows.keys() == {"lambdafs deploy", "lambdafs start", "lambdafs scale"}
    assert "lambdafs_client_count" in str(controller.surveys[workflows["lambdafs scale"]["url"]])
    assert len(controller.listed("workflow_job_template_nodes", {})) == 9
    assert controller.named("schedules").keys() == {"lambdafs verify", "lambdafs backup"}


def from_surveys(controller: Controller, organization: str = "lambdafs") -> set[str]:
    """The extra variables of jobs whose questions are not answered."""
    templates = controller.named("job_templates", organization).values()
    found = {name for template in templates for name in controller.extra_vars(template, {})}
    return found - {"lambdafs_ndb_password", "backup_passphrase", "awx_secret_values"}


def test_an_unanswered_question_sets_nothing(laptop: Laptop) -> None:
    assert from_surveys(laptop.controller) == set()


def test_a_job_has_the_settings_of_the_laptop(awx: Awx) -> None:
    awx.synchronize()
    assert awx.launch("provision", PROBE, lambdafs_eks_invoker_count=7).succeeded().artifacts == {
        "sought": "Grant7",
        "settings": {
            "lambdafs_size": "trial",
            "lambdafs_stop_after": "8h",
            "lambdafs_project": "Grant7",
            "lambdafs_tags": {"Owner": "me", "Note": "{{ text }}"},
            "lambdafs_ndb_password": SECRETS[1],
            "lambdafs_zookeeper_count": 3,
            "lambdafs_eks_invoker_count": 7,
            "lambdafs_eks_invoker_max_count": 7,
            "backup_passphrase": SECRETS[2],
            "eks_openwhisk_values": {"docker": {"registry": {"username": "alice", "password": SECRETS[3]}}},
        },
    }


def test_the_start_workflow_creates_no_deployment(awx: Awx, account: Account) -> None:
    before = settled_resources(account)
    job = awx.run_workflow("start")
    assert job.status == "failed" and "Found no deployment" in job.output
    assert account.everything() == before


def test_a_rerun_after_a_sync_changes_nothing(laptop: Laptop) -> None:
    assert laptop.play().succeeded().changed == {"localhost": 0}
    assert laptop.controller.written == []


def test_a_job_rejects_settings_that_were_pushed_since(repository: Path, awx: Awx) -> None:
    settings = repository / "group_vars" / "all.yml"
    settings.write_text(settings.read_text(encoding="utf-8").replace(COMMITTED, ""), encoding="utf-8")
    commit_all(repository)
    awx.synchronize()
    job = awx.launch("provision", PROBE)
    assert job.status == "failed" and "lambdafs_eks_invoker_count" in job.output and "awx.yml" in job.output


def test_a_rerun_applies_removed_settings_and_changed_secrets(laptop: Laptop, awx: Awx) -> None:
    controller = laptop.controller
    for command in (["checkout", "group_vars/all.yml"], ["pull", "--quiet"]):
        subprocess.run(["git", *command], cwd=laptop.checkout, check=True)
    key = laptop.new_key()
    given = extra_vars("awx_nightly_verify=", "backup_location=/srv/backups")
    laptop.play(*given, AWS_SECRET_ACCESS_KEY="corrected", LAMBDAFS_BACKUP_PASSPHRASE="").succeeded()

    assert controller.named("schedules") == {}
    assert "lambdafs backup" not in controller.named("job_templates")
    credentials = controller.named("credentials")
    assert credentials["lambdafs AWS"]["inputs"]["password"] == "corrected"
    assert credentials["lambdafs VMs"]["inputs"]["ssh_key_data"] == key
    awx.synchronize()
    settings = awx.launch("provision", PROBE).succeeded().artifacts["settings"]
    names = ("lambdafs_eks_invoker_count", "lambdafs_stop_after", "backup_passphrase")
    assert [settings[name] for name in names] == [1, "", ""]


def test_existing_credentials_are_used_as_they_are(laptop: Laptop) -> None:
    named = {
        "awx_aws_credential": "lambdafs AWS",
        "awx_machine_credential": "lambdafs VMs",
        "lambdafs_ndb_password": "",
        "eks_openwhisk_values": {},
    }
    laptop.play("-e", json.dumps(named), LAMBDAFS_BACKUP_PASSPHRASE="").succeeded()
    controller = laptop.controller
    assert [request for request in controller.written if "/api/v2/credentials/" in request] == []
    attached = controller.credentials(controller.named("job_templates")["lambdafs site"])
    assert {one["name"] for one in attached} == {"lambdafs AWS", "lambdafs VMs"}


def test_the_admin_of_a_second_organization_uses_the_same_names(laptop: Laptop) -> None:
    controller = laptop.controller
    controller.create("organizations", {"name": "second"})
    before = json.dumps(controller.named("job_templates"))
    given = extra_vars("awx_organization=second")
    result = laptop.play(*given, "-e", "ndb_sql_password=needs-a-type", CONTROLLER_OAUTH_TOKEN="second")
    result.rejected("ndb_sql_password", "system administrator")
    laptop.play(*given, CONTROLLER_OAUTH_TOKEN="second").succeeded()
    # A system administrator sees both objects of each name
    assert laptop.play(*given).succeeded().changed == {"localhost": 0}
    assert json.dumps(controller.named("job_templates")) == before


def test_a_rerun_with_a_credential_syncs_a_private_project(laptop: Laptop) -> None:
    controller = laptop.controller
    given = extra_vars("awx_organization=private", f"awx_project_url={PRIVATE_URL}")
    laptop.play(*given).failed("Project update failed")
    kind = controller.named("credential_types")["Source Control"]["id"]
    controller.create("credentials", {"name": "git", "credential_type": kind})
    laptop.play(*given, "-e", "awx_project_credential=git").succeeded()
    assert "lambdafs site" in controller.named("job_templates", "private")


def test_a_rerun_corrects_the_objects_of_0_5_0(laptop: Laptop, tmp_path: Path) -> None:
    controller = laptop.controller
    given = extra_vars("awx_organization=old", "awx_name=old", "lambdafs_ndb_password=of-the-old-one")
    laptop.play(*given, "-e", "awx_aws_access_key=", checkout=extract_release(RELEASE_0_5_0, tmp_path)).succeeded()
    assert "lambdafs_zookeeper_count" in from_surveys(controller, "old")
    kinds = ("execution_environments", "credentials")
    before = {kind: set(controller.named(kind, "old")) for kind in kinds}

    laptop.play(*given, "-e", '{"eks_openwhisk_values": {}}', LAMBDAFS_BACKUP_PASSPHRASE="").succeeded()
    assert from_surveys(controller, "old") == set()
    assert {kind: set(controller.named(kind, "old")) for kind in kinds} == before
    assert controller.named("credentials", "old")["old AWS"]["inputs"]["username"] == "access"
    assert json.loads(controller.named("inventories", "old")["old"]["variables"])["lambdafs_size"] == "trial"
    assert controller.named("inventory_sources", "old")["old VMs"]["source_path"].startswith("inventory/awx/")
