"""The module that saves a registered jar for a rollback, against the fake OpenWhisk."""

from __future__ import annotations

import hashlib
import tempfile
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.modules import _whisk_saved_jar, whisk_deployments

from lab.hadoop import packing
from tests.openwhisk.server import SYSTEM, serving
from tests.unit.plugins.modules.running import run


def test_a_jar_is_saved_without_its_original_file(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    content, jar = packing.jar({"a/Main.class": bytes(range(256))}), tmp_path / "a.jar"
    jar.write_bytes(content)
    with serving(tmp_path) as server:
        api = {"api_host": server.url, "auth": str(SYSTEM)}
        assert run(whisk_deployments, capsys, **api, count=1, jar=str(jar), main_class="a.Main")["created"]
        jar.unlink()
        assert "namenode1" in run(_whisk_saved_jar, capsys, **api, action="namenode1")["msg"]
        assert list(tmp_path.glob("*.jar")) == []
        saved = run(_whisk_saved_jar, capsys, **api, action="namenode0")
    assert Path(saved["jar"]).read_bytes() == content
    assert saved["checksum"] == hashlib.sha256(content).hexdigest()
    assert (saved["main_class"], saved["kind"]) == ("a.Main", "generic-namenode:10")
