"""Cached AWS responses are valid for a day; a damaged cache is ignored."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.response_cache import TTL_SECONDS, load

KEPT = {"region": "us-east-1", "since": 100, "prices": {"eks_cluster": 0.1}}


@pytest.mark.parametrize(
    ("text", "now", "holds"),
    [
        (json.dumps(KEPT), 100 + TTL_SECONDS - 1, True),
        (json.dumps(KEPT), 100 + TTL_SECONDS, False),
        (json.dumps(KEPT), 99, False),
        (json.dumps(KEPT | {"region": "eu-west-1"}), 100, False),
        (json.dumps(KEPT | {"since": "100"}), 100, False),
        (json.dumps(KEPT | {"prices": []}), 100, False),
        (json.dumps(KEPT)[:-1], 100, False),
        *((text, 100, False) for text in ("", "{}", "[]", "null", "ä")),
    ],
)
def test_cached_responses_are_loaded(tmp_path: Path, text: str, now: int, holds: bool) -> None:
    path = tmp_path / "prices.json"
    path.write_text(text, encoding="utf-8")
    nothing = {"region": "us-east-1", "since": now, "prices": {}}
    assert load(str(path), "us-east-1", now, "prices") == (KEPT if holds else nothing)


@pytest.mark.parametrize("path", [None, "/nonexistent/prices.json"])
def test_without_a_file_the_cache_is_empty(path: str | None) -> None:
    assert load(path, "us-east-1", 0, "prices")["prices"] == {}
