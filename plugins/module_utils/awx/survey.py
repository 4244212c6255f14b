# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Builds the questions of an AWX survey from the argument specs of roles."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

# Semantic markup of Ansible's documentation, such as O(name) or V(value), of which the content is kept
_MARKUP = re.compile(r"\b[A-Z]\(([^()]+)\)")
_LARGEST = 2**31 - 1


def awx_survey(names: Sequence[str], options: Mapping[str, Mapping[str, Any]], required: Sequence[str] = ()) -> Any:
    """The specification of a survey that prompts for variables.

    Args:
        names: the variables, in the order of the questions.
        options: argument specs by the name of the variable.
        required: names of those without which the job does not start.

    Raises:
        ValueError: a variable has no argument spec.
    """
    if unknown := [name for name in names if name not in options]:
        raise ValueError(f"{', '.join(unknown)} has no argument spec, expected one: correct the name")
    return {"name": "", "description": "", "spec": [_question(name, options[name], name in required) for name in names]}


def _question(name: str, option: Mapping[str, Any], required: bool) -> dict[str, Any]:
    """A question without a default. AWX would pass one as an extra variable, which overrides the settings."""
    described = option.get("description", "")
    text = described if isinstance(described, str) else " ".join(described)
    question: dict[str, Any] = {
        "question_name": name,
        "question_description": " ".join(_MARKUP.sub(r"\1", text).split()),
        "variable": name,
        "required": required,
        "type": "text",
        "min": 0,
        "max": 1024,
        "choices": "",
        "new_question": True,
    }
    kind = option.get("type", "str")
    if kind == "bool":
        question |= {"type": "multiplechoice", "choices": ["true", "false"]}
    elif "choices" in option:
        question |= {"type": "multiplechoice", "choices": [str(choice) for choice in option["choices"]]}
    elif option.get("no_log"):
        question |= {"type": "password"}
    elif kind in ("int", "float"):
        question |= {"type": "integer" if kind == "int" else "float", "max": _LARGEST}
    elif kind in ("list", "dict"):
        question |= {"type": "textarea", "max": 4096}
    return question
