# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Brings a Helm release to its desired state, from whatever state an earlier run left it in."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Protocol

from ..common.merging import merged
from .chart import default_values
from .client import Helm, HelmError, Revision
from .manifest import Replacement, by_key, claim_problems, parse, removed_claims, replacements, shown
from .values import OWN_KEY, Values, contains, omitted_locations

DEPLOYED = "deployed"
GOOD = {DEPLOYED, "superseded"}
ORIGIN = "origin"
# Statuses that Helm cannot upgrade from, besides the pending ones
_UNINSTALLED = {"uninstalling", "uninstalled"}
_UNKNOWN = "unknown"


class ReleaseFailed(Exception):
    """The release did not reach its desired state. The one-line message says what happened, why, and what was done."""


class Cluster(Protocol):
    """The Kubernetes operations that are needed besides Helm."""

    def remove(self, objects: Sequence[Replacement]) -> None:
        """Remove objects and wait until they are gone."""

    def forget_revision(self, number: int) -> None:
        """Remove Helm's record of a revision."""

    def keeps_claim(self, name: str) -> bool:
        """Whether a PersistentVolumeClaim exists, and nobody has asked to delete it."""

    def diagnosis(self) -> list[str]:
        """Phrases that describe the unhealthy objects of the release."""


@dataclass(frozen=True)
class Wanted:
    """The desired state of the release."""

    chart: Path
    values: Values
    first_values: Values
    """Values that only the first revision has, for work that must never be repeated, such as wiping a database."""
    recreate: Sequence[Replacement] = ()
    """Objects that an upgrade deletes and creates again, even if the release is current."""
    find_drift: Callable[[str], list[str]] | None = None
    """Returns a phrase for each live object that differs from a manifest. An upgrade then repairs them."""
    has_data: Callable[[str], bool] | None = None
    """Returns whether an object of a manifest that can hold data exists. The first values are then not used."""
    initialized: bool | None = None
    """Whether the work of `first_values` has been done; None if that is unknown."""
    wait_for_deletions: Callable[[str], None] | None = None
    """Waits until no object of a manifest is terminating."""

    @property
    def needs_first_values(self) -> bool:
        """Whether the first values must be applied, even to an existing release."""
        return bool(self.first_values) and self.initialized is False


@dataclass
class Outcome:
    """What was done, or in check mode would be."""

    changed: bool
    action: str
    revision: int
    before: str = ""
    after: str = ""
    replaced: list[str] = field(default_factory=list)
    chart: str = ""
    """Name and version of the chart."""
    drift: list[str] = field(default_factory=list)
    has_queue: bool = False


def is_current(live: Revision, wanted: Wanted) -> bool:
    """Whether the newest revision is deployed with exactly these values, wherever its chart came from."""
    return live.status == DEPLOYED and _without_origin(live.values) == _without_origin(wanted.values)


def action_for(live: Revision | None) -> str:
    """The action for a release that is not up to date.

    ``take over`` and ``start over`` apply to an upgrade or install that never finished, as after an interrupted run.
    """
    if live is None or live.status in _UNINSTALLED:
        return "install"
    if not live.pending and live.status != _UNKNOWN:
        return "upgrade"
    return "start over" if live.status == "pending-install" else "take over"


def ensure(helm: Helm, cluster: Cluster, wanted: Wanted, check_mode: bool) -> Outcome:
    """Bring the release to the desired state. An up-to-date release is not changed.

    Raises:
        ReleaseFailed: it did not become ready and was rolled back, or one of its objects cannot be changed.
        HelmError: the cluster could not be queried.
    """
    live = helm.revision()
    drift: list[str] = []
    if live is not None and is_current(live, wanted) and not wanted.recreate and not wanted.needs_first_values:
        drift = wanted.find_drift(live.manifest) if wanted.find_drift else []
        if not drift:
            return Outcome(False, "none", live.number)
    return replace(_change(helm, cluster, wanted, live, check_mode), drift=drift)


