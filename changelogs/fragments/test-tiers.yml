---
minor_changes:
  - tests - ``make test`` runs the fast linters and the unit tests, and needs no root. ``make shard SHARDS=test`` runs the
    shards that it ran before.
  - tests - ``make test-all SINCE=COMMIT`` runs the shards that a change affects. ``SHARDS=weekly`` selects the longest ones,
    which it no longer includes.
  - tests - shards are merged, and their earlier names select the merged ones.
