"""A cluster's certificates pass Python's strict verification, as those of EKS do."""

from __future__ import annotations

import ssl
from pathlib import Path

import pytest

from lab.kubernetes import pki
from tests.unit.handshake import run_handshake


@pytest.mark.parametrize("name", ["kubernetes.default", "10.0.0.4"])
def test_the_api_server_and_its_administrator_trust_each_other(tmp_path: Path, name: str) -> None:
    files = pki.Files(tmp_path)
    pki.make(files, ["kubernetes.default"], ["10.0.0.4"])
    server = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=str(files.ca))
    server.load_cert_chain(files.server, files.server_key)
    server.verify_mode = ssl.CERT_REQUIRED
    client = ssl.create_default_context(cafile=str(files.ca))
    client.load_cert_chain(files.admin, files.admin_key)
    run_handshake(server, client, name)