def _change(helm: Helm, cluster: Cluster, wanted: Wanted, live: Revision | None, check_mode: bool) -> Outcome:
    action = action_for(live)
    if action == "start over" and live is not None and _may_hold_data(live, wanted):
        action = "take over"
    if live is not None and action in {"upgrade", "take over"}:
        _refuse_hidden_data(live, wanted)
    if check_mode:
        return _preview(helm, cluster, wanted, action, live)
    manifests = [live.manifest] if live and action in {"upgrade", "take over"} else []
    if action == "start over":
        helm.uninstall()
        live = None
    elif action == "take over" and live is not None:
        cluster.forget_revision(live.number)
        live = helm.revision()
        manifests += [live.manifest] if live else []
    elif action == "install" and live is not None:
        _forget_release(helm, cluster, wanted, live)
        live = None
    exists = live is not None
    if not exists and _has_unrecorded_data(helm, wanted):
        action, exists = "adopt", True
    before = shown(manifests[0]) if action in {"upgrade", "take over"} else ""
    replaced = list(wanted.recreate) if exists else []
    if not exists:
        first = _apply(helm, cluster, wanted, merged(wanted.values, wanted.first_values), [])
        if not wanted.first_values:
            return Outcome(True, action, first.number, "", shown(first.manifest))
        manifests = [first.manifest]
    new = helm.upgrade(wanted.chart, wanted.values, dry_run=True).manifest
    _refuse_lost_claims(cluster, manifests, new)
    if exists and wanted.needs_first_values:
        action, manifests = "initialize", [_initialize(helm, cluster, wanted, manifests, new).manifest]
    replaced = list(dict.fromkeys([*(item for old in manifests for item in replacements(old, new)), *replaced]))
    done = _apply(helm, cluster, wanted, wanted.values, replaced)
    return Outcome(True, action, done.number, before, shown(done.manifest), _names(replaced))


def _preview(helm: Helm, cluster: Cluster, wanted: Wanted, action: str, live: Revision | None) -> Outcome:
    """The outcome for check mode."""
    if live is None and _has_unrecorded_data(helm, wanted):
        action = "adopt"
    if action in {"upgrade", "take over", "adopt"} and wanted.needs_first_values:
        action = "initialize"
    # Helm cannot do a dry run on a release that is pending or uninstalled, so only its status is shown
    if live is not None and action_for(live) != "upgrade":
        planned = Outcome(True, action, live.number, f"revision {live.number}: {live.status}\n", "deployed\n")
    else:
        values = merged(wanted.values, wanted.first_values) if action in {"install", "initialize"} else wanted.values
        new = helm.upgrade(wanted.chart, values, dry_run=True)
        old = live.manifest if live else ""
        _refuse_lost_claims(cluster, [old], new.manifest)
        replaced = _names(replacements(old, new.manifest))
        planned = Outcome(True, action, new.number, shown(old), shown(new.manifest), replaced)
    planned.replaced = list(dict.fromkeys([*planned.replaced, *_names(wanted.recreate if live else [])]))
    return planned


def _forget_release(helm: Helm, cluster: Cluster, wanted: Wanted, live: Revision) -> None:
    """Drop the records of an uninstalled release. Finishing the uninstall would delete the data that is left."""
    if wanted.wait_for_deletions:
        wanted.wait_for_deletions(live.manifest)
    while history := helm.history() if helm.revision() else []:
        for number, _status in history:
            cluster.forget_revision(number)


def _initialize(helm: Helm, cluster: Cluster, wanted: Wanted, manifests: Sequence[str], final: str) -> Revision:
    """Apply the first values to existing objects. Their Jobs are recreated, because a Job runs only once."""
    values = merged(wanted.values, wanted.first_values)
    first = helm.upgrade(wanted.chart, values, dry_run=True).manifest
    own = sorted(by_key(parse(first)).keys() - by_key(parse(final)).keys())
    jobs = [Replacement(kind, name, keep_pods=False) for kind, name in own if kind == "Job"]
    changed = [item for old in manifests for item in replacements(old, first)]
    return _apply(helm, cluster, wanted, values, list(dict.fromkeys([*jobs, *changed])))


def _has_unrecorded_data(helm: Helm, wanted: Wanted) -> bool:
    """Whether the first values could destroy data, although Helm has no record of the release."""
    if not wanted.first_values or wanted.has_data is None:
        return False
    return wanted.has_data(helm.upgrade(wanted.chart, wanted.values, dry_run=True).manifest)


