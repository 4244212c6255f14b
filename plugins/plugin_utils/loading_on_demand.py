# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Loads what tasks of a kind share in Ansible's own process, just before it forks for the first of them.

What a version of Ansible has under other names is left out; the run is then slower and no different.
"""

from __future__ import annotations

import functools
import gc
import io
from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime
from importlib import import_module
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
from jinja2 import filters, tests

KUBERNETES = ("kubernetes.dynamic", "ansible_collections.kubernetes.core.plugins.module_utils.k8s.runner")
LOOKUPS = ("ansible.builtin.env", "ansible.builtin.file", "ansible.builtin.template", "ansible.builtin.vars", "file")
CONNECTIONS = ("ssh", "lambdafs.cluster.forked")
FOR_MODULES = (
    "ansible.module_utils._internal._json._profiles._module_legacy_c2m",
    "ansible.module_utils._internal._json._profiles._module_legacy_m2c",
    "ansible_collections.amazon.aws.plugins.module_utils.modules",
)


@functools.cache
def load_before_forks() -> None:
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
