# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derives the unfinished operations of a deployment from the marks that they leave."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from functools import cached_property
from pathlib import Path
from typing import Any

from ..aws.compute.instance_plan import Instance, tier_instances
from ..aws.sizing.tags import decode
from ..common.tiers import SCALED
from ..scaling.plan import size_before_stop
from ..state.operation_tags import HIDDEN, read_record

SAFETY_BACKUP = "before-restore-"
_CACHES = {"lambdafs": "λFS", "hopsfs": "HopsFS"}


class Stage(Enum):
    """The states in which an operation can be left, in the order in which they have to be finished."""

    TABLES_INCOMPLETE = ("restore", "the tables may be incomplete")
    NAMENODES_BLOCKED = ("restore", "the tables are complete, but the NameNodes are blocked")
    PASSWORD_PENDING = ("rotation", "servers or their clients may lack the new password or key")
    VERSIONS_MIXED = ("upgrade", "servers may run different versions")
    OLD_SECRET_VALID = ("rotation", "an old secret is still valid")
    CACHE_ON = ("experiment", "NameNodes may still have the metadata cache on, and return stale data")
    SETTINGS_CHANGED = ("experiment", "the deployment may still have its settings and files")
    FILES_LEFT = ("experiment", "the deployment may still have its files")
    TYPES_DIFFER = ("resize", "VMs still have their old instance type")
    GROUPS_STOPPED = ("stop", "the clients or HopsFS NameNodes are scaled to zero")
    CACHES_STALE = ("reformat", "the NameNodes may still have the erased file system in their caches")

    def __init__(self, operation: str, consequence: str) -> None:
        self.operation, self.consequence = operation, consequence


@dataclass(frozen=True)
class Finding:
    """An unfinished operation, and the playbook with its variables and tags that finishes it."""

    stage: Stage
    playbook: str
    variables: Mapping[str, str] = field(default_factory=dict)
    tags: Sequence[str] = ()
    purpose: str = "finish it"
    detail: str = ""

    @property
    def state(self) -> str:
        """What the operation has left."""
        return self.detail or self.stage.consequence


@dataclass(frozen=True)
class Evidence:
    """What a run has read.

    Attributes:
        cluster_name: name of the deployment.
        tags: those of its security group.
        instances: its EC2 instances.
        tiers: its fixed tiers, as this run's settings define them.
        answers: the result of _ndb_marks_info for each running VM that may have an SQL node.
        state_dir: the state directory.
        experiment_dir: the directory of this control node's experiments.
        scaling_groups: its Auto Scaling groups; empty in a run that starts them anyway.
    """

    cluster_name: str
    tags: Mapping[str, str]
    instances: Sequence[Instance]
    tiers: Sequence[Mapping[str, Any]]
    answers: Mapping[str, Mapping[str, Any]]
    state_dir: Path
    experiment_dir: Path
    scaling_groups: Sequence[Mapping[str, Any]] = ()

    @cached_property
    def sizing(self) -> Mapping[str, Any]:
        """The sizing that the deployment remembers."""
        return decode(self.tags)

    @property
    def serving(self) -> list[Mapping[str, Any]]:
        """The answers of the SQL nodes that responded."""
        return [answer for answer in self.answers.values() if answer.get("serves")]

    @property
    def restore_marks(self) -> list[Mapping[str, Any]]:
        """The answers that show a restore. The disk of a stopped SQL node may be outdated, so it counts last."""
        return [answer for answer in self.serving or self.answers.values() if answer.get("restoring")]

    def vms(self) -> Iterator[tuple[str, Instance | None]]:
        """The tier and the instance, if it exists, of each VM that the deployment should have."""
        for tier in self.tiers:
            found, _problems = tier_instances(tier, self.instances)
            count = self.sizing.get(f"lambdafs_{tier['name']}_count", tier["count"])
            yield from ((tier["name"], found.get(index)) for index in range(count))


def findings(evidence: Evidence) -> list[Finding]:
    """The unfinished operations, in the order of Stage."""
    found = (find(evidence) for find in (_restore, _upgrade, _rotation, _experiment, _resize, _reformat, _stop))
    return sorted(filter(None, found), key=lambda finding: list(Stage).index(finding.stage))


def is_down(evidence: Evidence) -> bool:
    """Whether a VM is stopped or missing."""
    return any(vm is None or vm["state"] != "running" for _tier, vm in evidence.vms())


def unknown_because(evidence: Evidence) -> str:
    """Why it is unknown whether the tables of a running NDB are complete; empty if that is known."""
    has_ndb = any(tier == "ndb_datanode" and vm and vm["state"] == "running" for tier, vm in evidence.vms())
    if evidence.serving or not has_ndb:
        return ""
    problems = [f"{host}: {answer['problem']}" for host, answer in evidence.answers.items() if "problem" in answer]
    return "; ".join(problems) if evidence.answers else "no VM of an SQL node is running"


