# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import json

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.credentials import Credentials
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.existing import Existing
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.job_settings import JobSettings
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.plan import awx_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.ssh_keys import KeyFile

OURS = {"id": 1, "name": "ours"}
WANTED = {"project_url": "https://git.example/x", "image": "ee:1", "templates": [], "schedules": {}}


def awx(is_superuser=True, **objects):
    objects = {"me": [{"is_superuser": is_superuser}], "organizations": [OURS]} | objects

    def query(endpoint, filters):
        return [one for one in objects.get(endpoint, []) if filters.get("name") in (None, one.get("name"))]

    return Existing(query, "ours", "x")


def plan(existing, variables=None, **wanted):
    return awx_plan(WANTED | wanted, JobSettings(variables or {}), Credentials(existing), existing)


@pytest.mark.parametrize("key", [("", ""), ("AKIA1", ""), ("ASIA1", "secret"), ("of-the-session", "secret")])
@pytest.mark.parametrize(("earlier", "is_kept"), [("AKIA0", True), ("", False), ("ASIA0", False)])
def test_an_unusable_aws_key_is_never_stored(key, earlier, is_kept):
    stored = {"id": 5, "name": "x AWS", "organization": 1, "inputs": {"username": earlier, "password": "$encrypted$"}}
    found = Credentials(awx(credentials=[stored]))
    found.store_aws(*key, {"AWS_ACCESS_KEY_ID": "of-the-session", "AWS_SESSION_TOKEN": "token"})
    assert found.stored == []
    assert (found.kept == {"aws": 5}) is is_kept
    assert bool(found.warnings) is is_kept
    assert bool(found.problems) is not is_kept


@pytest.mark.parametrize("key", [KeyFile(""), KeyFile("/key", "text", encrypted=True)])
def test_a_key_that_a_job_cannot_load_is_rejected(key):
    found = Credentials(awx())
    found.store_machine("ubuntu", key)
    assert found.stored == [] and "awx_machine_credential" in found.problems[0]


@pytest.mark.parametrize(("organizations", "kept"), [([], {}), ([2], {"aws": 2}), ([2, 1], {"aws": 1}), ([2, 3], {})])
def test_a_named_credential_has_to_be_unambiguous(organizations, kept):
    found = Credentials(awx(credentials=[{"id": one, "name": "prod", "organization": one} for one in organizations]))
    found.use("aws", "prod")
    assert found.kept == kept
    assert bool(found.problems) == (not kept)


@pytest.mark.parametrize(
    ("objects", "is_rejected"),
    [
        ({}, True),
        ({"execution_environments": [{"id": 3, "name": "x environment", "organization": 2}]}, True),
        ({"execution_environments": [{"id": 3, "name": "x environment", "organization": 1}]}, False),
        ({"organizations": [OURS | {"default_environment": 3}]}, False),
    ],
)
def test_the_default_image_of_awx_is_rejected(objects, is_rejected):
    assert ("awx_execution_environment" in str(plan(awx(**objects), image="")["problems"])) == is_rejected


@pytest.mark.parametrize(
    ("failed", "templates", "syncs"), [(True, ["x site"], True), (False, [], True), (False, ["x site"], False)]
)
def test_the_project_is_synced_after_a_failure_and_for_a_new_template(failed, templates, syncs):
    existing = awx(
        projects=[{"name": "x", "organization": 1, "last_update_failed": failed}],
        job_templates=[{"name": name, "organization": 1} for name in templates],
    )
    assert plan(existing, templates=[{"name": "site"}])["syncs_project"] is syncs


def test_a_password_in_the_url_of_the_project_is_rejected_without_quoting_it():
    (problem,) = plan(awx(), project_url="https://me:t0ken@git.example/x")["problems"]
    assert "awx_project_credential" in problem and "t0ken" not in problem
    assert plan(awx(), project_url="ssh://git@git.example:22/x")["problems"] == []


def test_only_a_system_administrator_creates_the_organization():
    assert plan(awx(organizations=[]))["problems"] == []
    assert "awx_organization" in plan(awx(is_superuser=False, organizations=[]))["problems"][0]


@pytest.mark.parametrize(
    ("stored", "differ"),
    [
        (json.dumps({"__lambdafs_inventory": {}, "count": 1}), False),
        (json.dumps({"count": 1, "removed": 2}), True),
        (json.dumps({"count": 1, "__lambdafs_repository": {}}), True),
        ("count: 2", True),
    ],
)
def test_what_a_sync_adds_is_no_change(stored, differ):
    existing = awx(inventories=[{"id": 4, "name": "x", "organization": 1, "variables": stored}])
    assert plan(existing, {"count": 1})["variables_differ"] == differ
