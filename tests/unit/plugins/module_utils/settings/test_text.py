# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists and dictionaries typed as text, in every way that people type them."""

from __future__ import annotations

import json
import random

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.text import as_dict, as_list

NETWORKS = ["10.0.0.1/32", "10.0.0.5/32"]


@pytest.mark.parametrize(
    "text",
    [
        '["10.0.0.1/32", "10.0.0.5/32"]',
        "[10.0.0.1/32, 10.0.0.5/32]",
        "['10.0.0.1/32','10.0.0.5/32']\r\n",
        "10.0.0.1/32,10.0.0.5/32",
        "10.0.0.1/32, 10.0.0.5/32,",
        "10.0.0.1/32 10.0.0.5/32",
        "10.0.0.1/32; 10.0.0.5/32",
        "10.0.0.1/32\r\n10.0.0.5/32\r\n",
        "- 10.0.0.1/32\n- '10.0.0.5/32'\n",
        "\ufeff10.0.0.1/32\n\n10.0.0.5/32",
    ],
)
def test_a_list_as_people_type_it(text: str) -> None:
    assert as_list(text) == NETWORKS


@pytest.mark.parametrize("text", ["", "  ", "[]", "\r\n", ","])
def test_no_value_is_an_empty_list(text: str) -> None:
    assert as_list(text) == []


def test_a_value_that_is_not_a_string_is_unchanged() -> None:
    assert as_list(NETWORKS) is NETWORKS
    assert as_list("[10.0.0.1/32") == "[10.0.0.1/32"


def test_dictionary_items_are_strings_unless_yaml_changed_them() -> None:
    text = "{cost: 42, since: 2026-01-02, note: , 7: a, backup: yes, release: 1.10}"
    expected = {"cost": "42", "since": "2026-01-02", "note": "", "7": "a", "backup": True, "release": 1.1}
    assert as_dict(text) == expected
    assert as_dict(yaml.safe_load(text)) == expected


@pytest.mark.parametrize(
    "text",
    [
        '{"team": "storage", "cost": "42"}',
        "team: storage\r\ncost: '42'",
        "team=storage,cost=42",
        "team = storage\ncost=42\n",
    ],
)
def test_a_dictionary_as_people_type_it(text: str) -> None:
    assert as_dict(text) == {"team": "storage", "cost": "42"}


def test_a_string_that_is_not_a_dictionary_is_unchanged() -> None:
    assert as_dict("storage") == "storage"
    assert as_dict("") == {}


def test_a_written_value_is_parsed_back() -> None:
    probability = random.Random(5)  # noqa: S311 - picks texts, guards nothing
    for _ in range(200):
        items = [
            "".join(probability.choices("abz0189.-/:_", k=probability.randint(1, 12)))
            for _ in range(probability.randint(1, 6))
        ]
        assert as_list(json.dumps(items)) == items
        items = [item.lstrip("-") or "a" for item in items]
        assert as_list(probability.choice([",", ", ", "\n", "\r\n", " "]).join(items)) == items
