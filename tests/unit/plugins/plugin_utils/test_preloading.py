"""What is done once for all tasks gives what Ansible's own way gives, and does spare the work."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
START = """
import sys
from ansible.plugins.loader import init_plugin_loader
init_plugin_loader(sys.argv[1:])
from ansible_collections.lambdafs.cluster.plugins.plugin_utils import preloading
"""
PACK = """
import datetime, io, zipfile
from ansible.executor import module_common as common

searched = set()
visit = common.ModuleDepFinder.visit
common.ModuleDepFinder.visit = lambda self, node: searched.add(self.module_fqn) or visit(self, node)

def packed():
    searched.clear()
    source = b"from ansible.module_utils.urls import open_url"
    with zipfile.ZipFile(io.BytesIO(), "w") as archive:
        now = datetime.datetime.now(datetime.UTC)
        common.recursive_finder("x", "ansible.modules.x", source, archive, now, common._builder.ExtensionManager())
        print(*sorted(searched & {"ansible.module_utils.basic", "ansible.module_utils.urls"}))
        return {name: archive.read(name) for name in archive.namelist()}

before = packed()
preloading.find_imports_once()
print(packed() == before)
"""
IMPORT = """
preloading.keep_bytecode()
sys.addaudithook(lambda event, given: event == "compile" and str(given[1]).endswith("answer.py") and print("compiled"))
from ansible_collections.some.other.plugins.module_utils import answer
print(answer.VALUE)
"""


def lines_of(program: str, *collections: Path) -> list[str]:
    """In a process of its own, since it changes Ansible."""
    command = [sys.executable, "-c", START + program, ROOT / "collections", *collections]
    environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": ""}
    return subprocess.check_output(command, text=True, env=environment).splitlines()


def test_a_module_is_packed_alike_without_a_search_of_what_all_have() -> None:
    assert lines_of(PACK) == [
        "ansible.module_utils.basic ansible.module_utils.urls",
        "ansible.module_utils.urls",
        "True",
    ]


def test_code_of_a_collection_is_compiled_again_only_after_a_change(tmp_path: Path) -> None:
    file = tmp_path / "ansible_collections/some/other/plugins/module_utils/answer.py"
    file.parent.mkdir(parents=True)
    file.write_text("VALUE = 1", encoding="ascii")
    assert lines_of(IMPORT, tmp_path) == ["compiled", "1"]
    assert lines_of(IMPORT, tmp_path) == ["1"]
    file.write_text("VALUE = 22", encoding="ascii")
    assert lines_of(IMPORT, tmp_path) == ["compiled", "22"]
