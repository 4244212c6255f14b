# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster._validate_settings): no connection, no API call."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.plugins.action import ActionBase

from ..module_utils.awx.job_settings import names_for_jobs
from ..module_utils.awx.repository import RECORD, pushed_settings_problems
from ..module_utils.common.redaction import Redactor
from ..module_utils.own_hosts.settings import NO_CLOUD, in_terms_of_groups, unchecked_settings
from ..module_utils.settings.blanks import is_optional, or_empty
from ..module_utils.settings.outputs import kubeconfig_problems
from ..module_utils.settings.paths import local_path
from ..module_utils.settings.rules import (
    SETTINGS_PREFIX,
    aws_limit_warnings,
    is_misread,
    operator_cidr_warnings,
    settings_problems,
    shared_database_warnings,
    ssh_source_warnings,
    unknown_name_problems,
    value_problem,
)
from ..module_utils.settings.text import as_dict, as_list
from ..module_utils.settings.upstream import (
    NAMES,
    name_upstream_sources,
    profile_problems,
    unused_names_warnings,
    upstream_sources,
    upstream_value_problem,
)
from ..module_utils.settings.user_subnet_rules import NETWORK_SETTINGS, given_setting_messages
from ..module_utils.vms.operator_keys import operator_key_problems
from ..module_utils.vms.ssh_agent import agent_problems
from ..module_utils.vms.ssh_keys import KeyFile, key_pair_problems, read_key_file, read_private_key
from ..plugin_utils.blank_settings import blank_settings
from ..plugin_utils.given_settings import given
from ..plugin_utils.misplaced_settings import COLLECTION, check_sources
from ..plugin_utils.plain_values import plain
from ..plugin_utils.role_options import ROLES, SETTINGS_ROLE, Options, read_role_options
from ..plugin_utils.secret_values import secrets_in