def _may_hold_data(revision: Revision, wanted: Wanted) -> bool:
    """Whether a revision's objects can hold data. They are known to be empty only in an unfinished first install."""
    return bool(wanted.first_values) and (
        bool(wanted.initialized) or not contains(revision.values, wanted.first_values)
    )


def remove(helm: Helm, check_mode: bool) -> Outcome:
    """Uninstall a release with its history, if it exists.

    Raises:
        HelmError: one of its objects was not deleted in time.
    """
    live = helm.revision()
    if live is None:
        return Outcome(False, "none", 0)
    if not check_mode:
        helm.uninstall()
    # Only the names: a removal gets no values, so it cannot know which parts of the objects are secret
    objects = "".join(f"{kind} {name}\n" for kind, name in sorted(by_key(parse(live.manifest))))
    return Outcome(True, "remove", live.number, objects, "")


def _refuse_hidden_data(live: Revision, wanted: Wanted) -> None:
    if omitted := omitted_locations(live.values, wanted.values, default_values(wanted.chart)):
        raise ReleaseFailed(
            f"nothing was changed: it has the values {', '.join(omitted)}, expected this run to set them, because the "
            "chart's defaults select another database: restore them in eks_openwhisk_values, or set the wanted values"
        )


def _refuse_lost_claims(cluster: Cluster, manifests: Sequence[str], new: str) -> None:
    problems = [problem for old in manifests for problem in claim_problems(old, new)]
    removed = sorted({name for old in manifests for name in removed_claims(old, new)})
    if kept := list(filter(cluster.keeps_claim, removed)):
        problems.append(
            f"the claims {', '.join(kept)} would be deleted with their data, expected the release to keep them: "
            "restore its settings, such as eks_openwhisk_persistence and eks_openwhisk_values"
        )
    if problems:
        raise ReleaseFailed(f"nothing was changed: {'; '.join(problems)}")


def _apply(helm: Helm, cluster: Cluster, wanted: Wanted, values: Values, replaced: Sequence[Replacement]) -> Revision:
    """Create a revision. If it fails, report why and revert it."""
    cluster.remove(replaced)
    try:
        return helm.upgrade(wanted.chart, values)
    except HelmError as error:
        reasons = cluster.diagnosis()
        details = "; ".join([*reasons, _undo(helm, cluster, wanted)])
        raise ReleaseFailed(f"the release did not become ready: {error}: {details}") from error


def _undo(helm: Helm, cluster: Cluster, wanted: Wanted) -> str:
    """Roll back to the last good revision, or uninstall a first install. Return a phrase that says what was done."""
    try:
        live = helm.revision()
        if live is None:
            return "nothing was installed"
        if live.status == DEPLOYED:
            return f"revision {live.number} is unchanged"
        if not any(status in GOOD for _number, status in helm.history()):
            if _may_hold_data(live, wanted):
                return "it was not uninstalled, because its objects may hold data"
            helm.uninstall()
            return "it was uninstalled"
        good = _roll_back(helm, cluster, wanted.first_values)
        if good is None:
            return "it was not rolled back, since that would repeat the work of a first install"
    except HelmError as error:
        return f"and reverting it failed: {error}"
    return f"it was rolled back to revision {good.number}"


def _roll_back(helm: Helm, cluster: Cluster, first_values: Values) -> Revision | None:
    """Roll back to the newest good revision that does not hold a first install's values; None where there is none."""
    newest = helm.revision()
    for number, status in reversed(helm.history()):
        if status not in GOOD:
            continue
        good = helm.revision(number)
        if good is None or contains(good.values, first_values):
            return None
        if newest is not None:
            cluster.remove(replacements(newest.manifest, good.manifest))
        helm.rollback(number)
        return good
    return None


def _names(replaced: Sequence[Replacement]) -> list[str]:
    return [f"{item.kind} {item.name}" for item in replaced]


def with_chart(values: Values, digest: str, origin: str) -> dict[str, Any]:
    """Values with the digest of the chart that goes with them, and where it came from, if that is known."""
    return merged(values, {OWN_KEY: {"digest": digest, **({ORIGIN: origin} if origin else {})}})


def _without_origin(values: Values) -> dict[str, Any]:
    found = merged(values)
    found.get(OWN_KEY, {}).pop(ORIGIN, None)
    return found
