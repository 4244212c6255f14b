"""Imports the collections with Ansible's own loader, as a run does: otherwise their filters are not found later."""

from __future__ import annotations

import re

import pytest
from ansible.plugins.loader import init_plugin_loader

from tests.repository import ROOT

pytest.register_assert_rewrite("tests.e2e.result")
init_plugin_loader([str(ROOT / "collections")])

_USES_ANSIBLE = re.compile(
    r"^(?:from|import) (?:ansible\b|ansible_collections\.(?!lambdafs\.cluster\.plugins\.module_utils)|tests\.unit\.)"
    r"|[\"']ansible(?:-\w+)?[\"']",
    re.MULTILINE,
)


def pytest_addoption(parser):
    parser.addoption(
        "--ansible-dependent",
        action="store_true",
        help="only the modules that import or run Ansible, another collection, a plugin, or a helper of the unit tests",
    )


def pytest_ignore_collect(collection_path, config):
    if config.getoption("--ansible-dependent") and collection_path.match("test_*.py"):
        return not _USES_ANSIBLE.search(collection_path.read_text(encoding="utf-8")) or None
    return None
