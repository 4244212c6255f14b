"""Imports the collections with Ansible's own loader, as a run does: otherwise their filters are not found later."""

from __future__ import annotations

from functools import cache

import pytest
from ansible.plugins.loader import init_plugin_loader
from botocore.loaders import JSONFileLoader

from tests.ansible_runs import starts_ansible
from tests.repository import ROOT

pytest.register_assert_rewrite("tests.e2e.harness.result")
init_plugin_loader([str(ROOT / "collections")])
_load_model = JSONFileLoader().load_file
_load_model_once = cache(_load_model)
# Each test with moto has a new session, which would parse the models of AWS's services again. S3's is not shared,
# because a client removes the bucket from its paths, by which moto routes
JSONFileLoader.load_file = staticmethod(lambda path: (_load_model if "/s3/" in path else _load_model_once)(path))


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(items):
    for item in items:
        if item.path.is_relative_to(ROOT / "tests" / "unit") and starts_ansible(item):
            item.add_marker("slow")
