# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registers all NameNode deployments: validates the request, plans and applies changes, and verifies the result."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..common.polling import poll
from .client import Client
from .deployment import NAME, Change, Registered, Wanted, beyond, key_annotations, limits_of, names_of, web_annotations
from .deployments import Deployments, Interrupted, Plan, unsettled
from .jar import CODE_BYTES, Jar, read_jar
from .platform import Platform, namespace_problems, platform_problems, read_platform

_MEBIBYTE = 1024 * 1024
_LIMITS = ("memory", "concurrency", "timeout", "log_limit")


@dataclass(frozen=True)
class Registration:
    """The result: the changes (applied, or planned in check mode), and the current deployments.

    `error` says why some changes were not applied. `done` holds those that were.
    """

    plan: Plan
    done: Sequence[Change]
    present: Sequence[Registered]
    error: str = ""


def wanted_of(values: Mapping[str, Any], jar: Jar) -> Wanted:
    """The desired state of every deployment, from the module's arguments."""
    memory = {values["memory_parameter"]: values["memory"]} if values["memory_parameter"] else {}
    return Wanted(
        kind=values["kind"],
        main=values["main_class"],
        code_sha256=jar.sha256,
        limits=limits_of({name: values[name] for name in _LIMITS}),
        parameters={**memory, **values["parameters"]},
        annotations={**web_annotations(values["web"]), **key_annotations(values.get("key")), **values["annotations"]},
    )


def argument_problems(values: Mapping[str, Any]) -> list[str]:
    """The problems with the arguments alone, one sentence each."""
    found = [
        f"{name} is {values[name]}, expected {minimum} or more: change it"
        for name, minimum in (("count", 0), ("first", 0), ("parallel", 1))
        if values[name] < minimum
    ]
    longest = f"{values['prefix']}{max(values['first'] + values['count'] - 1, 0)}"
    if not NAME.fullmatch(longest):
        found.append(f"prefix is {values['prefix']!r}, expected ASCII letters, digits and @.&_-: change it")
    return found


def jar_problems(jar: Jar, main_class: str) -> list[str]:
    """The problems with the jar."""
    if jar.encoded_size + len(main_class) <= CODE_BYTES:
        return []
    return [
        f"jar {jar.path} has {jar.size / _MEBIBYTE:.1f} MiB, expected at most {CODE_BYTES * 3 // 4 // _MEBIBYTE} MiB, "
        f"since OpenWhisk accepts {CODE_BYTES // _MEBIBYTE} MiB of base64: reduce its size"
    ]


def deployment_problems(values: Mapping[str, Any], platform: Platform, jar: Jar) -> list[str]:
    """Why the platform would reject the deployments."""
    limits = {name: values[name] for name in _LIMITS}
    return [*jar_problems(jar, values["main_class"]), *platform_problems(platform, values["kind"], limits)]


def _parallel_requests(requested: int, jar: Jar | None) -> int:
    """How many requests can run at once with no more code in flight than one action of the maximum size.

    The controller holds several copies of an action's code during any PUT, DELETE or download of that action.
    Eight uploads of 30 MB exhaust its heap of 2 GiB, and it exits. Without a jar, the size of the code is unknown.
    """
    return max(1, min(requested, CODE_BYTES // jar.encoded_size)) if jar else 1


def _reject(problems: Sequence[str]) -> None:
    if problems:
        raise ValueError("; ".join(problems))


def register(client: Client, values: Mapping[str, Any], check_mode: bool) -> Registration:
    """Bring the deployments to the state in the module's arguments, except in check mode.

    Raises:
        ValueError: the arguments cannot be used, or the platform would reject them; nothing was changed.
        WhiskError: the API cannot be queried, or rejects a request; nothing was changed.
    """
    _reject(argument_problems(values))
    jar = read_jar(Path(values["jar"])) if values["state"] == "present" else None
    platform = read_platform(client)
    problems = namespace_problems(platform, values["namespace"])
    _reject(problems + (deployment_problems(values, platform, jar) if jar else []))

    deployments = Deployments(client, platform.namespace, _parallel_requests(values["parallel"], jar))
    present = deployments.read()
    names = names_of(values["prefix"], values["first"], values["count"])
    end = values["first"] + values["count"]
    surplus = beyond(present, values["prefix"], end) if values["prune"] else []
    wanted = wanted_of(values, jar) if jar else None
    plan = (
        deployments.plan(present, names, wanted, values["verify"], surplus)
        if wanted
        else deployments.plan_removal(present, [*names, *surplus])
    )
    if check_mode or not plan.changes:
        return Registration(plan, plan.changes, _sorted_deployments(present, values["prefix"]))

    code = jar.encode() if jar and any(change.sends_code for change in plan.changes) else memoryview(b"")
    try:
        deployments.apply(plan, wanted, code, values["verify"])
    except Interrupted as interruption:
        return Registration(plan, interruption.done, [], str(interruption))

    def pending(now: Mapping[str, Registered]) -> str:
        return unsettled(now, names, wanted, plan.names("remove"))

    now = poll(deployments.read, lambda found: not pending(found), values["settle_timeout"])
    error = f"{pending(now)}: changed, but the action list does not show it yet; run again" if pending(now) else ""
    return Registration(plan, plan.changes, _sorted_deployments(now, values["prefix"]), error)


def _sorted_deployments(present: Mapping[str, Registered], prefix: str) -> list[Registered]:
    """The deployments among the actions, in the order of their numbers."""
    return [present[name] for name in beyond(present, prefix, 0)]


def result_of(registration: Registration) -> dict[str, Any]:
    """The registration as the module returns it."""
    done = Plan(tuple(registration.done), registration.plan.equal)
    return {
        "changed": bool(done.changes),
        "created": done.names("create"),
        "updated": done.names("update"),
        "removed": done.names("remove"),
        "code_sent": [change.name for change in done.changes if change.sends_code],
        "equal": done.equal,
        "deployments": [deployment.as_result() for deployment in registration.present],
        "diff": [change.diff for change in done.changes],
    }
