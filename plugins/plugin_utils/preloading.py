# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Does once, in Ansible's own process, what each task would do anew: tasks run in forks of it.

What a version of Ansible has under other names is left out; the run is then slower and no different.
"""

from __future__ import annotations

import functools
import gc
import io
from collections.abc import Iterable
from contextlib import suppress
from copy import copy, deepcopy
from datetime import UTC, datetime
from importlib import import_module
from importlib.machinery import SourceFileLoader
from pathlib import Path
from typing import Any
from zipfile import ZipFile

from ansible.executor import module_common
from ansible.executor.process.worker import WorkerProcess
from ansible.plugins.loader import (
    action_loader,
    become_loader,
    connection_loader,
    filter_loader,
    lookup_loader,
    test_loader,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.compiled_templates import keep_compiled_templates
from jinja2 import filters, tests

GARBAGE = 100_000
"""New objects after which Python looks for garbage; its own 700 are few for a program that lives for seconds."""
KUBERNETES = ("kubernetes.dynamic", "ansible_collections.kubernetes.core.plugins.module_utils.k8s.runner")
# One of each collection whose filters the playbooks use
FILTERS = ("lambdafs.cluster.as_list", "ansible.utils.ipsubnet")
LOOKUPS = ("ansible.builtin.env", "ansible.builtin.file", "ansible.builtin.template", "ansible.builtin.vars", "file")
CONNECTIONS = ("ssh", "lambdafs.cluster.forked")
FOR_MODULES = (
    "ansible.module_utils._internal._json._profiles._module_legacy_c2m",
    "ansible.module_utils._internal._json._profiles._module_legacy_m2c",
    "ansible_collections.amazon.aws.plugins.module_utils.modules",
)


def preload() -> None:
    """Load what all tasks need, and see to it that the rest is loaded before the first task that needs it."""
    gc.set_threshold(GARBAGE)
    keep_bytecode()
    for name in FILTERS:
        filter_loader.get(name)  # loads those of the whole collection, as the first use in each task does
    test_loader.get("ansible.builtin.file")
    _read_models_once()
    keep_compiled_templates()
    _load_before_forks()
    gc.freeze()  # Python would look through all of that for garbage, again and again in each fork


@functools.cache
def _load_before_forks() -> None:
    """A run that ends at a wrong setting, or has no part in Kubernetes, is spared what it would load in vain."""
    start = WorkerProcess.start

    def load_and_start(worker: Any) -> None:
        with suppress(AttributeError):
            _load_for(str(worker._task.action))
        start(worker)

    WorkerProcess.start = load_and_start


@functools.cache
def _load_for(action: str) -> None:
    if action.startswith("kubernetes.core."):
        _import(KUBERNETES)
    elif not action.startswith("ansible.builtin.") and not action_loader.has_plugin(action):
        _load_for_modules()
    gc.freeze()


@functools.cache
def _load_for_modules() -> None:
    find_imports_once()
    find_plugins_once()
    _import(FOR_MODULES)
    for loader, names in ((connection_loader, CONNECTIONS), (become_loader, ["sudo"]), (lookup_loader, LOOKUPS)):
        for name in names:
            loader.get(name, class_only=True)  # reads its documentation, for its options


def _import(names: Iterable[str]) -> None:
    with suppress(ImportError):
        for name in names:
            import_module(name)


@functools.cache
def find_plugins_once() -> None:
    """Remember where filters and tests are: Ansible searches a collection for each, for every host's variables anew."""
    ours = [f"lambdafs.cluster.{path.stem}" for path in (Path(__file__).parents[1] / "filter").glob("*.py")]
    for loader, names in ((filter_loader, [*filters.FILTERS, *ours]), (test_loader, tests.TESTS)):
        _remember(loader)
        for name in names:
            with suppress(KeyError):  # such as the test `==`, which Jinja alone has
                loader.get(name)


def _remember(loader: Any) -> None:
    search = loader.get

    @functools.cache
    def found(name: str, *_folders: str) -> Any:
        return search(name)

    def get(name: str, *arguments: Any, **options: Any) -> Any:
        if arguments or options:
            return search(name, *arguments, **options)
        return found(name, *getattr(loader, "_extra_dirs", ()))  # a role may bring a plugin of the same name

    loader.get = get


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


@functools.cache
def find_imports_once() -> None:
    """Search what every module brings to a VM for its imports: each task that packs one would do it anew."""
    with suppress(AttributeError, TypeError):
        finder = module_common.ModuleDepFinder
        search = finder.__init__

        @functools.cache
        def found(*arguments: Any, **options: Any) -> dict[str, Any]:
            made = finder.__new__(finder)
            search(made, *arguments, **options)
            return dict(vars(made))

        module_common._compile_module_ast = functools.cache(module_common._compile_module_ast)
        finder.__init__ = lambda self, *arguments, **options: self.__dict__.update(found(*arguments, **options))
        with ZipFile(io.BytesIO(), "w") as archive:
            extensions = module_common._builder.ExtensionManager()
            module_common.recursive_finder("empty", "empty", b"", archive, datetime.now(UTC), extensions)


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
