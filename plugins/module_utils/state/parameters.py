# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A deployment's files in AWS Systems Manager Parameter Store, with one encrypted parameter per file."""

from __future__ import annotations

from typing import Any

from .sync import decode, encode, is_shared

_AT_ONCE = 10
OUTLIVES_TEARDOWN = "backup_passphrase"
"""Backups outlive their deployment, and this can be the only copy of the passphrase for their secrets."""


class ParameterStore:
    """The parameters below one path.

    Args:
        client: a boto3 client of the service ``ssm``.
        path: begins with a slash and ends without one.
        tags: tags for new parameters.
    """

    def __init__(self, client: Any, path: str, tags: dict[str, str]) -> None:
        self._client = client
        self._path = f"{path}/state"
        self._tags = [{"Key": key, "Value": value} for key, value in tags.items()]

    def read(self) -> dict[str, bytes]:
        """Content of all files that belong to the deployment, by name."""
        pages = self._client.get_paginator("get_parameters_by_path").paginate(
            Path=self._path, Recursive=True, WithDecryption=True
        )
        found = {
            parameter["Name"].removeprefix(f"{self._path}/"): parameter["Value"]
            for page in pages
            for parameter in page["Parameters"]
        }
        return {name: decode(value) for name, value in found.items() if is_shared(name)}

    def write(self, name: str, content: bytes, is_new: bool) -> None:
        """Create or update the parameter of one file."""
        request: dict[str, Any] = {
            "Name": f"{self._path}/{name}",
            "Value": encode(name, content),
            "Type": "SecureString",
            "Tier": "Intelligent-Tiering",
        }
        # AWS accepts tags only for a new parameter
        request |= {"Tags": self._tags} if is_new else {"Overwrite": True}
        try:
            self._client.put_parameter(**request)
        except self._client.exceptions.ParameterAlreadyExists:  # a listing may lack what this run has just written
            found = self._client.get_parameter(Name=request["Name"], WithDecryption=True)["Parameter"]
            if found["Value"] != request["Value"]:
                raise

    def remove(self) -> list[str]:
        """Delete the parameters of the deployment, except the passphrase of its backups; returns their names."""
        pages = self._client.get_paginator("get_parameters_by_path").paginate(Path=self._path, Recursive=True)
        names = [parameter["Name"] for page in pages for parameter in page["Parameters"]]
        names = [name for name in names if name != f"{self._path}/{OUTLIVES_TEARDOWN}"]
        for start in range(0, len(names), _AT_ONCE):
            self._client.delete_parameters(Names=names[start : start + _AT_ONCE])
        return names
