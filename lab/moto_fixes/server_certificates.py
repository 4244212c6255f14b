"""ListServerCertificates returns only the certificates below `PathPrefix`."""

from __future__ import annotations

from typing import Any

from moto.core.responses import ActionResult
from moto.iam.responses import IamResponse

from lab.moto_fixes.patching import replace


def apply() -> None:
    """Filter moto's listing."""

    def list_server_certificates(self: Any) -> ActionResult:
        prefix, answer = self._get_param("PathPrefix", "/"), original(self).result
        listed = [one for one in answer["ServerCertificateMetadataList"] if (one["Path"] or "/").startswith(prefix)]
        return ActionResult({**answer, "ServerCertificateMetadataList": listed})

    original = replace(IamResponse, "list_server_certificates", list_server_certificates)
