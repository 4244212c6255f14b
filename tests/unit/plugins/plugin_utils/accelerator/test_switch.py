"""Patches are applied together and leave nothing behind, and the cache is private and bounded."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.callback.accelerator import CallbackModule
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator import switch
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.cache import cache_directory
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.patch import Patch, Replacement, Unavailable
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.scope import is_tested_core

from tests.repository import ROOT

pytestmark = pytest.mark.skipif(not is_tested_core(), reason="the accelerator does not support this ansible-core")


def test_a_replacement_that_fails_undoes_the_others() -> None:
    owner = SimpleNamespace(present="original")
    with pytest.raises(AttributeError):
        switch._apply([Patch([Replacement(owner, "present", "new")]), Patch([Replacement(owner, "missing", "new")])])
    assert vars(owner) == {"present": "original"}


def test_a_failed_preparation_removes_all_patches(monkeypatch: pytest.MonkeyPatch) -> None:
    owner = SimpleNamespace(present="original")
    patch = Patch([Replacement(owner, "present", "new")], before_fork=lambda action: getattr(owner, action))
    monkeypatch.setattr(switch, "_checked_patches", lambda: [patch])
    accelerator = switch.Accelerator()
    accelerator.follow(str(ROOT / "playbooks" / "site.yml"))
    assert owner.present == "new"
    with pytest.raises(Unavailable, match="preparing for missing failed"):
        accelerator.before_fork("missing")
    assert owner.present == "original"


@pytest.mark.parametrize(
    ("given", "wanted"),
    [*((word, False) for word in ("off", "OFF", "false", "No", "0", " off\r")), ("", True), ("on", True), ("1", True)],
)
def test_spellings_of_the_switch(monkeypatch: pytest.MonkeyPatch, given: str, wanted: bool) -> None:
    callback = CallbackModule()
    monkeypatch.setattr(callback, "get_option", lambda _name: given)
    assert callback._is_wanted() is wanted


def test_caches_of_other_months_are_removed(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    current = cache_directory()
    (current / "kept").touch()
    (current.parents[1] / "2020-01" / "core").mkdir(parents=True)
    assert cache_directory() == current
    assert list(current.parents[1].glob("*/*/*")) == [current / "kept"]
    assert list(current.parents[1].iterdir()) == [current.parent]
    assert current.parents[1].stat().st_mode & 0o777 == 0o700


def test_a_cache_that_others_can_write_is_refused(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    cache_directory().parents[1].chmod(0o777)
    with pytest.raises(Unavailable, match="other users can write"):
        cache_directory()
