# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""MySQL's dual passwords: the old password stays valid until it is discarded."""

from __future__ import annotations

from dataclasses import dataclass

from ansible_collections.ansible.mysql.plugins.module_utils.implementations.mysql.hash import mysql_sha256_password_hash

from .sql_connection import SqlServer

ACCOUNT = (
    "SELECT authentication_string, User_attributes->>'$.additional_password' IS NOT NULL,"
    " DATEDIFF(NOW(), password_last_changed) FROM mysql.user WHERE User = %s AND Host = %s"
)


@dataclass(frozen=True)
class Passwords:
    """An account's password hash, whether an old password is also valid, and the password's age."""

    hash: str
    old_valid: bool
    age_days: int


def read(server: SqlServer, name: str, host: str) -> Passwords | None:
    """The account's passwords, or None if the account does not exist.

    Raises:
        SqlError: the SQL node returned an error or is unreachable.
    """
    rows = server.query(ACCOUNT, [name, host])
    if not rows:
        return None
    hashed, old_valid, age = rows[0]
    text = hashed.decode("utf-8", "replace") if isinstance(hashed, bytes) else str(hashed)
    return Passwords(text, bool(old_valid), int(age or 0))


def is_current(found: Passwords, password: str, salt: str) -> bool:
    """Whether the account has this password."""
    return str(mysql_sha256_password_hash(password, salt)) == found.hash


def statement(found: Passwords, password: str, salt: str, discard: bool) -> str:
    """The statement that sets the password or discards the old one; empty if no change is needed.

    The account's name and host are placeholders for the connection to fill in.

    Args:
        found: the account's current state.
        password: the desired password; empty to keep the current one.
        salt: 20 characters, the same on every run, so that hashes can be compared.
        discard: whether to discard the old password.
    """
    if password and not is_current(found, password, salt):
        hashed = mysql_sha256_password_hash(password, salt).encode().hex()
        return f"ALTER USER %s@%s IDENTIFIED WITH caching_sha2_password AS 0x{hashed} RETAIN CURRENT PASSWORD"
    return "ALTER USER %s@%s DISCARD OLD PASSWORD" if discard and found.old_valid else ""
