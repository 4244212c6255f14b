"""A release from every state that an earlier run may have left, with a Helm that keeps revisions in memory."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.merging import merged
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.client import Helm, HelmError, Revision, Target
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import Replacement
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.release import (
    Outcome,
    ReleaseFailed,
    Wanted,
    ensure,
    remove,
    with_chart,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.values import contains

FIRST = {"db": {"wipeAndInit": True}}
VALUES = {"db": {"wipeAndInit": False}, "size": 1}


class MemoryHelm(Helm):
    """Helm whose charts are a Job with the values as its template, and a claim."""

    def __init__(self, *revisions: tuple[str, Mapping[str, Any]]) -> None:
        self.revisions = {number: self._made(number, *given) for number, given in enumerate(revisions, start=1)}
        self.fails = 0
        self.log: list[str] = []

    @staticmethod
    def _made(number: int, status: str, values: Mapping[str, Any]) -> Revision:
        job = {"kind": "Job", "metadata": {"name": "it"}, "spec": {"template": dict(values)}}
        claim = {
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": values.get("claim", "it")},
            "spec": {"class": values.get("storageClass")},
        }
        init = [{"kind": "Job", "metadata": {"name": "init"}, "spec": {}}] if contains(values, FIRST) else []
        return Revision(number, status, dict(values), yaml.safe_dump_all([job, claim, *init]))

    def revision(self, number: int | None = None) -> Revision | None:
        return self.revisions.get(max(self.revisions, default=0) if number is None else number)

    def history(self) -> list[tuple[int, str]]:
        return [(number, revision.status) for number, revision in sorted(self.revisions.items())]

    def upgrade(self, chart: Path, values: Mapping[str, Any], *, dry_run: bool = False) -> Revision:
        newest = self.revision()
        if newest is not None and newest.pending:
            raise HelmError("another operation (install/upgrade/rollback) is in progress")
        if newest is not None and newest.status in ("uninstalling", "unknown"):
            raise HelmError("it has no deployed releases")
        number = max(self.revisions, default=0) + 1
        if dry_run:
            return self._made(number, "pending-upgrade", values)
        self.log.append(f"upgrade {number}")
        self.fails -= 1
        status = "failed" if self.fails == 0 else "deployed"
        for old, revision in self.revisions.items():
            if revision.status == "deployed" and status == "deployed":
                self.revisions[old] = self._made(old, "superseded", revision.values)
        self.revisions[number] = self._made(number, status, values)
        if status == "failed":
            raise HelmError("timed out waiting for the condition")
        return self.revisions[number]

    def rollback(self, number: int) -> None:
        self.log.append(f"rollback {number}")
        newest = max(self.revisions) + 1
        self.revisions[newest] = self._made(newest, "deployed", self.revisions[number].values)

    def uninstall(self) -> None:
        self.log.append("uninstall")
        self.revisions.clear()


class MemoryCluster:
    def __init__(self, helm: MemoryHelm) -> None:
        self.helm = helm
        self.removed: list[str] = []
        self.deleted_claims: list[str] = []

    def keeps_claim(self, name: str) -> bool:
        return name not in self.deleted_claims

    def remove(self, objects: Sequence[Replacement]) -> None:
        self.removed += [item.name for item in objects]

    def forget_revision(self, number: int) -> None:
        del self.helm.revisions[number]

    def diagnosis(self) -> list[str]:
        return ["pod it-0 is Pending: Unschedulable"]


def run(helm: MemoryHelm, check_mode: bool = False, values: Mapping[str, Any] = VALUES) -> tuple[Outcome, list[str]]:
    cluster = MemoryCluster(helm)
    return ensure(helm, cluster, Wanted(Path("chart"), values, FIRST), check_mode), cluster.removed


def newest(helm: MemoryHelm) -> Revision:
    found = helm.revision()
    assert found is not None
    return found


def test_an_install_settles_in_a_revision_without_the_first_values() -> None:
    helm = MemoryHelm()
    outcome, _ = run(helm)
    assert (outcome.changed, outcome.action, outcome.revision) == (True, "install", 2)
    assert helm.revisions[1].values == merged(VALUES, FIRST)
    assert newest(helm).values == VALUES
    assert run(helm)[0] == Outcome(False, "none", 2)
    assert helm.log == ["upgrade 1", "upgrade 2"]


def test_changed_values_are_one_more_revision_and_replace_the_job() -> None:
    helm = MemoryHelm(("deployed", VALUES))
    outcome, removed = run(helm, values=VALUES | {"size": 2})
    assert (outcome.action, outcome.revision, outcome.replaced) == ("upgrade", 2, ["Job it"])
    assert removed == ["it"]
    assert outcome.before != outcome.after


def test_check_mode_changes_nothing() -> None:
    for helm in (
        MemoryHelm(),
        MemoryHelm(("deployed", {"size": 0})),
        MemoryHelm(("superseded", VALUES), ("pending-upgrade", VALUES)),
    ):
        before = dict(helm.revisions)
        outcome, removed = run(helm, check_mode=True)
        assert outcome.changed
        assert (helm.revisions, helm.log, removed) == (before, [], [])


def test_another_origin_of_the_same_chart_is_no_revision() -> None:
    helm = MemoryHelm(("deployed", with_chart(VALUES, "d", "")))
    assert run(helm, values=with_chart(VALUES, "d", "commit"))[0].action == "none"
    assert run(helm, values=with_chart(VALUES, "e", "commit"))[0].action == "upgrade"
    assert newest(helm).values["lambdafsChart"] == {"digest": "e", "origin": "commit"}


@pytest.mark.parametrize("check_mode", [True, False])
def test_a_claim_that_would_lose_its_data_is_refused_before_anything_changes(check_mode: bool) -> None:
    helm = MemoryHelm(("deployed", VALUES | {"storageClass": "a"}))
    with pytest.raises(ReleaseFailed, match="nothing was changed: claim it would change in more than its size"):
        run(helm, check_mode, values=VALUES | {"storageClass": "b"})
    assert helm.log == []


@pytest.mark.parametrize("check_mode", [True, False])
def test_a_claim_is_removed_only_after_the_user_has_deleted_it(check_mode: bool) -> None:
    helm = MemoryHelm(("deployed", VALUES | {"claim": "owdev-couchdb-pvc"}))
    with pytest.raises(ReleaseFailed, match=r"nothing was changed: .*owdev-couchdb-pvc"):
        run(helm, check_mode)
    assert helm.log == []
    cluster = MemoryCluster(helm)
    cluster.deleted_claims = ["owdev-couchdb-pvc"]
    assert ensure(helm, cluster, Wanted(Path("chart"), VALUES, FIRST), check_mode).action == "upgrade"


def test_the_scheduler_can_be_removed_with_its_claim() -> None:
    assert run(MemoryHelm(("deployed", VALUES | {"claim": "owdev-etcd-pvc"})))[0].action == "upgrade"


@pytest.mark.parametrize("check_mode", [True, False])
@pytest.mark.parametrize(("name", "value", "default"), [("external", True, False), ("actionsTable", "mine", "theirs")])
def test_an_omitted_value_does_not_select_another_database(tmp_path, check_mode, name, value, default) -> None:
    (tmp_path / "values.yaml").write_text(json.dumps({"db": {name: default}}), encoding="utf-8")
    helm = MemoryHelm(("deployed", merged(VALUES, {"db": {name: value}})))

    def upgrade(values: Mapping[str, Any], check_mode: bool = False) -> str:
        return ensure(helm, MemoryCluster(helm), Wanted(tmp_path, values, FIRST), check_mode).action

    with pytest.raises(ReleaseFailed, match=f"nothing was changed: .*db.{name}={value}"):
        upgrade(VALUES, check_mode)
    assert helm.log == []
    assert [upgrade(merged(VALUES, {"db": {name: default}})), upgrade(VALUES)] == ["upgrade", "upgrade"]


def test_an_interrupted_install_starts_over() -> None:
    helm = MemoryHelm(("pending-install", merged(VALUES, FIRST)))
    assert run(helm)[0].action == "start over"
    assert helm.log[0] == "uninstall"
    assert newest(helm).values == VALUES


def test_an_interrupted_upgrade_is_taken_over_without_repeating_the_first_work() -> None:
    helm = MemoryHelm(("deployed", merged(VALUES, FIRST)), ("pending-upgrade", VALUES))
    assert run(helm)[0].action == "take over"
    assert helm.log == ["upgrade 2"]
    assert newest(helm).values == VALUES


def test_a_failed_install_is_explained_and_removed() -> None:
    helm = MemoryHelm()
    helm.fails = 1
    with pytest.raises(ReleaseFailed, match=r"timed out .*: pod it-0 is Pending: Unschedulable; it was uninstalled$"):
        run(helm)
    assert helm.revisions == {}


def test_a_failed_upgrade_is_explained_and_rolled_back() -> None:
    helm = MemoryHelm(("deployed", VALUES))
    helm.fails = 1
    with pytest.raises(ReleaseFailed, match=r"Unschedulable; it was rolled back to revision 1$"):
        run(helm, values=VALUES | {"size": 2})
    assert newest(helm).values == VALUES
    assert newest(helm).status == "deployed"


def test_a_rollback_never_repeats_the_work_of_a_first_install() -> None:
    helm = MemoryHelm(("deployed", merged(VALUES, FIRST)))
    helm.fails = 1
    with pytest.raises(ReleaseFailed, match="was not rolled back"):
        run(helm)
    assert helm.log == ["upgrade 2"]


def with_data(helm: MemoryHelm, check_mode: bool = False, exists: bool = True) -> Outcome:
    wanted = Wanted(Path("chart"), VALUES, FIRST, has_data=lambda _manifest: exists)
    return ensure(helm, MemoryCluster(helm), wanted, check_mode)


@pytest.mark.parametrize(("exists", "action"), [(True, "adopt"), (False, "install")])
def test_without_a_record_the_first_values_are_used_only_if_there_is_no_data(exists: bool, action: str) -> None:
    helm = MemoryHelm()
    planned = with_data(helm, check_mode=True, exists=exists)
    assert planned.action == action
    assert ("wipeAndInit: true" in planned.after) == (not exists)
    assert helm.log == []
    assert with_data(helm, exists=exists).action == action
    assert helm.revisions[1].values["db"]["wipeAndInit"] is not exists
    assert not with_data(helm).changed


def test_a_failed_adoption_is_not_uninstalled_and_the_next_run_finishes_it() -> None:
    helm = MemoryHelm()
    helm.fails = 1
    with pytest.raises(ReleaseFailed, match="not uninstalled"):
        with_data(helm)
    with_data(helm)
    assert helm.log == ["upgrade 1", "upgrade 2"]
    assert [revision.values for revision in helm.revisions.values()] == [VALUES, VALUES]


def test_an_interrupted_adoption_is_not_uninstalled() -> None:
    helm = MemoryHelm(("pending-install", VALUES))
    assert with_data(helm).action == "adopt"
    assert (helm.log, newest(helm).values) == (["upgrade 1"], VALUES)


def test_an_interrupted_upgrade_without_earlier_records_keeps_the_data() -> None:
    helm = MemoryHelm(("pending-upgrade", VALUES))
    with_data(helm)
    assert (helm.log, newest(helm).values) == (["upgrade 1"], VALUES)


def test_a_failed_revision_is_upgraded() -> None:
    helm = MemoryHelm(("deployed", VALUES), ("failed", VALUES))
    assert run(helm)[0].action == "upgrade"
    assert newest(helm).status == "deployed"


def with_database(helm: MemoryHelm, initialized: bool, check_mode: bool = False) -> tuple[Outcome, list[str]]:
    cluster = MemoryCluster(helm)
    wanted = Wanted(Path("chart"), VALUES, FIRST, has_data=lambda _manifest: True, initialized=initialized)
    return ensure(helm, cluster, wanted, check_mode), cluster.removed


@pytest.mark.parametrize(
    "revisions",
    [
        [],
        [("deployed", VALUES)],
        [("failed", merged(VALUES, FIRST))],
        [("deployed", VALUES), ("pending-upgrade", merged(VALUES, FIRST))],
    ],
)
def test_an_empty_database_is_initialized_by_a_new_job(revisions: list[Any]) -> None:
    helm = MemoryHelm(*revisions)
    assert (with_database(helm, False, check_mode=True)[0].action, helm.log) == ("initialize", [])
    outcome, removed = with_database(helm, False)
    assert (outcome.action, removed[0]) == ("initialize", "init")
    assert [helm.revisions[outcome.revision - back].values for back in (1, 0)] == [merged(VALUES, FIRST), VALUES]


def test_a_failed_initialization_is_rolled_back() -> None:
    helm = MemoryHelm(("deployed", VALUES))
    helm.fails = 1
    with pytest.raises(ReleaseFailed, match="rolled back to revision 1"):
        with_database(helm, False)


@pytest.mark.parametrize(
    "status",
    [
        "failed",
        "pending-install",
        "pending-upgrade",
        "pending-rollback",
        "superseded",
        "uninstalling",
        "uninstalled",
        "unknown",
    ],
)
def test_every_status_is_recovered_from_without_losing_data(status: str) -> None:
    helm = MemoryHelm((status, merged(VALUES, FIRST)))
    assert (with_database(helm, True, check_mode=True)[0].changed, helm.log) == (True, [])
    with_database(helm, True)
    assert [entry.split()[0] for entry in helm.log] == ["upgrade"]
    assert (newest(helm).status, newest(helm).values) == ("deployed", VALUES)


def test_an_uninstall_that_left_nothing_is_followed_by_an_install() -> None:
    helm = MemoryHelm(("superseded", VALUES), ("uninstalling", VALUES))
    awaited: list[str] = []
    manifest = newest(helm).manifest
    wanted = Wanted(Path("chart"), VALUES, FIRST, has_data=lambda _: False, wait_for_deletions=awaited.append)
    assert (ensure(helm, MemoryCluster(helm), wanted, False).action, awaited) == ("install", [manifest])
    assert helm.revisions[1].values == merged(VALUES, FIRST)


def test_a_release_is_removed_once() -> None:
    helm = MemoryHelm(("deployed", VALUES))
    assert remove(helm, check_mode=True).changed
    assert newest(helm).values == VALUES
    removed = remove(helm, check_mode=False)
    assert (removed.action, removed.before) == ("remove", "Job it\nPersistentVolumeClaim it\n")
    assert remove(helm, check_mode=False) == Outcome(False, "none", 0)


class Recorder:
    """Answers commands of helm with recorded output."""

    def __init__(self, *answers: tuple[int, str, str]) -> None:
        self.answers = list(answers)
        self.commands: list[list[str]] = []
        self.inputs: list[str] = []

    def __call__(self, command: Sequence[str], text: str) -> tuple[int, str, str]:
        self.commands.append(list(command))
        self.inputs.append(text)
        return self.answers.pop(0)


STATUS = json.dumps({"version": 3, "info": {"status": "deployed"}, "config": {"a": 1}, "manifest": "kind: Job"})


def client(*answers: tuple[int, str, str]) -> tuple[Helm, Recorder]:
    recorder = Recorder(*answers)
    return Helm(recorder, Target("owdev", "openwhisk", 60)), recorder


def test_helm_reports_a_release_or_none() -> None:
    helm, _ = client((0, STATUS, ""), (1, "", "Error: release: not found\n"))
    assert helm.revision() == Revision(3, "deployed", {"a": 1}, "kind: Job")
    assert helm.revision() is None


def test_helm_errors_are_one_line_without_warnings() -> None:
    helm, _ = client((1, "", "WARNING: group-readable file\nError: cannot\n  reach it\n"))
    with pytest.raises(HelmError, match=r"^cannot reach it$"):
        helm.revision()


def test_values_are_passed_only_on_standard_input() -> None:
    helm, recorder = client((0, STATUS, ""))
    helm.upgrade(Path("/chart"), {"auth": "secret-key"})
    (command,) = recorder.commands
    assert "secret-key" not in " ".join(command)
    assert json.loads(recorder.inputs[0]) == {"auth": "secret-key"}
    assert command[command.index("--values") + 1] == "-"
    assert {"--wait", "--wait-for-jobs", "--install"} <= set(command)


@pytest.mark.parametrize("found", ["v5.0.1+g1", "v2.17.0", "v30.1.0", "Client: v2.17.0"])
def test_another_major_version_is_refused(found: str) -> None:
    helm, _ = client((0, f"{found}\n", ""))
    with pytest.raises(HelmError, match="expected version 3 or 4"):
        helm.check_version()


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_current_release_is_upgraded_to_recreate_an_object(check_mode: bool) -> None:
    helm = MemoryHelm(("deployed", VALUES))
    cluster = MemoryCluster(helm)
    wanted = Wanted(Path("chart"), VALUES, FIRST, [Replacement("Service", "api", keep_pods=False)])
    outcome = ensure(helm, cluster, wanted, check_mode)
    assert (outcome.changed, outcome.replaced) == (True, ["Service api"])
    assert (cluster.removed, helm.log) == (([], []) if check_mode else (["api"], ["upgrade 2"]))


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_current_release_is_upgraded_to_repair_drift(check_mode: bool) -> None:
    helm = MemoryHelm(("deployed", VALUES))
    wanted = Wanted(Path("chart"), VALUES, {}, find_drift=lambda _manifest: ["Deployment nginx was deleted"])
    outcome = ensure(helm, MemoryCluster(helm), wanted, check_mode)
    assert (outcome.changed, outcome.drift) == (True, ["Deployment nginx was deleted"])
    assert newest(helm).number == (1 if check_mode else 2)
