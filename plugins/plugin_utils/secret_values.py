# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The secrets in a host's settings: the values from Ansible Vault, and the parts that look secret."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import EncryptedString
from ansible.template import Templar

from ..module_utils.common.redaction import Redactor, is_distinctive, secret_parts
from ..module_utils.common.secret_parts import SECRET_VALUES, has_secret_key, leaves
from .misplaced_settings import encrypted_names
from .template_references import used_variables

OF_SERVICES = (
    "driver_vm_environment",
    "driver_vm_properties",
    "hopsfs_namenode_jvm_options",
    "ndb_sql_extra_settings",
    "zookeeper_extra_settings",
    "zookeeper_jvm_options",
)
"""The settings that the services on the hosts get, and may print."""
PASSED_THROUGH = (
    *OF_SERVICES,
    "benchmark_environment",
    "benchmark_java_options",
    "eks_openwhisk_invoker_options",
    "eks_openwhisk_namenode_jvm_options",
    "eks_openwhisk_values",
    "file_system_namenode_properties",
)
URLS = (
    "driver_vm_basic_test_archive",
    "driver_vm_benchmark_archive",
    "driver_vm_helm",
    "driver_vm_hopsfs_archive",
    "driver_vm_jdk_archive",
    "driver_vm_kubectl",
    "driver_vm_kubectl_releases",
    "driver_vm_lambdafs_archive",
    "driver_vm_ndb_client_archive",
    "eks_openwhisk_chart",
    "eks_openwhisk_chart_git",
    "eks_openwhisk_chart_repository",
    "eks_openwhisk_namenode_jar",
    "lambdafs_operator_address_url",
    "ndb_common_apt_key",
    "ndb_common_apt_repository",
    "ndb_common_archive",
    "zookeeper_archive",
)
MIXED = (*PASSED_THROUGH, *URLS)
"""The settings that may hold a secret beside ordinary values. A password setting has `no_log` in its spec instead."""


def secrets_in(templar: Templar, loader: Any, names: Iterable[str] = MIXED) -> set[str]:
    """The secrets in these settings of the templar's host, except in a value that cannot be evaluated."""
    variables = templar.available_variables
    given = {name: variables[name] for name in names if name in variables}
    directories = variables.get("ansible_inventory_sources", [])
    encrypted = encrypted_names(loader, directories)
    found: set[str] = set()
    for name, value in given.items():
        evaluated = _evaluated(templar, value)
        found.update(_named(evaluated), *map(secret_parts, _texts(evaluated)))
        protected = [evaluated] if name in encrypted else _from_vault(name, value, templar, encrypted)
        # A file may wrap a long value, or split it into options
        found.update(filter(is_distinctive, (part for text in _texts(protected) for part in (text, *text.split()))))
    return found


def for_sharing(templar: Templar, loader: Any, others: Iterable[str] = ()) -> Redactor:
    """Redacts results. A password such as 1234 is found only by its place, because a measured value may equal it."""
    return Redactor(filter(is_distinctive, [*secrets_in(templar, loader), *others]))


def _from_vault(name: str, value: Any, templar: Templar, encrypted: Collection[str]) -> list[Any]:
    """The encrypted values in a setting and in the variables that it uses."""
    variables = templar.available_variables
    used = used_variables(value, variables)
    raw = leaves([value, *(variables.get(one) for one in used)])
    found = [str(leaf) for leaf in raw if isinstance(leaf, EncryptedString)]
    if SECRET_VALUES in used and SECRET_VALUES in variables:  # in a job, from a credential
        found.append(json.loads(str(variables[SECRET_VALUES])).get(name))
    return [*found, *(_evaluated(templar, variables.get(one)) for one in used if one in encrypted)]


def _evaluated(templar: Templar, value: Any) -> Any:
    """The value, with None for each part that needs a variable which this task lacks."""
    if isinstance(value, Mapping):
        return {key: _evaluated(templar, item) for key, item in value.items()}
    if isinstance(value, list):
        return [_evaluated(templar, item) for item in value]
    with suppress(AnsibleError):
        return templar.template(value)
    return None


def _named(value: Any) -> Iterator[str]:
    """The values whose key is the name of a secret, and private keys."""
    if isinstance(value, Mapping):
        for key, item in value.items():
            yield from _texts(item) if has_secret_key(value, key) else _named(item)
    elif isinstance(value, list):
        for item in value:
            yield from _named(item)
    elif "PRIVATE KEY-----" in str(value):
        yield str(value)


def _texts(value: Any) -> Iterator[str]:
    return (str(leaf) for leaf in leaves(value) if not isinstance(leaf, bool | None))
