"""Step Functions executes state machines. Its interpreter is slow to import, so the first request loads it."""

from __future__ import annotations

from functools import cache
from importlib import import_module
from threading import Lock
from typing import Any

from moto.stepfunctions import responses

from lab.aws.moto_fixes.patching import replace

_LOADING = Lock()


@cache
def _backends() -> Any:
    import_module("lab.aws.moto_fixes.state_machines").apply()
    return import_module("moto.stepfunctions.parser.models").stepfunctions_parser_backends


def backend(account: str, region: str) -> Any:
    """The backend that moto's option execute_state_machine selects."""
    with _LOADING:
        return _backends()[account][region]


def tags_of(account: str, region: str, arn: str) -> dict[str, str]:
    """The tags of a state machine. None exists before the interpreter is loaded."""
    is_loaded = _backends.cache_info().currsize > 0
    return dict(backend(account, region).tagger.get_tag_dict_for_resource(arn)) if is_loaded else {}


def apply() -> None:
    """Patch the selection of the backend."""
    replace(responses, "get_backend", backend)
