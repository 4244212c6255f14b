# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the builds that the hosts and the NameNode deployments run."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..common.advice import abridged

Build = Mapping[str, Any]
"""A result of the module _hadoop_build_info."""

_DEPLOY = "run site.yml --tags driver,namenodes with the same software settings"
_TITLES = {"lambdafs": "λFS", "hopsfs": "HopsFS"}
_DIGITS = 12
_SHOWN = 3


def unrecorded_problem(home: str) -> str:
    """The error for a host that would return to its image's Hadoop although no setting says so."""
    return (
        f"Hadoop runs from {home}, but this run would select the image's, expected the settings that installed it: "
        "set lambdafs_software or driver_vm_install_method as before, or return to the image's build with "
        "site.yml -e lambdafs_software=none"
    )


def build_report(
    hosts: Iterable[str], hostvars: Mapping[str, Any], variable: str, jars: Mapping[str, Any]
) -> dict[str, Any]:
    """Summarize the builds of a deployment.

    Args:
        hosts: the hosts to consider. Those that were not inspected, or were never configured, are skipped.
        hostvars: the variables of every host.
        variable: the one that holds the build of a host.
        jars: the registered NameNode `deployments` and the `expected` checksum of their jar; empty if unknown.

    Returns:
        `builds` (each with `part`, `checksum` and the `names` that run it), `problems` of mixed or outdated builds,
        and `unrecorded`, the problems of hosts whose software this run does not know.
    """
    found = {host: hostvars[host].get(variable, {}) for host in sorted(hosts)}
    builds = {host: build for host, build in found.items() if build.get("home")}
    parts = {
        f"Hadoop of {title}": _grouped({host: one["checksum"] for host, one in builds.items() if one["system"] == name})
        for name, title in _TITLES.items()
    }
    registered = _grouped({one["name"]: one["code_sha256"] for one in jars.get("deployments", [])})
    parts["NameNode jar"] = registered
    problems = [_mixed(part, groups) for part, groups in parts.items() if len(groups) > 1]
    unrecorded = _grouped({host: one["home"] for host, one in builds.items() if one["unrecorded"]})
    outdated = _grouped({host: ", ".join(one["outdated"]) for host, one in builds.items() if one["outdated"]})
    problems += [
        f"{abridged(names, _SHOWN)}: another build is in use, expected {paths}: {_DEPLOY}"
        for paths, names in outdated.items()
    ]
    expected = jars.get("expected")
    if expected and len(registered) == 1 and expected not in registered and not unrecorded:
        problems.append(_mixed("NameNode jar", registered, expected[:_DIGITS]))
    return {
        "builds": [
            {"part": part, "checksum": checksum, "names": names}
            for part, groups in parts.items()
            for checksum, names in groups.items()
        ],
        "problems": problems,
        "unrecorded": [f"{abridged(names, _SHOWN)}: {unrecorded_problem(home)}" for home, names in unrecorded.items()],
    }


def build_lines(report: Mapping[str, Any]) -> list[str]:
    """The lines of the status page for a result of `build_report`."""
    lines = [f"{one['part']}: {_where(one['checksum'], one['names'])}" for one in report.get("builds", [])]
    return [*lines, *report.get("problems", []), *report.get("unrecorded", [])]


def client_problems(results: Sequence[Build], expected: Build | None = None) -> list[str]:
    """Why a benchmark would not measure one deployed client.

    Args:
        results: each has the name of its host in `item`.
        expected: the `checksum` and the `program_checksum` that every host must have, if they are known.
    """
    absent = {one["item"]: ", ".join(name for name, jar in one["classes"].items() if not jar) for one in results}
    problems = [
        f"{abridged(names, _SHOWN)}: no hadoop-*.jar in {results[0]['home']}/share/hadoop has {classes}, expected "
        f"the client there, since the utility's own copy would be measured: check the Hadoop archive, and {_DEPLOY}"
        for classes, names in _grouped(absent).items()
        if classes
    ]
    for part, key in (("Hadoop", "checksum"), ("benchmark utility", "program_checksum")):
        groups = _grouped({one["item"]: one[key] for one in results})
        if expected and (others := {found: names for found, names in groups.items() if found != expected[key]}):
            problems.append(
                f"{part} is {' and '.join(_where(*other) for other in others.items())}, expected"
                f" {expected[key][:_DIGITS]}, which the results are labeled with: undo any manual change, and run the"
                " experiment again"
            )
        elif len(groups) > 1:
            problems.append(_mixed(part, groups))
    return problems


def _grouped(values: Mapping[str, str]) -> dict[str, list[str]]:
    groups: dict[str, list[str]] = {}
    for name, value in values.items():
        groups.setdefault(value, []).append(name)
    return groups


def _where(checksum: str, names: Sequence[str]) -> str:
    return f"{checksum[:_DIGITS] or 'unknown'} on {abridged(names, _SHOWN)}"


def _mixed(part: str, groups: Mapping[str, Sequence[str]], expected: str = "one build") -> str:
    found = " but ".join(_where(checksum, names) for checksum, names in groups.items())
    return f"Mixed builds: {part} is {found}, expected {expected}: undo any manual change, and {_DEPLOY}"
