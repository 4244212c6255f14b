# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Does once, in Ansible's own process, what each task would do anew: tasks run in forks of it.

What a version of Ansible has under other names is left out; the run is then slower and no different.
"""

from __future__ import annotations

import functools
import gc
from collections.abc import Iterable
from contextlib import suppress
from copy import copy, deepcopy
from importlib import import_module
from importlib.machinery import SourceFileLoader
from typing import Any

from ansible.plugins.loader import (
    filter_loader,
    test_loader,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.compiled_templates import keep_compiled_templates
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.loading_on_demand import load_before_forks

GARBAGE = 100_000
"""New objects after which Python looks for garbage; its own 700 are few for a program that lives for seconds."""
# One of each collection whose filters the playbooks use
FILTERS = ("lambdafs.cluster.as_list", "ansible.utils.ipsubnet")


def preload() -> None:
    """Load what all tasks need, and see to it that the rest is loaded before the first task that needs it."""
    gc.set_threshold(GARBAGE)
    keep_bytecode()
    for name in FILTERS:
        filter_loader.get(name)  # loads those of the whole collection, as the first use in each task does
    test_loader.get("ansible.builtin.file")
    _read_models_once()
    keep_compiled_templates()
    load_before_forks()
    gc.freeze()  # Python would look through all of that for garbage, again and again in each fork


@functools.cache  # once a process, however often it reads inventories
def keep_bytecode() -> None:
    """Let Python keep the code of collections in `__pycache__`: Ansible compiles it at each import."""
    with suppress(ImportError, AttributeError):
        loader = import_module("ansible.utils.collection_loader._collection_finder")._AnsibleCollectionPkgLoaderBase
        compiled = loader.get_code

        def get_code(self: Any, fullname: str) -> Any:
            path = self.get_filename(fullname) or ""
            return (
                SourceFileLoader(fullname, path).get_code(fullname)
                if path.endswith(".py")
                else compiled(self, fullname)
            )

        loader.get_code = get_code


def _read_models_once() -> None:
    """Let all clients of AWS share what this process has read of its services: each would read it anew."""
    with suppress(ImportError):
        sessions: Any = import_module("botocore.session")
        sessions.create_loader = functools.cache(sessions.create_loader)


def copy_yaml_fast(kinds: Iterable[Any]) -> None:
    """Spare most of what Ansible copies of YAML files for each use of a role: texts and numbers cannot change.

    Args:
        kinds: Ansible's own types for what comes out of a file, which know where a value comes from.
    """

    def copied(self: Any, memo: dict[int, Any]) -> Any:
        memo[id(self)] = made = copy(self)
        for key, value in self.items() if isinstance(self, dict) else enumerate(self):
            if isinstance(value, (dict, list)):
                made[key] = deepcopy(value, memo)
        return made

    for kind in kinds:
        if kind.__module__ != "builtins":
            kind.__deepcopy__ = copied if issubclass(kind, (dict, list)) else lambda self, _memo: self
