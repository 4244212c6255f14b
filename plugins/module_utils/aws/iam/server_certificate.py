# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""IAM server certificates under one path: lists them, uploads a new one and deletes the superseded ones."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.common.warnings import warn
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.tagging import ansible_dict_to_boto3_tag_list

from ...common.advice import file_advice
from ...common.aws_calls import Item, code_of, delete, list_all, without_empty
from ...common.aws_modules import Result, create
from ...common.polling import poll

Params = Mapping[str, Any]

DIGEST_LENGTH = 12
_RETRY_SECONDS = 5.0


def certificate_name(prefix: str, body: str) -> str:
    """The name of a certificate. IAM certificates are immutable, so new content gets a new name."""
    content = "".join(body.split())
    return f"{prefix}-{hashlib.sha256(content.encode()).hexdigest()[:DIGEST_LENGTH]}"


def certificates(client: Any, path: str, prefix: str) -> list[Item]:
    """The certificates of this path whose name begins with the prefix, as IAM lists them, by name."""
    listed = list_all(client, "list_server_certificates", "ServerCertificateMetadataList", PathPrefix=path)
    found = [item for item in listed if item["Path"] == path and item["ServerCertificateName"].startswith(f"{prefix}-")]
    return sorted(found, key=lambda item: str(item["ServerCertificateName"]))


def read_file(path: str) -> str:
    """The text of a file.

    Raises:
        AnsibleAWSError: it cannot be read.
    """
    try:
        return Path(path).read_text(encoding="utf-8")
    except OSError as error:
        raise AnsibleAWSError(
            f"{path} cannot be read: {error.strerror}; expected a PEM file; {file_advice(error, 'correct the path')}"
        ) from error


def ensure_certificate(client: Any, params: Params, check_mode: bool) -> Result:
    """Upload the certificate if it is missing, or delete all with the prefix. With purge, delete the older ones."""
    present = {item["ServerCertificateName"]: item for item in certificates(client, params["path"], params["prefix"])}
    body = read_file(params["certificate_file"]) if params["state"] == "present" else ""
    name = certificate_name(params["prefix"], body) if body else ""
    surplus = [other for other in present if other != name] if params["purge"] or not body else []
    found = present.get(name)
    is_new = bool(body) and found is None
    if is_new and not check_mode:
        created = create(
            client, "upload_server_certificate", _upload(params, name, body), lambda: _find(client, params, name)
        )
        # A listing may not have it yet
        found = created["ServerCertificateMetadata"] if created else _find(client, params, name)
    if not check_mode:
        surplus = [other for other in surplus if _delete(client, other, params.get("purge_timeout"))]
    kept = sorted({*present, *([name] if name else [])} - {*surplus})
    item = _described(found, [other for other in kept if other != name]) if body else None
    return Result(is_new or bool(surplus), item, {"certificates": sorted(present)}, {"certificates": kept})


def _delete(client: Any, name: str, timeout: int | None) -> bool:
    """Delete a certificate and return whether it is gone. Without a timeout, one that is in use is an error."""

    def attempt() -> bool:
        try:
            delete(client, "delete_server_certificate", ServerCertificateName=name)
        except AnsibleAWSError as error:
            if timeout is None or code_of(error) != "DeleteConflict":
                raise
            return False
        return True

    deleted = poll(attempt, bool, timeout or 0, _RETRY_SECONDS)
    if not deleted:
        warn(f"the old server certificate {name} is still in use after {timeout} s; the next site.yml deletes it")
    return deleted


def _find(client: Any, params: Params, name: str) -> Item | None:
    listed = certificates(client, params["path"], params["prefix"])
    return next((item for item in listed if item["ServerCertificateName"] == name), None)


def _described(found: Item | None, others: list[str]) -> Item:
    """The returned certificate. It has no ARN in check mode before the upload."""
    summary = {"name": found["ServerCertificateName"], "arn": found["Arn"]} if found else {}
    return {**summary, "others": others}


def _upload(params: Params, name: str, body: str) -> dict[str, Any]:
    return without_empty(
        {
            "ServerCertificateName": name,
            "Path": params["path"],
            "CertificateBody": body,
            "CertificateChain": read_file(params["chain_file"]) if params["chain_file"] else None,
            "PrivateKey": read_file(params["key_file"]),
            "Tags": ansible_dict_to_boto3_tag_list(params["tags"]) if params["tags"] else None,
        }
    )
