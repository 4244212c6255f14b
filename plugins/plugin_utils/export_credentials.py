# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A script that prompts for a profile's MFA code, and prints the shell command that exports its temporary keys.

Version 1 of the AWS CLI has no command for this.
"""

from __future__ import annotations

import shlex
import sys
from datetime import UTC, datetime, timedelta

_DEFAULT_ROLE_SECONDS = 3600


def _main(profile: str) -> None:
    from botocore.exceptions import BotoCoreError, ClientError, NoCredentialsError
    from botocore.session import Session

    try:
        session = Session(profile=profile)
        credentials = session.get_credentials()
        if credentials is None:
            raise NoCredentialsError
        keys = credentials.get_frozen_credentials()
    except (BotoCoreError, ClientError, EOFError) as error:
        raise SystemExit(f"Could not get credentials for the AWS profile {profile}: {error}") from None
    values = {"ACCESS_KEY_ID": keys.access_key, "SECRET_ACCESS_KEY": keys.secret_key, "SESSION_TOKEN": keys.token}
    seconds = int(session.get_scoped_config().get("duration_seconds", _DEFAULT_ROLE_SECONDS))
    values["SESSION_EXPIRATION"] = f"{datetime.now(UTC) + timedelta(seconds=seconds):%Y-%m-%dT%H:%M:%SZ}"
    sys.stdout.write(shlex.join(["export", *(f"AWS_{name}={value or ''}" for name, value in values.items())]) + "\n")


if __name__ == "__main__":
    _main(sys.argv[1])
