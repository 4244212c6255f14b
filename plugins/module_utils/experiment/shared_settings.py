# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings file among an experiment's results: the deployment's sizes and tuning, in a form that can be published.

A setting is in it only if it matches a rule here, so a new name, address or path stays out by default.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from ..benchmark.config import LAMBDAFS
from ..common.redaction import Redactor
from .axis import CONCURRENCY, LIMIT, Definition, changes_of, points_of
from .harmless import harmless_part
from .tuning import TUNING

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
OMISSION = "# Omitted, because it is not known to be harmless: "
SETTINGS_HEADER = (
    "# The sizes and the tuning of the deployment that this experiment last ran on. Each run rewrites this file\n"
)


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


def with_tuning(given: Mapping[str, Any], definition: Definition) -> dict[str, Any]:
    """Add the tuning in effect to the settings that the user has set, so that a later default changes no repeat."""
    tuning = definition["deployment"][TUNING]
    # The definition describes a limit of 0, which shares the room of the invoker nodes
    limit = 0 if str(tuning[LIMIT]).startswith("a share") else tuning[LIMIT]
    return {**tuning, LIMIT: limit, **given, CONCURRENCY: tuning[CONCURRENCY]}


def settings_file(settings: Mapping[str, Any], redactor: Redactor) -> str:
    """The text of the file. It lacks each Secret, what the redactor finds, and whatever is not known to be harmless."""
    kept = harmless_part(redactor.values(dict(sorted(settings.items()))))
    notes = "".join(f"{OMISSION}{name}\n" for name in kept.omitted)
    return f"{SETTINGS_HEADER}{notes}{yaml.safe_dump(kept.value, sort_keys=False, allow_unicode=True)}"
