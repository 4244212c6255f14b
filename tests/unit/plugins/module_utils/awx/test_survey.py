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
    ("option", "kind"),
    [
        ({"type": "int", "default": 20}, "integer"),
        ({"type": "int", "default": 3, "choices": [1, 3, 5]}, "multiplechoice"),
        ({"type": "str", "default": "a{{ b }}"}, "text"),
        ({"type": "str", "no_log": True}, "password"),
        ({"type": "bool", "default": True}, "multiplechoice"),
        ({"type": "list", "default": ["a", "b"]}, "textarea"),
        ({"default": "plain"}, "text"),
    ],
)
def test_types(option: dict[str, Any], kind: str) -> None:
    assert question(option)["type"] == kind


def test_the_description_is_plain_text() -> None:
    found = question({"description": ["Replaces O(other).", "One of V(a) or V(b)."]})
    assert found["question_description"] == "Replaces other. One of a or b."


def test_an_unknown_name_is_reported() -> None:
    with pytest.raises(ValueError, match="lambdafs_zookeper_count has no argument spec"):
        awx_survey(["lambdafs_zookeper_count"], {})


def test_no_setting_gets_a_default_that_awx_would_pass_to_jobs() -> None:
    specs = yaml.safe_load((ROOT / "roles/settings/meta/argument_specs.yml").read_text(encoding="utf-8"))
    options = specs["argument_specs"]["settings"]["options"]
    assert [found for found in awx_survey(list(options), options)["spec"] if "default" in found] == []
