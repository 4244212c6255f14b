# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Loads libraries and plugins in Ansible's main process, so that the forks that run tasks inherit them."""

from __future__ import annotations

import gc
import inspect
from contextlib import suppress
from functools import cache
from importlib import import_module

from ansible.plugins.loader import (
    action_loader,
    become_loader,
    connection_loader,
    filter_loader,
    lookup_loader,
    module_loader,
    test_loader,
)

from .patch import Patch

_KUBERNETES = ("kubernetes.dynamic", "ansible_collections.kubernetes.core.plugins.module_utils.k8s.runner")
_MODULE_LIBRARIES = (
    "ansible.module_utils._internal._json._profiles._module_legacy_c2m",
    "ansible.module_utils._internal._json._profiles._module_legacy_m2c",
    "ansible_collections.amazon.aws.plugins.module_utils.modules",
)
# Looking up one filter loads all of its collection
_FILTERS = ("ansible.builtin.bool", "ansible.utils.ipsubnet", "lambdafs.cluster._as_list")
_LOOKUPS = (
    *(f"ansible.builtin.{name}" for name in ("config", "env", "file", "template", "varnames", "vars")),
    "file",
    "lambdafs.cluster._default_region",
)


def patch() -> Patch:
    """Load on demand: a run that ends at a wrong setting, or does not use Kubernetes, loads less."""
    return Patch(before_fork=_load_for)


@cache
def _load_for(action: str) -> None:
    _load_for_tasks()
    if action.startswith("kubernetes.core."):
        _import(_KUBERNETES)
    elif action_loader.has_plugin(plugin := _action_plugin(action)):
        with suppress(ImportError):  # the task reports it
            action_loader.get(plugin, class_only=True)
    gc.freeze()  # or the garbage collector of each fork inspects, and so copies, all that is loaded


def _action_plugin(action: str) -> str:
    """The action plugin to which meta/runtime.yml routes a module of the collection, or else the name itself."""
    is_ours = action.startswith("lambdafs.cluster.")
    return (is_ours and module_loader.find_plugin_with_context(action).action_plugin) or action


@cache
def _load_for_tasks() -> None:
    """Load what a task needs before it runs its action, and also if it is skipped."""
    for name in _FILTERS:
        with suppress(KeyError):  # the task that needs the collection reports that it is missing
            filter_loader.get(name)
    test_loader.get("ansible.builtin.defined")
    for loader, names in ((connection_loader, ["ssh", "local"]), (become_loader, ["sudo"]), (lookup_loader, _LOOKUPS)):
        for name in names:
            loader.get(name, class_only=True)  # parses its documentation, for its options
    _import(_MODULE_LIBRARIES)


def _import(names: tuple[str, ...]) -> None:
    with suppress(ImportError):  # the module that needs the library reports that it is missing
        for name in names:
            import_module(name)
    inspect.stack()  # indexes the files of all modules, which each fork with an empty loop would otherwise do
