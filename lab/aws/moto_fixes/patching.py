"""Replaces parts of moto, and fails if a part no longer exists."""

from __future__ import annotations

from typing import Any

from moto.ec2.exceptions import EC2ClientError

from lab.errors import LabError


def replace(owner: Any, name: str, substitute: Any) -> Any:
    """Replace an attribute of a class or module with `substitute`; returns the original.

    Raises:
        LabError: the owner has no such attribute, so the installed moto is an unsupported version.
    """
    if not hasattr(owner, name):
        raise LabError(
            f"moto has no {owner.__name__}.{name}, expected the moto of the lock file; "
            "install requirements-dev.txt again"
        )
    original = getattr(owner, name)
    setattr(owner, name, substitute)
    return original


def ec2_error(code: str, message: str) -> EC2ClientError:
    """An EC2 error of AWS, sent with HTTP status 400."""
    return EC2ClientError(code, message)
