# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.survey import awx_survey

from tests.repository import ROOT


def question(option: dict[str, Any]) -> dict[str, Any]:
    (found,) = awx_survey(["name"], {"name": option})["spec"]
    return dict(found)


@pytest.mark.parametrize(
    ("option", "kind", "default"),
    [
        ({"type": "int", "default": 20}, "integer", 20),
        ({"type": "int", "default": 3, "choices": [1, 3, 5]}, "multiplechoice", "3"),
        ({"type": "str", "default": "a{{ b }}"}, "text", ""),
        ({"type": "str", "no_log": True}, "password", ""),
        ({"type": "bool", "default": True}, "multiplechoice", "true"),
        ({"type": "list", "default": ["a", "b"]}, "textarea", "a\nb"),
        ({"default": "plain"}, "text", "plain"),
    ],
)
def test_types(option: dict[str, Any], kind: str, default: Any) -> None:
    found = question(option)
    assert (found["type"], found["default"]) == (kind, default)


def test_the_description_is_plain_text() -> None:
    found = question({"description": ["Replaces O(other).", "One of V(a) or V(b)."]})
    assert found["question_description"] == "Replaces other. One of a or b."


def test_an_unknown_name_is_reported() -> None:
    with pytest.raises(ValueError, match="lambdafs_zookeper_count has no argument spec"):
        awx_survey(["lambdafs_zookeper_count"], {})


def test_every_setting_can_be_a_survey_question() -> None:
    specs = yaml.safe_load((ROOT / "roles/settings/meta/argument_specs.yml").read_text(encoding="utf-8"))
    options = specs["argument_specs"]["settings"]["options"]
    for found in awx_survey(list(options), options)["spec"]:
        if found["type"] == "multiplechoice":
            assert found["default"] in ["", *found["choices"]]
        if found["type"] == "integer":
            assert found["default"] == "" or isinstance(found["default"], int)
