from __future__ import annotations

import socket
import ssl
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import (
    Login,
    SqlError,
    SqlServer,
    tls_context,
)
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from tests.unit.handshake import run_handshake


def certificate(name: str, key: ec.EllipticCurvePrivateKey, issuer: str, signer: ec.EllipticCurvePrivateKey) -> bytes:
    """A certificate as mysqld creates it at its first start: its only extension marks it as a CA or not."""
    now = datetime.now(UTC)
    return (
        x509.CertificateBuilder()
        .subject_name(x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)]))
        .issuer_name(x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, issuer)]))
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - timedelta(hours=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.BasicConstraints(ca=name == issuer, path_length=None), critical=True)
        .sign(signer, hashes.SHA256())
        .public_bytes(serialization.Encoding.PEM)
    )


@pytest.fixture
def server(tmp_path: Path) -> ssl.SSLContext:
    """An SQL node's side of TLS; its CA is in `ca.pem`."""
    authority, key = ec.generate_private_key(ec.SECP256R1()), ec.generate_private_key(ec.SECP256R1())
    (tmp_path / "ca.pem").write_bytes(certificate("ca", authority, "ca", authority))
    (tmp_path / "server.pem").write_bytes(
        certificate("server", key, "ca", authority)
        + key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "server.pem")
    return context


@pytest.fixture
def strict_python(monkeypatch: pytest.MonkeyPatch) -> None:
    """Contexts start as they do since Python 3.13."""
    create = ssl.create_default_context

    def create_strict(*arguments: Any, **options: Any) -> ssl.SSLContext:
        context = create(*arguments, **options)
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        return context

    monkeypatch.setattr(ssl, "create_default_context", create_strict)


@pytest.mark.usefixtures("strict_python")
def test_a_certificate_created_by_mysqld_is_trusted_only_by_its_ca(server: ssl.SSLContext, tmp_path: Path) -> None:
    run_handshake(server, tls_context(str(tmp_path / "ca.pem")), "any")

    stranger = ec.generate_private_key(ec.SECP256R1())
    (tmp_path / "other.pem").write_bytes(certificate("ca", stranger, "ca", stranger))
    with pytest.raises(ssl.SSLCertVerificationError):
        run_handshake(server, tls_context(str(tmp_path / "other.pem")), "any")


def test_a_login_to_a_server_that_hangs_times_out():
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(SqlError, match="timed out") as caught:
        SqlServer(Login(host="127.0.0.1", port=silent.getsockname()[1], timeout=1)).query("SELECT 1")
    assert caught.value.lost
