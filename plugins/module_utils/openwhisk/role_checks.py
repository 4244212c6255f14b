# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the settings of the role eks_openwhisk, the NameNode jar, and a running OpenWhisk."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..common.advice import kubectl
from ..vms.proxy import without_secrets

_KEY = re.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}:[A-Za-z0-9]{64}$")
# Prefixes of the chart's default keys
_PUBLIC_KEYS = ("789c46b1-71f6-4ed5-8c54-816aa4f8c502", "23bc46b1-71f6-4ed5-8c54-816aa4f8c502")
# Java 8 silently ignores a longer _JAVA_OPTIONS, and any further options in it
_MOST_OPTION_BYTES = 1023
_MOST_OPTIONS = 64


def openwhisk_settings_problems(given: Mapping[str, Any]) -> Iterator[str]:
    """Check the role's settings.

    Args:
        given: the version of `helm`; the user's `values` and `keys`; `tls_files`; the NameNodes' `memory_mb` and
            `concurrency`, each with its limit; the `jar` and its `checksum`; the release's values for the `invoker`;
            the name of the `secret` with the NameNodes' configuration; whether the `scheduler` is enabled; the
            NameNodes' `jvm_options` as one line, and the name of the Secret with their `environment`. `helm` is None
            in a run that does not use it.
    """
    if given["helm"] is not None and not re.match(r"v[34]\.", given["helm"]):
        yield (
            f"helm is {given['helm'] or 'not on PATH'}, expected version 3 or 4; install it with make venv, or see "
            "https://helm.sh/docs/intro/install/"
        )
    yield from _key_problems([str(key) for key in given["keys"] if key], given["values"])
    if any(given["tls_files"]) and not all(given["tls_files"]):
        yield "eks_openwhisk_tls_certificate_file or eks_openwhisk_tls_key_file is empty, expected both or neither"
    for name, limits in (("memory_mb", "memory_limits_mb"), ("concurrency", "concurrency_limits")):
        value, limit = given[name]
        if value > limit:
            yield (
                f"eks_openwhisk_namenode_{name} is {value}, expected at most {limit}; lower it, or raise "
                f"eks_openwhisk_{limits}"
            )
    if re.match("https?://", str(given["jar"])) and not re.match("[0-9a-f]{64}$", str(given["checksum"])):
        yield (
            f"eks_openwhisk_namenode_jar is a URL and eks_openwhisk_namenode_jar_checksum is '{given['checksum']}', "
            "expected the jar's SHA-256 in 64 digits"
        )
    if given["scheduler"] and f"/{given['invoker']['imageName']}".partition("@")[0].endswith("/scusemua/invoker"):
        yield (
            f"the invoker image {given['invoker']['imageName']} exits at startup with OpenWhisk's scheduler, expected "
            "an image that supports it; remove eks_openwhisk_invoker_image, or set eks_openwhisk_scheduler to false"
        )
    if not mounts_secret(given["invoker"], given["secret"]):
        yield (
            "eks_openwhisk_values or eks_openwhisk_invoker_options override the options that give the NameNodes this "
            "deployment's configuration, expected invoker.containerFactory.impl 'kubernetes' and a "
            f"whisk.kubernetes.pod-template with the Secret {given['secret']}; remove the override"
        )
    if given["jvm_options"] and (problem := _jvm_options_problem(given["jvm_options"])):
        yield f"eks_openwhisk_namenode_jvm_options has {problem}"
    if given["jvm_options"] and given["environment"] not in _pod_template(given["invoker"]):
        yield (
            "eks_openwhisk_namenode_jvm_options cannot reach the NameNodes, expected a whisk.kubernetes.pod-template "
            f"with the Secret {given['environment']} in envFrom: add it to your own template"
        )


def _jvm_options_problem(line: str) -> str:
    """The message has no option, because one may be secret."""
    lexer = shlex.shlex(line, posix=True)
    lexer.whitespace_split, lexer.commenters, lexer.escape = True, "", ""
    try:
        options = list(lexer)
    except ValueError:
        return "an unclosed quote, expected quotes in pairs: close it"
    if not all(option.startswith("-") for option in options):
        return 'a word without a leading hyphen, expected options such as -Xss1m or -Dname="two words": correct it'
    if len(options) > _MOST_OPTIONS or len(line.encode()) > _MOST_OPTION_BYTES:
        return (
            f"{len(options)} options of {len(line.encode())} bytes, expected at most {_MOST_OPTIONS} of "
            f"{_MOST_OPTION_BYTES} bytes, which Java 8 reads: remove some"
        )
    return ""


