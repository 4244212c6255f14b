"""Fixtures that the modules of a shard share."""

from __future__ import annotations

from contextlib import ExitStack

import pytest

from tests.e2e.api_only import account, endpoint, environment
from tests.e2e.packaging import checkout, git_url, tarball
from tests.e2e.site import running_site

__all__ = ["account", "checkout", "endpoint", "environment", "git_url", "tarball"]


@pytest.fixture(scope="session")
def deployed(tmp_path_factory):
    """Returns a deployment with the given settings. Consecutive modules with the same settings share one."""
    current = {}
    with ExitStack() as stack:

        def deploy(*settings):
            if settings not in current:
                current.clear()
                stack.close()
                root = tmp_path_factory.mktemp("shared")
                site = stack.enter_context(running_site("shared", root, *settings, f"backup_location={root}/backups"))
                site.play("site.yml").succeeded()
                current[settings] = site
            return current[settings]

        yield deploy
