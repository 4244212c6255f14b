"""Which secrets the role renew rotates."""

from __future__ import annotations

import json
import os
import shutil
import ssl
import stat
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.tls import client_context

from tests.repository import ROOT
from tests.unit.handshake import run_handshake
from tests.unit.roles.role_templates import Roles

PLAYBOOK = """
- hosts: localhost
  connection: local
  gather_facts: false
  roles: [lambdafs.cluster.values]
  tasks:
    - ansible.builtin.include_role: {name: "lambdafs.cluster.{{ role }}", tasks_from: "{{ part }}"}
"""
ACCOUNT = {"exists": True, "old_valid": False, "is_current": True, "age_days": 10}


def role(state: Path, ends_in: int = 99, account: dict[str, Any] | None = None, **given: Any) -> Roles:
    ends = datetime.now(UTC) + timedelta(days=ends_in, hours=1)
    settings: dict[str, Any] = {
        "lambdafs_state_dir": str(state),
        "groups": {"all": ["mgm", "sql"]},
        "hostvars": {"mgm": {}, "sql": {"_ndb_sql_account": ACCOUNT | (account or {})}},
        "_eks_openwhisk_certificate_info": {"not_after": ends.strftime("%Y%m%d%H%M%SZ")},
        "_driver_vm_key_stat": {"stat": {"exists": True}},
    }
    return Roles("settings", "eks_openwhisk", "driver_vm", "renew", **{**settings, **given})


def found(roles: Roles) -> tuple[list[str], list[str]]:
    """The rotations to resume, and the secrets to generate."""
    return roles.value("__renew_plan.resume"), roles.value("__renew_plan.generate")


@pytest.mark.parametrize(
    ("given", "begun", "made"),
    [
        ({}, [], []),
        ({"ends_in": 29}, [], ["certificate"]),
        ({"ends_in": 30}, [], []),
        ({"ends_in": 30, "renew_certificate_days": 40}, [], ["certificate"]),
        ({"account": {"age_days": 365}}, [], ["ndb_password"]),
        ({"account": {"age_days": 365, "old_valid": True}}, ["ndb_password"], []),
        ({"account": {"is_current": False}}, ["ndb_password"], []),
        ({"renew_now": "namenode_key"}, [], ["namenode_key"]),
        ({"renew_now": "namenode_key", "_state_unfinished": {"rotating": ["namenode_key"]}}, ["namenode_key"], []),
        ({"renew_now": "ndb_password, ssh_key"}, [], ["ndb_password", "ssh_key"]),
        ({"renew_now": ["ndb_password"], "account": {"old_valid": True}}, ["ndb_password"], []),
        ({"account": {"age_days": 365}, "lambdafs_ndb_password": "x"}, [], []),
        ({"ends_in": 1, "eks_openwhisk_tls_certificate_file": "/x"}, [], []),
        ({"ends_in": 1, "_eks_openwhisk_certificate_info": {"skipped": True}}, [], []),
    ],
)
def test_a_due_secret_is_generated_once_unless_the_user_supplied_it(
    tmp_path: Path, given: dict[str, Any], begun: list[str], made: list[str]
) -> None:
    assert found(role(tmp_path, **given)) == (begun, made)


def test_a_partly_distributed_certificate_or_key_is_not_generated_again(tmp_path: Path) -> None:
    (tmp_path / "openwhisk").mkdir()
    certificate, earlier = tmp_path / "openwhisk/tls.crt", tmp_path / "openwhisk/tls.crt.earlier"
    public, earlier_public = tmp_path / "vm_ssh_key.pub", tmp_path / "vm_ssh_key.earlier"
    certificate.write_text("-----BEGIN old\n", encoding="ascii")
    earlier.write_text("-----BEGIN old\n", encoding="ascii")
    public.write_text("ssh-ed25519 old a deployment\n", encoding="ascii")
    earlier_public.write_text("ssh-ed25519 old\n", encoding="ascii")
    due = {"ends_in": 1, "renew_now": ["ssh_key"]}
    assert found(role(tmp_path, **due)) == ([], ["certificate", "ssh_key"])
    certificate.write_text("-----BEGIN new\n", encoding="ascii")
    public.write_text("ssh-ed25519 new a deployment\n", encoding="ascii")
    assert found(role(tmp_path, **due)) == (["certificate", "ssh_key"], [])
    for file in (earlier, earlier_public):
        file.write_text("finished\n", encoding="ascii")
    assert found(role(tmp_path)) == ([], [])