def mounts_secret(invoker: Mapping[str, Any], secret: str) -> bool:
    """Whether the invoker mounts the Secret into the pods of actions. Only its last pod template takes effect."""
    mounted = rf"pod-template=(?!.*pod-template=).*secretName[^,}}]*{re.escape(secret)}\b"
    return invoker["containerFactory"]["impl"] == "kubernetes" and bool(re.search(mounted, str(invoker["options"])))


def _key_problems(keys: Sequence[str], values: Mapping[str, Any]) -> Iterator[str]:
    if any(isinstance(values.get(part), Mapping) and "auth" in values[part] for part in ("whisk", "db")):
        yield (
            "eks_openwhisk_values contains whisk.auth or db.auth, expected keys in eks_openwhisk_auth_system, "
            "eks_openwhisk_auth_guest and eks_openwhisk_database_password; move them there"
        )
    if not all(_KEY.match(key) for key in keys):
        yield (
            "eks_openwhisk_auth_system or eks_openwhisk_auth_guest is malformed, expected UUID:SECRET with 64 letters "
            "and digits after the colon; correct it"
        )
    if any(key.startswith(_PUBLIC_KEYS) for key in keys):
        yield (
            "eks_openwhisk_auth_system or eks_openwhisk_auth_guest is the chart's default, which is public; expected a "
            "key of your own, or an empty value to generate one"
        )


def openwhisk_jar_problems(
    found: Mapping[str, str], selected: Mapping[str, str], main_class: str, host: str, check_mode: bool
) -> Iterator[str]:
    """Compare the jar that _namenode_jar_info has found on a host with the selected one."""
    if found["jar"]:
        if selected["checksum"] not in ("", found["checksum"]):
            yield (
                f"{found['jar']} on {host} has SHA-256 {found['checksum']}, expected {selected['checksum']}; correct "
                "eks_openwhisk_namenode_jar"
            )
    # In check mode, the jar may not have been downloaded or unpacked yet
    elif not (check_mode and (selected["url"] or host != "localhost")):
        wanted = without_secrets(selected["source"]) or f"jar with {main_class} in λFS's Hadoop distribution"
        yield (
            f"Found no {wanted} on {host}, expected the NameNode jar: set eks_openwhisk_namenode_jar to its path there "
            "or on the control node, or to its URL, or deploy a λFS driver (lambdafs_driver_lambdafs_count) with "
            "site.yml --tags compute,driver"
        )


def openwhisk_health_problems(
    deployments: Sequence[Mapping[str, Any]],
    wanted: Sequence[str],
    claims: Sequence[Mapping[str, Any]],
    kubeconfig: str = "",
    may_cache: bool = False,
) -> Iterator[str]:
    """Check the NameNode deployments' names, responses, key and cache, and that claims have volumes."""
    statuses = {one["name"]: one.get("web_status", 200) for one in deployments}
    expected = f"expected {len(wanted)} deployments: run --tags namenodes"
    if missing := [name for name in wanted if name not in statuses]:
        yield f"{', '.join(missing)} not registered, {expected}"
    if surplus := sorted(statuses.keys() - set(wanted)):
        yield f"{', '.join(surplus)} registered, {expected} -e lambdafs_namenode_prune=true"
    if silent := [name for name, status in statuses.items() if status not in (200, 204)]:
        yield f"{', '.join(silent)} did not respond as a web action, expected a response: run --tags namenodes"
    if keyless := [one["name"] for one in deployments if not one.get("requires_key", True)]:
        yield f"{', '.join(keyless)} required no key or another one, expected the deployment's: run site.yml"
    caching = [one["name"] for one in deployments if one.get("annotations", {}).get("lambdafs.cluster/cache")]
    if caching and not may_cache:
        yield (
            f"{', '.join(caching)} started with the metadata cache on, expected it off as in lambdafs_namenode_cache: "
            "run site.yml --tags namenodes"
        )
    if unbound := [one["metadata"]["name"] for one in claims if one["status"]["phase"] != "Bound"]:
        command = kubectl(kubeconfig, "describe pvc --all-namespaces")
        yield f"{', '.join(unbound)} not bound to a volume, expected every claim to be bound: see {command}"


def _pod_template(invoker: Mapping[str, Any]) -> str:
    """The invoker's Java options from the last pod template on, which is the one that counts."""
    return str(invoker["options"]).rpartition("pod-template=")[2]
