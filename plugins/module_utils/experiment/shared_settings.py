# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings file among an experiment's results: the deployment's sizes and tuning, in a form that can be published.

A setting is in it only if it matches a rule here, so a new name, address or path stays out by default.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from ..benchmark.config import LAMBDAFS
from ..benchmark.manifest import SECRET
from ..common.redaction import Redactor
from ..common.secret_parts import Secret
from .axis import Definition, changes_of, points_of

_OF_THE_DEPLOYMENT = re.compile(
    r"(lambdafs|driver_vm|eks_openwhisk|file_system|hopsfs_namenode|ndb|zookeeper)_"
    r"|benchmark_(java_options|commander_executes)$"
)
# Numbers and booleans that concern one site or one run. The experiment sets HopsFS's cache itself
_NOT_TUNING = re.compile(
    r"_(port|timeout|asked|prune|days|id)$|_(confirm|image|endpoint|basic_test)_|_hopsfs_cache$"
    r"|_(announce_private_ip|copy_operator_key|firewall|iam_certificate|internal|kubeconfig|nat_gateway)$"
    r"|_(shared_arbitrator|stop_foreign_server|time_sync)$"
)
# The texts, lists and dictionaries that are sizes or tuning
_TUNING = re.compile(
    r"_(size|instance_type|ami_type|eks_version|database|memory|buffer|idle_container|pause_grace)$"
    r"|_(properties|options|values|extra_settings|extra_parameters|limits|limits_m[bs]|sizes_mib)$"
    r"|_namenode_(kind|main)$"
)
# Among those: what names a place or a person, by its key or by its form
_PRIVATE_KEY = re.compile(
    r"(host(name)?s?|address(es)?|endpoint|domain|registry|image(name)?|annotations|bucket|user(name)?)$", re.IGNORECASE
)
_PRIVATE_TEXT = re.compile(
    r"^[/~]|/(home|Users|root)/|://|@|arn:|amazonaws\.com|\b\d{12}\b|\b\d{1,3}(\.\d{1,3}){3}\b"
    r"|\b(ami|sg|subnet|vpc)-[0-9a-f]{8}"
)
_HEADER = "# The sizes and the tuning of the deployment that this experiment last ran on. Each run rewrites this file\n"


def shared_names(options: Mapping[str, Mapping[str, Any]], definition: Definition) -> set[str]:
    """The settings that the file may have, among the options of all roles.

    It lacks those that the axis sets, because the experiment rejects them in a file that is passed with -e.
    """
    value, _point = points_of(definition, LAMBDAFS)[0]
    return {
        name
        for name, spec in options.items()
        if _OF_THE_DEPLOYMENT.match(name)
        and not spec.get("no_log")
        and (not _NOT_TUNING.search(name) if spec.get("type") in ("bool", "float", "int") else _TUNING.search(name))
    } - {*changes_of(definition, LAMBDAFS, value)["variables"]}


def settings_file(settings: Mapping[str, Any], redactor: Redactor) -> str:
    """The text of the file. A comment names each part that it omits as a Secret, as private, or for the redactor."""
    omitted: list[str] = []
    public = _public(dict(sorted(settings.items())), (), omitted, redactor)
    notes = "".join(f"# Omitted as secret or private: {' '.join(place.split())}\n" for place in dict.fromkeys(omitted))
    return f"{_HEADER}{notes}{yaml.safe_dump(public, sort_keys=False, allow_unicode=True)}"


def _public(value: Any, place: Sequence[str], omitted: list[str], redactor: Redactor) -> Any:
    if isinstance(value, Mapping):
        kept = {key: item for key, item in value.items() if not _is_private(str(key), item, redactor)}
        omitted += (".".join([*place, str(key)]) for key in value if key not in kept)
        return {key: _public(item, [*place, str(key)], omitted, redactor) for key, item in kept.items()}
    if isinstance(value, list):
        items = [item for item in value if not _is_private("", item, redactor)]
        omitted += [f"items of {'.'.join(place)}"] * (len(items) < len(value))
        return [_public(item, place, omitted, redactor) for item in items]
    return value


def _is_private(key: str, value: Any, redactor: Redactor) -> bool:
    if isinstance(value, Secret) or SECRET.search(key):
        return True
    if isinstance(value, str) and (_PRIVATE_TEXT.search(value) or redactor.values(value) != value):
        return True
    return isinstance(value, str | list | Mapping) and _PRIVATE_KEY.search(key) is not None