# AWX gives each job variables such as awx_job_id
FOREIGN_PREFIXES = {"awx"}
# Parsers for values that were given as strings; the roles use the same ones
TEXT_READERS = {"dict": as_dict, "list": as_list}
_KUBECONFIG = ("lambdafs_kubeconfig", "lambdafs_state_dir", "lambdafs_region", "lambdafs_eks_cluster_name")


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Check the settings of a deployment and report every problem at once."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _VALID_ARGS: frozenset[str] = frozenset()

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return ``problems`` and ``warnings``; fail with one line for each problem.

        Raises:
            AnsibleError: the collection's own argument specs cannot be read.
        """
        variables = task_vars or {}
        result: dict[str, Any] = super().run(tmp, variables)
        specs = read_role_options(ROLES)
        names = {*_names_of_all_hosts(variables)}
        problems = unknown_settings(names, specs)
        if RECORD in variables:
            problems += pushed_settings_problems(COLLECTION, names_for_jobs(specs)[0], variables[RECORD])
        ignored, warnings = check_sources(self._loader, variables, self._templar)
        blanks = blank_settings(variables)
        problems += [*ignored, *blanks.values()]
        variables = {name: value for name, value in variables.items() if name not in blanks}

        profile = plain(self._templar.template(variables.get("aws_profile")))
        is_own = self._templar.template(variables.get("lambdafs_cloud")) == NO_CLOUD
        if is_own:
            skipped = unchecked_settings(specs)
            variables = {name: value for name, value in variables.items() if name not in skipped}
        else:
            problems += profile_problems(profile, os.environ.get("AWS_PROFILE"))

        sources = upstream_sources(variables)
        settings, value_problems = typed_settings(self._templar, specs[SETTINGS_ROLE], variables, sources)
        problems += value_problems
        for role, options in specs.items():
            if role != SETTINGS_ROLE:
                problems += _literal_problems(options, variables)
        problems += settings_problems(settings)
        if settings.get("lambdafs_subnet_ids"):
            related = (*NETWORK_SETTINGS, "eks_openwhisk_internal")
            conflicts, unused = given_setting_messages(
                given(variables["hostvars"], variables["inventory_hostname"], related)
            )
            problems, warnings = problems + conflicts, warnings + unused
        if settings.get("lambdafs_eks") and settings.keys() >= set(_KUBECONFIG):
            problems += kubeconfig_problems(*(settings[name] for name in _KUBECONFIG))
        if {"lambdafs_ssh_private_key_file", "lambdafs_ssh_public_key_file"} <= settings.keys():
            text = settings.get("lambdafs_ssh_public_key") or ""
            private = read_private_key(settings["lambdafs_ssh_private_key_file"])
            public = KeyFile("", text) if text else read_key_file(settings["lambdafs_ssh_public_key_file"])
            problems += key_pair_problems(private, public) or agent_problems(private, public)
            if "lambdafs_operator_keys" in settings:  # as it was given: other lists are split at spaces
                keys = plain(self._templar.template(variables["lambdafs_operator_keys"]))
                problems += operator_key_problems(keys, public.text)
        problems = [in_terms_of_groups(one) if is_own else name_upstream_sources(one, sources) for one in problems]
        warnings += operator_cidr_warnings(settings) + aws_limit_warnings(settings) + unused_names_warnings(names)
        warnings += ssh_source_warnings(settings)
        warnings += shared_database_warnings(settings, len(variables.get("groups", {}).get("namenode_hopsfs", [])))
        if problems:
            problems = Redactor(secrets_in(self._templar, self._loader)).values(problems)
        result.update(changed=False, problems=problems, warnings=warnings)
        if problems:
            result.update(failed=True, msg="\n".join(problems))
        else:
            result["msg"] = f"{len(settings)} settings are valid"
        return result


def typed_settings(
    templar: Any, options: Options, variables: dict[str, Any], sources: dict[str, str]
) -> tuple[dict[str, Any], list[str]]:
    """The settings whose values have the declared type, and a message for each of the others.

    ``sources`` has the upstream name of each setting that takes its value from an upstream variable.
    """
    settings: dict[str, Any] = {}
    problems: list[str] = []
    for name, spec in options.items():
        if name not in variables:
            continue
        try:
            value = plain(templar.template(variables[name]))
        except AnsibleError as error:
            reason = " ".join(str(error).split())
            problems.append(f"{name} has no value ({reason}); expected {spec.get('type', 'str')}; correct it")
            continue
        source = sources.get(name)
        if source and (problem := upstream_value_problem(source, plain(templar.template(variables[source])))):
            problems.append(problem)
            continue
        if is_optional(name, spec):
            value = or_empty(value)
        if spec.get("type") in TEXT_READERS:
            value = TEXT_READERS[spec["type"]](value)
        outcome = ArgumentSpecValidator({name: spec}).validate({name: value})
        if outcome.error_messages or is_misread(value, spec.get("type", "str"), written=False):
            problems.append(value_problem(name, value, spec))
        elif spec.get("type") == "path":
            settings[name] = local_path(value)
        else:
            settings[name] = outcome.validated_parameters[name]
    return settings, problems


def unknown_settings(names: set[str], specs: Mapping[str, Options]) -> list[str]:
    """A message for each variable that looks like a setting, but is none."""
    known = {name for options in specs.values() for name in options}
    prefixes = [SETTINGS_PREFIX, *(f"{role}_" for role in specs if role not in FOREIGN_PREFIXES)]
    return unknown_name_problems(names - NAMES, known, prefixes)


def _literal_problems(options: Options, variables: Mapping[str, Any]) -> Iterator[str]:
    """A message for each role option that is set to an invalid literal value for all hosts.

    The role would report it too, but only after VMs are already being billed. Templates are left to the role, because
    they may need facts of the VM.
    """
    for name, spec in options.items():
        if name not in variables or "{{" in str(variables[name]) or "{%" in str(variables[name]):
            continue
        value = or_empty(plain(variables[name]))
        outcome = ArgumentSpecValidator({name: spec}).validate({name: value})
        if outcome.error_messages or is_misread(value, spec.get("type", "str"), written=True):
            yield value_problem(name, value, spec)


def _names_of_all_hosts(variables: dict[str, Any]) -> Iterator[str]:
    """The variable names of all hosts, without evaluating their values."""
    yield from variables
    for host in variables.get("groups", {}).get("all", []):
        yield from variables["hostvars"].raw_get(host)
