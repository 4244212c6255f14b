"""The default chart and its published images run an action. This needs GitHub and the images' registries."""

from __future__ import annotations

import os

import pytest

from tests.e2e.harness.result import Task
from tests.e2e.harness.site import running_site

pytestmark = pytest.mark.e2e


def test_openwhisk_runs_the_test_action(tmp_path):
    own = {name: os.environ.get(f"LAMBDAFS_LAB_{name}", "") for name in ("IMAGES", "CHART")}
    with running_site(
        "published", tmp_path, f"eks_openwhisk_image_check={not own['IMAGES']}", NODES="real", **own
    ) as site:
        result = site.shell("ansible-playbook site.yml -e @lab/node/settings.yml --skip-tags driver").succeeded()
        assert "\nok: " in result.of_task(Task("Invoke a test action on OpenWhisk"))
