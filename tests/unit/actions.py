"""Finds the action plugin of one of the collection's modules, as Ansible does."""

from importlib import import_module

import yaml

from tests.repository import ROOT

ROUTES = yaml.safe_load((ROOT / "meta/runtime.yml").read_text("utf-8"))["plugin_routing"]["modules"]


def has_action(module, *bases):
    """Whether the module, by its short or full name, runs behind a subclass of one of the bases."""
    name = module.removeprefix("lambdafs.cluster.")
    name = ROUTES.get(name, {}).get("action_plugin", name).removeprefix("lambdafs.cluster.")
    if not (ROOT / f"plugins/action/{name}.py").exists():
        return False
    return issubclass(import_module(f"ansible_collections.lambdafs.cluster.plugins.action.{name}").ActionModule, bases)
