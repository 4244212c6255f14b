"""A cluster's certificates are like those of EKS: good, but not for the check that Python has since 3.13."""

from __future__ import annotations

import ssl
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.tls import client_context

from lab.kubernetes import pki
from tests.unit.handshake import run_handshake


@pytest.mark.parametrize("name", ["kubernetes.default", "10.0.0.4"])
def test_the_api_server_and_its_administrator_trust_each_other(tmp_path: Path, name: str) -> None:
    files = pki.Files(tmp_path)
    pki.make(files, ["kubernetes.default"], ["10.0.0.4"])
    server = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=str(files.ca))
    server.load_cert_chain(files.server, files.server_key)
    server.verify_mode = ssl.CERT_REQUIRED
    server.verify_flags &= ~ssl.VERIFY_X509_STRICT  # the real one is written in Go, which has no such check
    client = client_context(cafile=str(files.ca))
    client.load_cert_chain(files.admin, files.admin_key)
    run_handshake(server, client, name)
    client.verify_flags |= ssl.VERIFY_X509_STRICT
    with pytest.raises(ssl.SSLCertVerificationError, match="Missing Authority Key Identifier"):
        run_handshake(server, client, name)
