"""What the tests of EKS share."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common import aws_modules
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks import common


@pytest.fixture(autouse=True)
def impatience(monkeypatch: pytest.MonkeyPatch) -> None:
    """The fake of AWS responds immediately."""
    monkeypatch.setattr(common, "POLL_INTERVAL", 0.01)
    monkeypatch.setattr(aws_modules, "ROLE_INTERVAL", 0.01)
