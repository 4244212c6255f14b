"""Which tags and limits a playbook accepts."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.scope import (
    Declaration,
    Run,
    is_imported,
    scope_problems,
    selection,
)

SAVE = Declaration("save", whole="save", extras=["list"], alone=["list"], hosts=["localhost", "ndb", "absent"])
RESTART = Declaration("restart", parts=["ndb", "zk"], extras=["pods"], skippable=["ndb", "zk"], internal=["service"])


def run(tags: str = "all", skipped: str = "") -> Run:
    return Run(frozenset(tags.split(",")), frozenset(filter(None, skipped.split(","))), groups={"ndb": ["a", "b"]})


@pytest.mark.parametrize(
    ("declared", "tags", "skipped"),
    [(SAVE, "all", ""), (SAVE, "save", "never"), (SAVE, "list", ""), (RESTART, "all,pods", "zk,ndb")],
)
def test_accepted(declared: Declaration, tags: str, skipped: str) -> None:
    assert scope_problems(declared, run(tags, skipped)) == []


@pytest.mark.parametrize(
    ("declared", "tags", "skipped", "message"),
    [
        (
            RESTART,
            "nbd",
            "",
            "--tags nbd is not a tag of restart.yml, expected one of ndb, pods, zk: did you mean ndb?",
        ),
        (RESTART, "NDB zk", "", "did you mean ndb,zk?"),
        (RESTART, "all", "nbd", "--skip-tags nbd is not a tag"),
        (RESTART, "service", "", "--tags service would leave the job of restart.yml incomplete"),
        (RESTART, "all", "service", "--skip-tags service would leave"),
        (RESTART, "all", "ndb,zk", "nothing to do"),
        (RESTART, "ndb", "ndb", "nothing to do"),
        (RESTART, "pods", "never", "nothing to do"),
        (SAVE, "ndb", "", "expected one of list, save: remove it"),
        (SAVE, "list,save", "", "expected it alone"),
        (SAVE, "all", "save", "expected none"),
        *((SAVE, tag, "", "incomplete") for tag in ("always", "never", "tagged", "untagged")),
        *((SAVE, "all", tag, "incomplete") for tag in ("always", "all", "tagged", "untagged")),
    ],
)
def test_rejected(declared: Declaration, tags: str, skipped: str, message: str) -> None:
    (problem,) = scope_problems(declared, run(tags, skipped))
    assert message in problem


@pytest.mark.parametrize(
    ("declared", "tags", "skipped", "accepted"),
    [
        (SAVE, "mine", "always", True),
        (SAVE, "mine,list", "other", True),
        (SAVE, "all", "save", True),
        (SAVE, "all", "always", False),
        (RESTART, "all", "ndb,zk", True),
        (RESTART, "mine", "service", True),
        (RESTART, "infra,service", "", True),
        (RESTART, "infra", "service", False),
        (RESTART, "service", "", False),
    ],
)
def test_tags_of_an_importing_playbook(declared: Declaration, tags: str, skipped: str, accepted: bool) -> None:
    imported = replace(run(tags, skipped), imported=True, inherited=frozenset({"infra"}))
    assert (scope_problems(declared, imported) == []) is accepted


def test_a_limit_must_include_the_declared_hosts() -> None:
    assert scope_problems(SAVE, replace(run(), hosts=frozenset({"localhost", "a", "b"}))) == []
    (problem,) = scope_problems(SAVE, replace(run(), hosts=frozenset({"a"})))
    assert problem.startswith("--limit excludes localhost, b, which save.yml needs")
    assert scope_problems(RESTART, replace(run(), hosts=frozenset({"a"}))) == []


@pytest.mark.parametrize(
    ("started", "imported"),
    [
        (["/c/site.yml"], False),
        (["/c/playbooks/stop.yml", "/c/playbooks/site.yml"], False),
        (["lambdafs.cluster.site"], False),
        (["/c/playbooks/mine.yml"], True),
        (["/home/site.yml"], True),
        (["/c/site.yml", "/c/mine.yml"], True),
    ],
)
def test_who_started_the_playbook(started: list[str], imported: bool) -> None:
    assert is_imported("site", started, Path("/c/playbooks")) is imported


@pytest.mark.parametrize(
    ("given", "tags", "is_complete"),
    [
        (run("all", "verify"), ["all"], True),
        (run("all", "zk"), ["all"], False),
        (run("ndb,zk", "zk"), ["ndb"], False),
        (replace(run(), hosts=frozenset("a")), ["all"], False),
        (replace(run("mine"), imported=True), [], False),
        (replace(run("mine"), imported=True, inherited=frozenset({"mine"})), ["all"], True),
    ],
)
def test_the_selection_has_only_the_playbooks_own_tags(given: Run, tags: list[str], is_complete: bool) -> None:
    assert selection(RESTART, given) == (tags, is_complete)
