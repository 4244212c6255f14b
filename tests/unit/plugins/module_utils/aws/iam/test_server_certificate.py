"""Server certificates: uploaded once under a name that follows their content."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.server_certificate import (
    certificate_name,
    ensure_certificate,
)
from botocore.exceptions import ClientError

PATH = "/LambdaFS/lambdafs/us-east-1/"


class Iam:
    """Server certificates in memory, behind the interface of boto3's client; each page lists one."""

    def __init__(self, *names: str, path: str = PATH) -> None:
        self.found = dict.fromkeys(names, path)
        self.uploads: list[dict[str, Any]] = []

    def can_paginate(self, operation: str) -> bool:
        return operation == "list_server_certificates"

    def get_paginator(self, _operation: str) -> Iam:
        return self

    def paginate(self, PathPrefix: str) -> list[dict[str, Any]]:  # noqa: N803
        return [
            {"ServerCertificateMetadataList": [{"ServerCertificateName": name, "Path": path, "Arn": f"arn:{name}"}]}
            for name, path in sorted(self.found.items())
        ]

    def upload_server_certificate(self, **given: Any) -> dict[str, Any]:
        self.uploads.append(given)
        name = given["ServerCertificateName"]
        self.found[name] = given["Path"]
        return {"ServerCertificateMetadata": {"ServerCertificateName": name, "Arn": f"arn:{name}"}}

    def delete_server_certificate(self, ServerCertificateName: str) -> dict[str, Any]:  # noqa: N803
        del self.found[ServerCertificateName]
        return {}


@pytest.fixture
def params(tmp_path: Path) -> dict[str, Any]:
    (tmp_path / "tls.crt").write_text("CERTIFICATE\n")
    (tmp_path / "tls.key").write_text("KEY\n")
    return {
        "path": PATH,
        "prefix": "own",
        "state": "present",
        "certificate_file": str(tmp_path / "tls.crt"),
        "chain_file": None,
        "key_file": str(tmp_path / "tls.key"),
        "purge": False,
        "tags": {"Project": "LambdaFS"},
    }


NAME = certificate_name("own", "CERTIFICATE\n")


def test_a_certificate_is_uploaded_once_with_its_tags(params: dict[str, Any]) -> None:
    iam = Iam("own-0123", "foreign")
    first = ensure_certificate(iam, params, check_mode=False)
    assert (first.changed, first.found) == (True, {"name": NAME, "arn": f"arn:{NAME}", "others": ["own-0123"]})
    (upload,) = iam.uploads
    assert upload["Tags"] == [{"Key": "Project", "Value": "LambdaFS"}]
    assert "CertificateChain" not in upload
    assert not ensure_certificate(iam, params, check_mode=False).changed
    assert len(iam.uploads) == 1


def test_check_mode_uploads_and_deletes_nothing(params: dict[str, Any]) -> None:
    iam = Iam("own-0123")
    result = ensure_certificate(iam, params | {"purge": True}, check_mode=True)
    assert (result.changed, result.after) == (True, {"certificates": [NAME]})
    assert (iam.uploads, set(iam.found)) == ([], {"own-0123"})


def test_previous_certificates_are_deleted_only_on_request_and_foreign_ones_never(params: dict[str, Any]) -> None:
    iam = Iam("own-0123", "foreign", NAME)
    assert not ensure_certificate(iam, params, check_mode=False).changed
    assert ensure_certificate(iam, params | {"purge": True}, check_mode=False).changed
    assert set(iam.found) == {"foreign", NAME}


def test_absent_deletes_certificates_with_the_prefix_only_on_this_path(params: dict[str, Any]) -> None:
    iam = Iam("own-0123", NAME)
    iam.found["own-elsewhere"] = "/"
    result = ensure_certificate(iam, params | {"state": "absent"}, check_mode=False)
    assert (result.changed, result.found) == (True, None)
    assert set(iam.found) == {"own-elsewhere"}


def test_whitespace_does_not_change_a_certificate() -> None:
    assert certificate_name("own", "A B\n") == certificate_name("own", "A\nB")
    assert certificate_name("own", "A C") != certificate_name("own", "A B")


def test_a_file_that_is_missing_is_reported(params: dict[str, Any]) -> None:
    with pytest.raises(AnsibleAWSError, match=r"/nothing cannot be read: No such file"):
        ensure_certificate(Iam(), params | {"certificate_file": "/nothing"}, check_mode=False)


class BusyIam(Iam):
    """Refuses a number of deletions, as while a load balancer uses the certificate."""

    refusals = 0

    def delete_server_certificate(self, ServerCertificateName: str) -> dict[str, Any]:  # noqa: N803
        self.refusals -= 1
        if self.refusals >= 0:
            raise ClientError({"Error": {"Code": "DeleteConflict", "Message": "in use"}}, "DeleteServerCertificate")
        return super().delete_server_certificate(ServerCertificateName)


def test_a_certificate_in_use_is_a_warning_with_a_timeout_and_else_an_error(
    params: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    warnings: list[str] = []
    monkeypatch.setattr(f"{ensure_certificate.__module__}.warn", warnings.append)
    iam = BusyIam("own-0123", NAME)
    iam.refusals = 3
    with pytest.raises(AnsibleAWSError, match="in use"):
        ensure_certificate(iam, params | {"purge": True}, check_mode=False)
    kept = ensure_certificate(iam, params | {"purge": True, "purge_timeout": 0}, check_mode=False)
    assert (kept.changed, kept.after) == (False, kept.before)
    assert ensure_certificate(iam, params | {"purge": True, "purge_timeout": 10}, check_mode=False).changed
    assert set(iam.found) == {NAME}
    assert warnings == ["the old server certificate own-0123 is still in use after 0 s; the next site.yml deletes it"]
