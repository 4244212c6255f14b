"""Which expired backups retention may delete."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.backup import retention
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.retention import dispensable, suspects
from hypothesis import given
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.backup.test_retention import DAY, NOW, SEEDED, nightly, taken

NIGHTS = st.tuples(st.sampled_from([1, 400, 1000]), st.booleans(), st.sampled_from(["one", "other"]), st.booleans())


@SEEDED
@given(st.lists(NIGHTS, min_size=1, max_size=12))
def test_the_newest_backup_is_judged_the_same_afterwards(nights):
    backups = []
    for night, (rows, accepts, origin, _is_expired) in enumerate(nights):
        backups = taken(backups, NOW + night * DAY, rows, accepts_collapse=accepts, origin=origin)
    candidates = [backup for backup, night in zip(backups[:-1], nights, strict=False) if night[-1]]
    deleted = dispensable(backups, candidates, backups[-1])
    assert deleted == [backup for backup in candidates if backup in deleted]
    rest = [backup for backup in backups if backup not in deleted]
    assert suspects(rest, "own").get(backups[-1].name) == suspects(backups, "own").get(backups[-1].name)


def test_the_last_backup_with_the_data_stays_and_the_others_are_not_tried_one_by_one(monkeypatch):
    backups = nightly(*[1000] * 100, *[1] * 100)
    calls = []
    monkeypatch.setattr(retention, "suspects", lambda *given: calls.append(given) or suspects(*given))
    assert dispensable(backups, backups[:-1], backups[-1]) == backups[:99] + backups[100:-1]
    assert len(calls) < 20
