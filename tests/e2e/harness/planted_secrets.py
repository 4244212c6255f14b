"""A distinct secret from Ansible Vault for each setting that may hold one. None has a name that gives it away."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from textwrap import indent
from typing import Any
from uuid import uuid4

import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from lab.hadoop import packing
from tests.repository import ROOT
from tests.web import serving

MARK = "Hush7Hush"
"""Starts every planted secret. The name of its setting follows."""
VAULT_KEY = "of the test"
ON_A_COMMAND_LINE = ("zookeeper_jvm_options", "hopsfs_namenode_jvm_options", "benchmark_java_options")
"""Options of Java, which docs/security.md excepts."""
_VAULT = VaultLib([("default", VaultSecret(VAULT_KEY.encode()))])
_NOWHERE = "http://127.0.0.1:9/software.tar.gz"
_PROGRAM = b"#!/bin/sh\n"


def secret(setting: str) -> str:
    """It has only letters and digits, which no quoting changes."""
    return MARK + setting.title().replace("_", "")


def with_login(setting: str, url: str) -> str:
    return url.replace("://", f"://alice:{secret(setting)}@", 1)


def _read(path: str) -> dict[str, Any]:
    return yaml.safe_load((ROOT / path).read_text(encoding="utf-8"))


def passed_through(value=secret) -> dict[str, Any]:
    """The settings that go into files and options. `value` gives the text for a setting."""
    sql = _read("inventory/lab/group_vars/all/lab.yml")["ndb_sql_extra_settings"]
    invoker = _read("roles/eks_openwhisk/defaults/main.yml")["eks_openwhisk_invoker_options"]
    return {
        **{name: [f"-Dsite.license={value(name)}"] for name in ON_A_COMMAND_LINE},
        **{name: {"SITE_LICENSE": value(name)} for name in ("driver_vm_environment", "benchmark_environment")},
        **{
            name: {"core_site": {"site.license": value(name)}}
            for name in ("driver_vm_properties", "file_system_namenode_properties")
        },
        "zookeeper_extra_settings": {"site.license": value("zookeeper_extra_settings")},
        "ndb_sql_extra_settings": sql | {"report_user": value("ndb_sql_extra_settings")},
        "eks_openwhisk_invoker_options": f"{invoker} -Dsite.license={value('eks_openwhisk_invoker_options')}",
        "eks_openwhisk_namenode_jvm_options": [f"-Dsite.license={value('eks_openwhisk_namenode_jvm_options')}"],
        "eks_openwhisk_values": {
            "docker": {"registry": {"username": "alice", "password": value("registry")}},
            "controller": {"options": f"-Dsite.license={value('eks_openwhisk_values')}"},
        },
    }


def openwhisk_keys() -> dict[str, str]:
    keys = {
        name: f"{uuid4()}:{secret(name):0<64}" for name in ("eks_openwhisk_auth_system", "eks_openwhisk_auth_guest")
    }
    return keys | {"eks_openwhisk_database_password": secret("eks_openwhisk_database_password")}


def lab_urls(environment: Mapping[str, str]) -> dict[str, str]:
    """The lab's own servers, which ignore a login or a query."""
    address, repository = "lambdafs_operator_address_url", f"{environment['AWS_ENDPOINT_URL_S3']}/lab/mysql-apt"
    return {
        address: f"{environment['AWS_ENDPOINT_URL']}/lab/address?key={secret(address)}",
        "ndb_common_apt_repository": with_login("ndb_common_apt_repository", repository),
        "ndb_common_apt_key": with_login("ndb_common_apt_key", f"{repository}/key.asc"),
    }


@contextmanager
def served_tools(directory: Path, address: str, *tools: str) -> Iterator[dict[str, str]]:
    """Yields the settings with which a driver downloads a fake of helm, an archive, or of kubectl, a single file."""
    files = {"helm": ("helm.tar.gz", packing.tarball("helm", {"helm": packing.Entry(_PROGRAM, is_program=True)}))}
    files["kubectl"] = ("kubectl", _PROGRAM)
    directory.mkdir()
    with serving(directory, address) as url:
        settings = {}
        for tool in tools:
            (name, content), setting = files[tool], f"driver_vm_{tool}"
            (directory / name).write_bytes(content)
            settings[setting] = with_login(setting, f"{url}/{name}")
            settings[f"{setting}_checksum"] = f"sha256:{hashlib.sha256(content).hexdigest()}"
        yield settings


def replacements() -> dict[str, str]:
    """Other software and passwords than the defaults, for runs that install nothing. No server has these URLs."""
    archives = ("lambdafs", "hopsfs", "jdk", "ndb_client", "benchmark", "basic_test")
    checksums = {f"driver_vm_{name}_archive": f"sha256:{'0' * 64}" for name in archives}
    checksums |= {
        "ndb_common_archive": "0" * 64,
        "zookeeper_archive": "0" * 128,
        "eks_openwhisk_namenode_jar": "0" * 64,
    }
    passwords = ("lambdafs_ndb_password", "ndb_sql_password", "driver_vm_ndb_password", "backup_passphrase")
    return {
        **{name: with_login(name, _NOWHERE) for name in (*checksums, "driver_vm_kubectl_releases")},
        **{f"{name}_checksum": checksum for name, checksum in checksums.items()},
        **{name: secret(name) for name in passwords},
    }


def charts() -> dict[str, str]:
    """The same for runs that do not even render OpenWhisk's chart."""
    return {
        name: with_login(name, _NOWHERE)
        for name in (f"eks_openwhisk_chart{end}" for end in ("", "_git", "_repository"))
    }


def save_encrypted(path: Path, settings: Mapping[str, Any]) -> Path:
    """As `ansible-vault create` does."""
    path.write_bytes(_VAULT.encrypt(json.dumps(settings)))
    return path


def plant(checkout: Path, environment: Mapping[str, str], others: Mapping[str, Any]) -> None:
    """Save the settings that change no behavior of a lab, and others, in a file that overrides the lab's own."""
    settings = passed_through() | lab_urls(environment) | dict(others)
    save_encrypted(checkout / "inventory/lab/group_vars/all/vault.yml", settings)


def plant_references(inventory: Path) -> None:
    """Add the passed-through settings to an inventory directory, as templates of encrypted strings in another file."""
    lines = ["all:\n  vars:\n"]

    def reference(name: str) -> str:
        lines.append(f"    vault_{name}: !vault |\n{indent(_VAULT.encrypt(secret(name)).decode(), ' ' * 6)}")
        return f"{{{{ vault_{name} }}}}"

    file = inventory / "group_vars/all.yml"
    settings = yaml.safe_load(file.read_text(encoding="utf-8")) | passed_through(reference)
    file.write_text(yaml.safe_dump(settings), encoding="utf-8")
    (inventory / "vault.yml").write_text("".join(lines), encoding="utf-8")
