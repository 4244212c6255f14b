from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.versions import upgrade_problems, upgrade_warnings


@pytest.mark.parametrize(
    ("running", "wanted"),
    [
        ([], "9.7.4"),
        (["8.0.26"], "8.0.44"),
        (["8.0.26"], "8.4.7"),
        (["8.0.26", "8.4.7"], "8.4.7"),
        (["8.4.7"], "9.7.4"),
        (["9.1.0"], "9.7.4"),
        (["9.7.4"], "9.7"),
        (["9.7.4"], "26.7.0"),
        (["26.7.0"], "26.10.0"),
        (["26.10.0"], "28.4.0"),
        (["8.0.18"], "8.0.44"),
        (["8.0.26"], ""),
        ([""], "9.7.4"),
    ],
)
def test_an_upgrade_to_the_next_release_is_allowed(running: list[str], wanted: str) -> None:
    assert upgrade_problems(running, wanted) == []


@pytest.mark.parametrize(
    ("running", "wanted", "message"),
    [
        (["8.0.26"], "9.7.4", "NDB 8.0.26 is running and 9.7.4 is requested, expected 8.4 between them"),
        (["8.0.26", "8.4.7"], "9.7.4", "NDB 8.0.26 is running"),
        (["7.6.20"], "8.4.7", "upgrade to NDB 8.0 first"),
        (["8.4.7"], "26.7.0", "upgrade to NDB 9.7 first"),
        (["9.6.0"], "26.7.0", "upgrade to NDB 9.7 first"),
        (["26.10.0"], "26.7.0", "SQL nodes cannot be downgraded"),
        (["9.7.4"], "8.4.7", "SQL nodes cannot be downgraded"),
        (["9.7.4"], "9.6.0", "SQL nodes cannot be downgraded"),
        (["8.0.34"], "8.0.26", "SQL nodes cannot be downgraded"),
        (["8.0.18"], "8.4.7", "upgrade to the newest NDB 8.0 first"),
    ],
)
def test_skipped_releases_and_downgrades_are_rejected(running: list[str], wanted: str, message: str) -> None:
    (line,) = upgrade_problems(running, wanted)
    assert message in line


@pytest.mark.parametrize(
    ("running", "wanted", "warns"),
    [("9.7.4", "28.7.0", True), ("9.7.4", "28.4.1", False), ("30.4.0", "30.4.1", False), ("", "30.4.1", False)],
)
def test_a_path_beyond_the_announced_releases_is_left_to_mysql(running: str, wanted: str, warns: bool) -> None:
    assert upgrade_problems([running], wanted) == []
    assert bool(upgrade_warnings([running], wanted)) == warns
