"""ListServerCertificates returns only the certificates below `PathPrefix`, and certificates have tags."""

from __future__ import annotations

from typing import Any

from moto.core.responses import ActionResult, EmptyResult
from moto.iam.responses import IamResponse

from lab.aws.moto_fixes.patching import replace


def apply() -> None:
    """Patch the listing, and add the operations for tags."""
    _filter_listing()
    _add_tags()


def _tags(self: Any) -> dict[str, str]:
    certificate = self.backend.get_server_certificate(self._get_param("ServerCertificateName"))
    tags: dict[str, str] = vars(certificate).setdefault("lab_tags", {})
    return tags


def _add_tags() -> None:
    def tag_server_certificate(self: Any) -> ActionResult:
        _tags(self).update({tag["Key"]: tag["Value"] for tag in self._get_param("Tags", [])})
        return EmptyResult()

    def untag_server_certificate(self: Any) -> ActionResult:
        for name in self._get_param("TagKeys"):
            _tags(self).pop(name, None)
        return EmptyResult()

    def list_server_certificate_tags(self: Any) -> ActionResult:
        return ActionResult({"Tags": [{"Key": name, "Value": value} for name, value in _tags(self).items()]})

    def upload_server_certificate(self: Any) -> Any:
        answer = upload(self)
        tag_server_certificate(self)
        return answer

    upload = replace(IamResponse, "upload_server_certificate", upload_server_certificate)
    for operation in (tag_server_certificate, untag_server_certificate, list_server_certificate_tags):
        setattr(IamResponse, operation.__name__, operation)


def _filter_listing() -> None:
    def list_server_certificates(self: Any) -> ActionResult:
        prefix, answer = self._get_param("PathPrefix", "/"), original(self).result
        listed = [one for one in answer["ServerCertificateMetadataList"] if (one["Path"] or "/").startswith(prefix)]
        return ActionResult({**answer, "ServerCertificateMetadataList": listed})

    original = replace(IamResponse, "list_server_certificates", list_server_certificates)
