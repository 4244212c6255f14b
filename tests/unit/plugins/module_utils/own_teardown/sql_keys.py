"""Keys and certificates like those that `mysqld --initialize` writes."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import cache

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

_SUBJECT = "MySQL_Server_9.7.4_Auto_Generated_{}_Certificate"


@cache
def key_pair(subject: str) -> tuple[str, str, str]:
    """The private key, a certificate from the generated authority, and the public key."""
    key, now = rsa.generate_private_key(65537, 2048), datetime.now(UTC)
    issuer, name = (x509.Name.from_rfc4514_string(f"CN={one}") for one in (_SUBJECT.format("CA"), subject))
    certificate = x509.CertificateBuilder(issuer, name, key.public_key(), 1, now, now).sign(key, hashes.SHA256())
    return (
        key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode(),
        certificate.public_bytes(Encoding.PEM).decode(),
        key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode(),
    )


def generated_by_mysqld() -> dict[str, str]:
    """The text of each file."""
    files = {"private_key.pem": key_pair("passwords")[0], "public_key.pem": key_pair("passwords")[2]}
    for kind, certificate in (("CA", "ca.pem"), ("Server", "server-cert.pem"), ("Client", "client-cert.pem")):
        files[f"{kind.lower()}-key.pem"], files[certificate], _public = key_pair(_SUBJECT.format(kind))
    return {name: f"{text}\0" for name, text in files.items()}
