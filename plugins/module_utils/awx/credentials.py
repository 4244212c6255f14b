# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans the credentials of the jobs, and rejects those that could not work."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ..vms.ssh_keys import KeyFile
from .existing import Existing

_TEMPORARY_KEY = "ASIA"
_DATABASE_PASSWORD = "lambdafs_ndb_password"  # noqa: S105 - a name
_ROUNDS = 600_000


@dataclass
class Credentials:
    """The credentials by purpose, which is `aws`, `machine`, `project` or the name of a secret setting."""

    existing: Existing
    kept: dict[str, int] = field(default_factory=dict)
    """The ids of those that are used as they are."""
    stored: list[dict[str, Any]] = field(default_factory=list)
    """Those to create or update."""
    new_types: list[dict[str, Any]] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def use(self, purpose: str, name: str) -> None:
        """Use the credential that the setting `awx_PURPOSE_credential` names."""
        found = self.existing.credentials_named(name)
        if len(found) == 1:
            self.kept[purpose] = found[0]["id"]
        else:
            self.problems.append(
                f"awx_{purpose}_credential is {name}, and AWX shows {len(found)} credentials of that name, expected "
                f"one: correct the name, or create it in the organization {self.existing.organization_name}"
            )

    def store_aws(self, access_key: str, secret_key: str, environment: Mapping[str, str]) -> None:
        """Store an access key. Without a usable one, a credential of an earlier run stays."""
        name = f"{self.existing.prefix} AWS"
        has_token = environment.get("AWS_SESSION_TOKEN") and access_key == environment.get("AWS_ACCESS_KEY_ID")
        if has_token or access_key.startswith(_TEMPORARY_KEY):
            found = "The AWS access key is temporary: it needs AWS_SESSION_TOKEN and expires"
        elif not (access_key and secret_key):
            found = "The AWS access key or its secret is empty, and AWX cannot use a profile or an instance role"
        else:
            self._store("aws", name, "Amazon Web Services", {"username": access_key, "password": secret_key})
            return
        earlier = self.existing.own("credentials", name)
        inputs = earlier.get("inputs", {})
        if inputs.get("password") and inputs.get("username") and not inputs["username"].startswith(_TEMPORARY_KEY):
            self.kept["aws"] = earlier["id"]
            self.warnings.append(f"{found}, so the credential {name} keeps its access key")
        else:
            self.problems.append(
                f"{found}; expected the key of an IAM user: export only AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, "
                "or name a credential of AWX in awx_aws_credential"
            )

    def store_machine(self, user: str, key: KeyFile) -> None:
        """Store an SSH key, which has been checked if it has a path."""
        if key.path and not key.encrypted:
            self._store(
                "machine", f"{self.existing.prefix} VMs", "Machine", {"username": user, "ssh_key_data": key.text}
            )
        else:
            found = f"{key.path} has a passphrase" if key.path else "is empty"
            self.problems.append(
                f"lambdafs_ssh_private_key_file {found}, expected a key that jobs can load: create a machine "
                "credential with the key in AWX, and name it in awx_machine_credential"
            )

    def store_secret(self, setting: str, value: str, needed_by: str = "") -> None:
        """Store a secret setting. Each has its own type, because AWX does not add fields to a type that is in use."""
        suffix, key = ("database", "ndb_password") if setting == _DATABASE_PASSWORD else (setting, "value")
        name = f"{self.existing.prefix} {suffix}"
        self._store(setting, name, name, {key: value})
        if self.existing.find("credential_types", name):
            return
        if not self.existing.is_system_admin:
            self.problems.append(
                f"{needed_by or setting} needs the credential type {name}, which only a system administrator of AWX "
                "can create: run awx.yml once with the token of one"
            )
        inputs = {"fields": [{"id": key, "type": "string", "label": setting, "secret": True}], "required": [key]}
        self.new_types.append(
            {"name": name, "inputs": inputs, "injectors": {"extra_vars": {setting: "{{ " + key + " }}"}}}
        )

    def _store(self, purpose: str, name: str, kind: str, inputs: dict[str, str]) -> None:
        """AWX never returns a secret, so a description that changes with it triggers the update.

        The fingerprint is slow to compute, and too short to identify a password.
        """
        salt = f"{self.existing.organization_name}/{name}".encode()
        fingerprint = hashlib.pbkdf2_hmac("sha256", "\0".join(inputs.values()).encode(), salt, _ROUNDS, 3).hex()
        description = f"Stored by awx.yml, fingerprint {fingerprint}"
        self.stored.append(
            {"purpose": purpose, "name": name, "type": kind, "inputs": inputs, "description": description}
        )
