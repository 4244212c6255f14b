# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds out when the operator's AWS credentials expire. AWS has no request for that, but many tools record it."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from .aws_environment import selected_profiles

# From version 2 of the AWS CLI, aws-vault and export_credentials.py
_VARIABLES = ("AWS_CREDENTIAL_EXPIRATION", "AWS_SESSION_EXPIRATION")
# In the credentials file, from saml2aws, aws-mfa and aws-azure-login
_PROFILE_KEYS = ("x_security_token_expires", "expiration", "aws_expiration")


def expiry_warning(seconds: float) -> str:
    """Return a warning if the shell's credentials are known to expire within this time, or an empty string."""
    now = datetime.now(UTC)
    expiry, end = _expiry(os.environ, now), now + timedelta(seconds=seconds)
    if expiry is None or expiry >= end:
        return ""
    return (
        f"The AWS credentials expire at {expiry:%Y-%m-%d %H:%M} UTC, expected them to last until the estimated end at "
        f"{end:%Y-%m-%d %H:%M} UTC. The experiment would fail then, and could not remove its VMs: use credentials that "
        "last longer or renew themselves, such as an instance role"
    )


def _expiry(environment: Mapping[str, str], now: datetime) -> datetime | None:
    """Return the earliest recorded expiry. One in the past is left over from credentials that have been replaced."""
    times = []
    for text in filter(None, _recorded(environment)):
        with suppress(ValueError):
            time = datetime.fromisoformat(str(text).strip().replace("UTC", "Z"))
            times.append(time.astimezone(UTC) if time.tzinfo else time.replace(tzinfo=UTC))
    return min((time for time in times if time > now), default=None)


def _recorded(environment: Mapping[str, str]) -> Iterator[object]:
    profiles = list(selected_profiles(environment).values())
    if not profiles:
        yield from map(environment.get, _VARIABLES)
    for source in profiles[-1:]:  # botocore assumes the roles of the other profiles again
        yield from map(source.get, _PROFILE_KEYS)
        token = _sso_token(source)
        yield None if "refreshToken" in token else token.get("expiresAt")


def _sso_token(profile: Mapping[str, Any]) -> dict[str, Any]:
    """Return the token that `aws sso login` has cached for a profile; empty if there is none."""
    if name := profile.get("sso_session") or profile.get("sso_start_url"):
        digest = hashlib.sha1(name.encode(), usedforsecurity=False).hexdigest()
        with suppress(OSError, ValueError, TypeError):
            return dict(json.loads(Path(f"~/.aws/sso/cache/{digest}.json").expanduser().read_bytes()))
    return {}
