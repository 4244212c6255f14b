"""Imports the collections with Ansible's own loader, as a run does: otherwise their filters are not found later."""

from __future__ import annotations

import re
from functools import cache

import pytest
from ansible.plugins.loader import init_plugin_loader
from botocore.loaders import JSONFileLoader

from tests.ansible_runs import starts_ansible
from tests.repository import ROOT

pytest.register_assert_rewrite("tests.e2e.harness.result")
init_plugin_loader([str(ROOT / "collections")])
# Each test with moto has a new session, which would parse the models of AWS's services again
JSONFileLoader.load_file = staticmethod(cache(JSONFileLoader().load_file))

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


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(items):
    for item in items:
        if item.path.is_relative_to(ROOT / "tests" / "unit") and starts_ansible(item):
            item.add_marker("slow")
