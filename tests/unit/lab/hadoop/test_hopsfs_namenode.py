"""What HopsFS's NameNode responds before it queries NDB."""

from __future__ import annotations

import json
from typing import cast

import pytest

from lab.hadoop import hopsfs_namenode
from lab.hadoop.namespace import Namespace

NO_NAMESPACE = cast(Namespace, None)


@pytest.mark.parametrize("operation", ["mkdirs", "create", "delete"])
def test_only_the_superuser_writes(operation: str) -> None:
    request = {"op": operation, "fsArgs": {"src": "/a"}, "clientName": "me", "user": "ubuntu"}
    found = hopsfs_namenode.answer(NO_NAMESPACE, json.dumps(request).encode(), "root")
    assert found["RESULT"] is None
    assert "AccessControlException: Permission denied: user=ubuntu, access=WRITE" in found["EXCEPTIONS"][0]
