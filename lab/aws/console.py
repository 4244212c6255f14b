"""A VM's SSH host keys as console output, in cloud-init's format."""

from __future__ import annotations

from collections.abc import Iterable

BEGIN = "-----BEGIN SSH HOST KEY KEYS-----"
END = "-----END SSH HOST KEY KEYS-----"


def console_text(hostname: str, host_keys: Iterable[str]) -> str:
    """The console output of a booted VM, or an empty string while it has no host keys.

    Args:
        hostname: the VM's host name without domain.
        host_keys: public keys, one OpenSSH line each.
    """
    keys = list(host_keys)
    if not keys:
        return ""
    return "\n".join([f"{hostname} login: ", BEGIN, *keys, END, ""])
