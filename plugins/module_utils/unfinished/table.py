# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What each playbook does about each unfinished operation.

stop.yml and teardown.yml are not listed, because they never check. Nothing stops status.yml or a restore.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from enum import Enum

from .findings import Stage


class Action(Enum):
    """What a run does about an unfinished operation."""

    FINISH = "finish"
    PROCEED = "proceed"
    """Reports the operation and leaves it as it is."""
    REPAIR = "repair"
    """Starts and repairs ZooKeeper and NDB, which a restore needs, and stops before the schema and the NameNodes."""
    STOP = "stop"


@dataclass(frozen=True)
class Run:
    """A playbook with its scope.

    Attributes:
        playbook: its short name.
        tags: the selected tags of the playbook, or `all`; empty if a playbook of the user skips it.
        is_complete: whether it runs every changing task on every host.
        confirms_resize: whether it may change instance types.
        may_restart: whether its options let it restart NameNodes, and it has not tried that yet.
    """

    playbook: str
    tags: frozenset[str] = frozenset({"all"})
    is_complete: bool = True
    confirms_resize: bool = False
    may_restart: bool = False


# These tags reach neither the tables nor the NameNodes, and restart no server with other binaries
_INFRASTRUCTURE = frozenset({"provision", "network", "compute", "scaling", "eks", "preflight"})
_RESTORE = frozenset({Stage.TABLES_INCOMPLETE, Stage.NAMENODES_BLOCKED})
_DISTORTING = _RESTORE | {Stage.VERSIONS_MIXED, Stage.PASSWORD_PENDING, Stage.GROUPS_STOPPED, Stage.CACHES_STALE}
_NO_STAGE: frozenset[Stage] = frozenset()
_STOPPED_BY: Mapping[str, frozenset[Stage]] = {
    "site": _RESTORE,
    "scale": _RESTORE | {Stage.PASSWORD_PENDING},
    "namenode_jar": _RESTORE | {Stage.PASSWORD_PENDING},
    "verify": _RESTORE | {Stage.PASSWORD_PENDING, Stage.CACHE_ON, Stage.GROUPS_STOPPED},
    "backup": frozenset({Stage.TABLES_INCOMPLETE}),
    "restore": _NO_STAGE,
    "unblock": frozenset({Stage.TABLES_INCOMPLETE}),
    "rolling_restart": frozenset({Stage.TABLES_INCOMPLETE, Stage.VERSIONS_MIXED}),
    "upgrade": _RESTORE | {Stage.PASSWORD_PENDING},
    "renew": _RESTORE,
    "benchmark": _DISTORTING | {Stage.CACHE_ON, Stage.SETTINGS_CHANGED},
    "experiment": _DISTORTING | {Stage.CACHE_ON},
    "abandon": _DISTORTING,
    "other": _NO_STAGE,
}
# The tiers whose verification an operation stops; other operations stop that of all tiers
_VERIFIED_BY = {Stage.CACHE_ON: ("driver", "openwhisk"), Stage.GROUPS_STOPPED: ("driver",)}
_FINISHES: Mapping[str, frozenset[Stage]] = {
    "restore": _RESTORE,
    "unblock": frozenset({Stage.NAMENODES_BLOCKED}),
    "upgrade": frozenset({Stage.VERSIONS_MIXED}),
    "renew": frozenset({Stage.PASSWORD_PENDING, Stage.OLD_SECRET_VALID}),
    "experiment": frozenset({Stage.SETTINGS_CHANGED, Stage.FILES_LEFT}),
    "abandon": frozenset({Stage.CACHE_ON, Stage.SETTINGS_CHANGED, Stage.FILES_LEFT}),
}
FINISHED_BY_SITE: Mapping[Stage, list[str]] = {
    Stage.VERSIONS_MIXED: ["ndb", "zookeeper"],
    Stage.PASSWORD_PENDING: ["namenode_key", "ndb_password"],
    Stage.CACHE_ON: ["hopsfs_cache", "lambdafs_cache", "settings"],
    Stage.SETTINGS_CHANGED: ["settings"],
    Stage.CACHES_STALE: ["hopsfs", "lambdafs"],
}
"""The recorded parts that a complete site.yml or start.yml does."""


def job(run: Run) -> str:
    """The row of the table for a run."""
    if run.tags <= _INFRASTRUCTURE or run.playbook in ("status", "support_bundle"):
        return "other"
    if run.playbook == "restore" and run.tags.isdisjoint({"all", "restore"}):
        return "unblock" if "namenodes" in run.tags else "other"
    if run.playbook in ("site", "start"):
        return "site"
    return "abandon" if run.playbook == "experiment" and "abandon" in run.tags else run.playbook


def starts_namenodes(run: Run) -> bool:
    """Whether a run can format a file system or start NameNodes, and so needs proof that the tables are complete."""
    rows = ("site", "scale", "namenode_jar", "upgrade", "renew", "experiment", "abandon")
    return job(run) in rows and _reaches_tables(run)


def turns_cache_off(run: Run, stages: Collection[Stage]) -> bool:
    """Whether a run restarts the NameNodes whose cache an experiment has left on, given the unfinished operations.

    verify.yml and status.yml take no lock, so the experiment may still be running. A complete site.yml needs no extra
    step. No NameNode may start during a restore, or get a password that NDB lacks.
    """
    is_own_work = job(run) == "site" and run.is_complete
    is_safe = _STOPPED_BY["namenode_jar"].isdisjoint(stages)
    return Stage.CACHE_ON in stages and job(run) not in ("verify", "other") and not is_own_work and is_safe


def installs_servers(run: Run) -> bool:
    """Whether a run switches ZooKeeper or NDB to the binaries that its settings name."""
    return job(run) in ("site", "upgrade") and not run.tags <= _INFRASTRUCTURE | {"driver", "openwhisk", "namenodes"}


def _reaches_tables(run: Run) -> bool:
    return not (job(run) == "site" and run.tags <= _INFRASTRUCTURE | {"zookeeper", "install"})


def decide(run: Run, stage: Stage, needs_start: bool) -> Action:
    """What a run does about an operation. `needs_start` is whether servers must start before it can be finished."""
    row = job(run)
    if stage in _FINISHES.get(row, _NO_STAGE):
        return Action.FINISH
    is_site_work = stage in FINISHED_BY_SITE or (stage is Stage.TYPES_DIFFER and run.confirms_resize)
    if row == "site" and run.is_complete and is_site_work:
        return Action.FINISH
    if row == "site" and stage is Stage.PASSWORD_PENDING and run.tags.isdisjoint({"all", "configure", "ndb"}):
        # Clients would get a password or key that the servers may not accept yet
        return Action.STOP if _reaches_tables(run) else Action.PROCEED
    if row == "verify" and stage in _VERIFIED_BY and run.tags.isdisjoint({"all", "verify", *_VERIFIED_BY[stage]}):
        return Action.PROCEED
    if stage not in _STOPPED_BY[row] or not _reaches_tables(run):
        return Action.PROCEED
    if row == "site" and (needs_start or "ndb" in run.tags or (run.playbook == "start" and "all" in run.tags)):
        return Action.REPAIR
    return Action.STOP
