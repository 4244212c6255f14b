# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The region and the credentials that the operator's shell selects."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from pathlib import Path
from shlex import join, quote
from typing import Any

from ..module_utils.settings.control_node import missing_requirements
from ..module_utils.state.identity import FALLBACK_REGION

try:
    from botocore.configloader import load_config, raw_config_parse
    from botocore.exceptions import ConfigNotFound, ConfigParseError
except ImportError:
    HAS_BOTOCORE = False  # preflight reports it
else:
    HAS_BOTOCORE = True

_REGIONS = ("AWS_REGION", "AWS_DEFAULT_REGION")
_PROFILES = ("AWS_PROFILE", "AWS_DEFAULT_PROFILE")
_KEYS = ("AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY", "AWS_SESSION_TOKEN")


def default_region(environment: Mapping[str, str]) -> str:
    """The region that the AWS CLI would use, or us-east-1 if it has none.

    Raises:
        ValueError: a configuration file of AWS cannot be parsed.
    """
    given = _set(environment, _REGIONS)
    return environment[given[0]] if given else _profile_region(environment) or FALLBACK_REGION


def is_region_from_config(variables: Mapping[str, Any], environment: Mapping[str, str]) -> bool:
    """Whether neither a setting nor the environment selects the region.

    Args:
        variables: those of a task, with unrendered templates.
        environment: the shell's variables.
    """
    is_default = "lambdafs.cluster._default_region" in str(variables.get("lambdafs_region"))
    return is_default and "aws_region" not in variables and not _set(environment, _REGIONS)


def credentials_problem(environment: Mapping[str, str]) -> str:
    """The message for credentials that Ansible's AWS modules cannot use, or an empty string."""
    profiles, keys = _set(environment, _PROFILES), _set(environment, _KEYS)
    if not (profiles and keys):
        return profile_problem(environment)
    return (
        f"Found {', '.join(profiles + keys)} in the environment; expected a profile or access keys, because "
        f"Ansible's AWS modules reject both together. To use the keys, as the AWS CLI does, run: unset "
        f"{' '.join(profiles)}. To use the profile, run: unset {' '.join(keys)}"
    )


def profile_problem(environment: Mapping[str, str]) -> str:
    """The message for a profile that would prompt in every task or that botocore cannot use, or an empty string."""
    try:
        profiles = selected_profiles(environment)
    except ValueError as error:
        return str(error)
    for name, profile in profiles.items():
        if profile.get("role_arn") and profile.get("mfa_serial"):
            script = Path(__file__).with_name("export_credentials.py")
            export = join([sys.executable, "-P", str(script), _profile_name(environment)])
            return (
                f"The AWS profile {name} has an mfa_serial; expected credentials that need no prompt, because "
                f"tasks have no terminal. Run: aws_keys=$({export}) && eval $aws_keys && "
                f"export AWS_REGION={quote(default_region(environment))} && unset aws_keys {' '.join(_PROFILES)}"
            )
        is_login = "login_session" in profile and not profile.keys() & {"role_arn", "aws_access_key_id"}
        if is_login and (missing := missing_requirements([], ["awscrt"])):
            return f"The AWS profile {name} is from aws login, so botocore needs its crt extra, {missing[0]}"
    return ""


def selected_profiles(environment: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    """Return the selected profile and its chain of source profiles; none if the environment has access keys.

    Raises:
        ValueError: a configuration file of AWS cannot be parsed.
    """
    profiles: dict[str, dict[str, Any]] = {}
    name = _profile_name(environment)
    while name not in profiles and not _set(environment, _KEYS):
        profile = profiles[name] = _profile(environment, name)
        name = profile.get("source_profile", name) if profile.get("role_arn") else name
    return profiles


def _set(environment: Mapping[str, str], names: tuple[str, ...]) -> list[str]:
    return [name for name in names if environment.get(name)]


def _profile_name(environment: Mapping[str, str]) -> str:
    return next((environment[name] for name in _set(environment, _PROFILES)), "default")


def _profile_region(environment: Mapping[str, str]) -> str:
    return str(_profile(environment, _profile_name(environment)).get("region", ""))


def _profile(environment: Mapping[str, str], name: str) -> dict[str, Any]:
    """Read the two files directly: nearly every task evaluates the region, and a botocore session is slow."""
    if not HAS_BOTOCORE:
        return {}
    settings: dict[str, Any] = {}
    for variable, default, read in (
        ("AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials", raw_config_parse),
        ("AWS_CONFIG_FILE", "~/.aws/config", lambda file: load_config(file)["profiles"]),
    ):
        file = environment.get(variable) or default
        try:
            settings = {key: value for key, value in read(file).get(name, {}).items() if value} | settings
        except ConfigNotFound:
            continue
        except ConfigParseError:
            raise ValueError(f"{file} cannot be parsed, expected AWS's INI format in UTF-8: correct it") from None
    return settings