def test_the_report_has_a_line_for_each_secret(tmp_path: Path) -> None:
    roles = role(tmp_path, account={"age_days": 400}, lambdafs_ndb_password="x")  # noqa: S106 - of a test
    lines = roles.value("__renew_plan.lines")
    assert lines[0].startswith("OpenWhisk API certificate expires on 20")
    assert lines[0].endswith(": not due")
    assert lines[1:] == [
        "key of the λFS NameNodes does not expire: not due",
        "NDB password of the file systems is 400 days old: due, but user-supplied, so rotate it yourself",
        "SSH key pair of drivers and clients does not expire: not due",
    ]


@pytest.mark.parametrize(
    ("given", "problem"),
    [
        ({"renew_now": "certificate", "_eks_openwhisk_certificate_info": {}}, "deployment has: ndb_password, ssh_key"),
        ({"renew_now": "ndb_password", "lambdafs_ndb_password": "x"}, "lambdafs_ndb_password is set, expected it"),
        (
            {
                "account": {"exists": False},
                "_eks_openwhisk_certificate_info": {},
                "_driver_vm_key_stat": {"stat": {"exists": False}},
            },
            "run site.yml first",
        ),
    ],
)
def test_only_existing_generated_secrets_are_rotated(tmp_path: Path, given: dict[str, Any], problem: str) -> None:
    assert role(tmp_path, renew_now="ndb_password").value("__renew_plan.problems") == []
    (reported,) = role(tmp_path, **given).value("__renew_plan.problems")
    assert problem in reported


def run_part(directory: Path, role: str, name: str, *options: str) -> str:
    """Ansible's output when a certificate or key is generated or rotated in a directory."""
    (directory / "play.yml").write_text(PLAYBOOK, encoding="utf-8")
    given = {"lambdafs_state_dir": str(directory), "eks_openwhisk_iam_certificate": False, "role": role, "part": name}
    done = subprocess.run(
        ["ansible-playbook", "-i", "other,", directory / "play.yml", "-e", json.dumps(given), *options],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_clients_trust_both_certificates_during_a_rotation(tmp_path: Path) -> None:
    directory = tmp_path / "openwhisk"
    directory.mkdir()
    run_part(tmp_path, "eks_openwhisk", "certificate.yml")
    shutil.copy(directory / "tls.key", directory / "old.key")
    run_part(tmp_path, "eks_openwhisk", "renew_certificate.yml")
    assert "changed=0" in run_part(tmp_path, "eks_openwhisk", "certificate.yml")
    pairs = [("tls.crt", "tls.key"), ("tls.crt.earlier", "old.key")]
    both = "".join((directory / certificate).read_text(encoding="ascii") for certificate, _key in pairs)
    for certificate, key in pairs:
        server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        server.load_cert_chain(directory / certificate, directory / key)
        run_handshake(server, client_context(cadata=both), "owdev-nginx")


def test_the_key_pair_is_generated_once_and_replaced_only_by_a_rotation(tmp_path: Path) -> None:
    state = tmp_path / "state"
    assert "failed=0" in run_part(
        state.parent, "driver_vm", "create_key.yml", "--check", "-e", f"lambdafs_state_dir={state}"
    )
    assert "changed=1" in run_part(tmp_path, "driver_vm", "create_key.yml")
    private, public = tmp_path / "vm_ssh_key", tmp_path / "vm_ssh_key.pub"
    first = private.read_text(encoding="ascii"), public.read_text(encoding="ascii")
    assert "changed=0" in run_part(tmp_path, "driver_vm", "create_key.yml")
    assert (private.read_text(encoding="ascii"), public.read_text(encoding="ascii")) == first
    run_part(tmp_path, "driver_vm", "renew_key.yml")
    assert private.read_text(encoding="ascii") != first[0]
    assert (tmp_path / "vm_ssh_key.earlier").read_text(encoding="ascii") == first[1]
    assert stat.S_IMODE(private.stat().st_mode) == 0o600
