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
from ansible_collections.lambdafs.cluster.plugins.plugin_utils import loading_on_demand, preloading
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
loading_on_demand.find_imports_once()
print(packed() == before)
"""
IMPORT = """
preloading.keep_bytecode()
sys.addaudithook(lambda event, given: event == "compile" and str(given[1]).endswith("answer.py") and print("compiled"))
from ansible_collections.some.other.plugins.module_utils import answer
print(answer.VALUE)
"""
FIRST_USE = """
preloading.preload()
for action in ("lambdafs.cluster.validate_settings", "lambdafs.cluster.vm_files", "kubernetes.core.k8s_info"):
    loading_on_demand._load_for(action)
    print(loading_on_demand.find_imports_once.cache_info().currsize, "kubernetes" in sys.modules)
"""
FILTERS = """
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import filter_loader
from ansible.template import Templar, trust_as_template

def show():
    print(Templar(DataLoader()).template(trust_as_template("{{ 'a,b' | lambdafs.cluster.as_list | length }}")))

loading_on_demand.find_plugins_once()
searched = []
search = filter_loader.get_with_context
filter_loader.get_with_context = lambda name, **options: searched.append(name) or search(name, **options)
show()
print(searched)
filter_loader.add_directory(sys.argv[-1])
show()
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


def test_what_takes_long_is_loaded_before_the_first_task_that_needs_it() -> None:
    assert lines_of(FIRST_USE) == ["0 False", "1 False", "1 True"]


def test_filters_are_not_searched_again_until_a_role_brings_its_own(tmp_path: Path) -> None:
    own = "class FilterModule:\n    def filters(self): return {'length': lambda value: 'theirs'}\n"
    (tmp_path / "own.py").write_text(own, encoding="ascii")
    assert lines_of(FILTERS, tmp_path) == ["2", "[]", "theirs"]