def _restore(evidence: Evidence) -> Finding | None:
    marks = evidence.restore_marks
    if not marks and not read_record(evidence.tags, "restore").parts:
        return None
    if not marks and evidence.serving:
        return Finding(Stage.NAMENODES_BLOCKED, "restore", tags=["namenodes"], purpose="unblock them")
    notes = [mark["note"] for mark in marks if mark["note"] is not None]
    if not notes:  # only NDB knows which backup is the right one
        return Finding(Stage.TABLES_INCOMPLETE, "start", purpose="start NDB and get the command that finishes it")
    backup = _backup_in(notes[0])
    name = backup.get("backup_name", "")
    purpose = "recover the data from before the restore" if name.startswith(SAFETY_BACKUP) else "finish it"
    return Finding(
        Stage.TABLES_INCOMPLETE,
        "restore",
        backup | {"confirm_restore": evidence.cluster_name},
        purpose=purpose if name else "restore the newest backup",
    )


def _backup_in(note: str) -> dict[str, str]:
    """The variables that select a backup. The module _ndb_tables accepts any text as a note."""
    try:
        found = dict(json.loads(note))
    except (TypeError, ValueError):
        return {}
    return {name: str(found[name]) for name in ("backup_name", "backup_location", "backup_cluster") if name in found}


def _upgrade(evidence: Evidence) -> Finding | None:
    record = read_record(evidence.tags, "upgrade")
    return Finding(Stage.VERSIONS_MIXED, "upgrade", record.note, sorted(record.parts)) if record.parts else None


def _rotation(evidence: Evidence) -> Finding | None:
    if read_record(evidence.tags, "rotation").parts:
        return Finding(Stage.PASSWORD_PENDING, "renew")
    directory = evidence.state_dir
    if (
        any(answer["old_password"] for answer in evidence.serving)
        or _was_replaced(directory / "vm_ssh_key.earlier", directory / "vm_ssh_key.pub")
        or _was_replaced(directory / "openwhisk" / "tls.crt.earlier", directory / "openwhisk" / "tls.crt")
    ):
        return Finding(Stage.OLD_SECRET_VALID, "renew")
    return None


def _was_replaced(earlier: Path, current: Path) -> bool:
    """Whether the first file has a key or certificate that the second lacks. A finished rotation leaves one word."""
    if not (earlier.is_file() and current.is_file()):
        return False
    words = earlier.read_bytes().split()
    is_key = len(words) > 1 and words[0].startswith(b"ssh-")
    return not set(words[1:2] if is_key else words[1:]) <= set(current.read_bytes().split())


def cached_systems(evidence: Evidence) -> list[str]:
    """The file systems whose metadata cache an experiment has turned on."""
    return [system for system in _CACHES if f"{system}_cache" in read_record(evidence.tags, "experiment").parts]


def _experiment(evidence: Evidence) -> Finding | None:
    record = read_record(evidence.tags, "experiment")
    if not record.parts and not (evidence.experiment_dir / "groups.json").is_file():
        return None
    stage = Stage.SETTINGS_CHANGED if "settings" in record.parts else Stage.FILES_LEFT
    detail = stage.consequence
    if systems := cached_systems(evidence):
        stage = Stage.CACHE_ON
        detail = " and ".join(f"{_CACHES[system]}'s" for system in systems) + f" {stage.consequence}"
    if added := _added_vms(evidence.instances, record.note.get("groups", "")):
        detail += f"; it has added {added} billed VM{'' if added == 1 else 's'}"
    variables = {"experiment_file": record.note.get("experiment_file", HIDDEN)}
    purpose = "resume it (add --tags abandon to abandon it)"
    return Finding(stage, "experiment", variables, purpose=purpose, detail=detail)


def _added_vms(instances: Sequence[Instance], original: str) -> int:
    """The number of VMs beyond the original sizes of the Auto Scaling groups, which are JSON."""
    try:
        sizes = {tier.component: int(json.loads(original)[tier.group]) for tier in SCALED}
    except (KeyError, TypeError, ValueError):
        return 0
    running = [vm["tags"].get("Component") for vm in instances if vm["state"] in ("pending", "running")]
    return sum(max(running.count(component) - size, 0) for component, size in sizes.items())


def _resize(evidence: Evidence) -> Finding | None:
    for tier, vm in evidence.vms():
        if vm and evidence.sizing.get(f"lambdafs_{tier}_instance_type", vm["instance_type"]) != vm["instance_type"]:
            return Finding(Stage.TYPES_DIFFER, "site", {"confirm_resize": evidence.cluster_name})
    return None


def _reformat(evidence: Evidence) -> Finding | None:
    is_pending = read_record(evidence.tags, "reformat").parts
    return Finding(Stage.CACHES_STALE, "site", purpose="restart them") if is_pending else None


def _stop(evidence: Evidence) -> Finding | None:
    """The Auto Scaling groups are stopped first. Once a VM is stopped too, every playbook reports that VM."""
    if is_down(evidence) or not any(size_before_stop(group) for group in evidence.scaling_groups):
        return None
    return Finding(Stage.GROUPS_STOPPED, "start", purpose="start them again")
