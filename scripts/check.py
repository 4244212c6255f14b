# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the files of experiments, and prints their runs, duration and cost. It needs no deployment."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Sequence
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

COLLECTION = Path(__file__).resolve().parents[1]
EXPERIMENT_ROLE = COLLECTION / "roles" / "experiment"
# The roles whose variables locate an experiment's file and price a deployment, also in the playbook
ROLES = ("values", "preflight", "experiment")
# The groups that an experiment scales, by the names that its plan has for them
GROUPS = {"lambdafs": "client_lambdafs", "hopsfs": "client_hopsfs", "hopsfs_namenode": "namenode_hopsfs"}

try:
    from ansible.plugins.loader import connection_loader, init_plugin_loader

    # A checkout contains a link to itself, and an installed collection is in ansible_collections/lambdafs
    init_plugin_loader([str(link if (link := COLLECTION / "collections").is_dir() else COLLECTION.parents[2])])

    from ansible.errors import AnsibleError
    from ansible.parsing.dataloader import DataLoader
    from ansible.parsing.splitter import parse_kv
    from ansible.playbook.play_context import PlayContext
    from ansible.playbook.task import Task
    from ansible.template import Templar, trust_as_template
    from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info
    from ansible_collections.lambdafs.cluster.plugins.action._validate_settings import typed_settings, unknown_settings
    from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.costs import aws_planned_costs
    from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
    from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.forecast import experiment_forecast
    from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.rules import settings_problems
    from ansible_collections.lambdafs.cluster.plugins.plugin_utils.plain_values import plain
    from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import SETTINGS_ROLE, read_role_options
    from ansible_collections.lambdafs.cluster.plugins.plugin_utils.variable_files import variables_in
except ImportError as error:
    sys.exit(
        f"{sys.executable} cannot import the collection ({error}), expected Python 3.14 or newer with Ansible: "
        f"activate its virtual environment, or run pip install -r {COLLECTION / 'requirements.in'} in a new one"
    )


def parse_arguments(arguments: Sequence[str]) -> argparse.Namespace:
    """Return the options of the command line."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="+", metavar="FILE", help="an experiment's file, or the name of an included one")
    parser.add_argument(
        "-e",
        "--extra-vars",
        action="append",
        default=[],
        metavar="SETTINGS",
        help="NAME=VALUE or @FILE, as for ansible-playbook; overrides group_vars/all of the current directory",
    )
    return parser.parse_intermixed_args(arguments)


def read_settings(loader: Any, extra_vars: Sequence[str]) -> dict[str, Any]:
    """Return the settings of group_vars/all and of the command line.

    Raises:
        ExperimentError: an argument has no settings.
    """
    settings: dict[str, Any] = {}
    for path in loader.find_vars_files(str(Path.cwd() / "group_vars"), "all"):
        if (found := variables_in(loader, Path(path))) is None:
            print(f"The settings in {path} do not count, because it is encrypted or not YAML", file=sys.stderr)
        settings |= found or {}
    for text in extra_vars:
        if text.startswith("@"):
            found = variables_in(loader, Path(text[1:]).expanduser().absolute())
        else:
            found = loader.load(text) if text.startswith("{") else parse_kv(text)
        if not found or "_raw_params" in found:
            raise ExperimentError([f"-e has {text!r}, expected NAME=VALUE, or @ and a file with settings: correct it"])
        settings |= found
    return settings


class Deployment:
    """The deployment that site.yml would create with some settings."""

    def __init__(self, loader: Any, settings: dict[str, Any]) -> None:
        """Load the variables of the roles.

        Raises:
            ExperimentError: a setting is unknown or invalid.
        """
        self._loader = loader
        self._variables = {"groups": {}, "aws_prices_found": {}, "role_path": str(EXPERIMENT_ROLE)}
        for kind, role in product(("defaults", "vars"), ROLES):
            self._variables |= variables_in(loader, COLLECTION / "roles" / role / kind / "main.yml") or {}
        self._variables |= settings
        specs = read_role_options(COLLECTION / "roles")
        # No price depends on a list, a mapping or an encrypted string
        scalars = {name: value for name, value in settings.items() if isinstance(value, str | int | float)}
        typed, problems = typed_settings(Templar(loader, self._variables), specs[SETTINGS_ROLE], scalars, {})
        if problems := unknown_settings(set(settings), specs) + problems + settings_problems(typed):
            raise ExperimentError(problems)

    def value(self, expression: str, **variables: str) -> Any:
        """Evaluate an expression as a task would."""
        templar = Templar(self._loader, self._variables | variables)
        return plain(templar.evaluate_expression(trust_as_template(expression)))

    def prices(self) -> tuple[dict[str, float], str]:
        """Return the hourly price of the `deployment` and of a VM of each group, and a line on their source.

        There are no prices unless all are known.
        """
        if not self.value("__lambdafs_on_aws"):
            return {}, "For your own machines"
        region = self.value("lambdafs_region")
        own, added = aws_planned_costs(self.value("__preflight_paid"), region), self.value("__experiment_client_costs")
        place = f"For lambdafs_size={self.value('lambdafs_size')} in {region}"
        if unknown := own["unknown"] + added["unknown"]:
            advice = "experiment.yml with --check queries AWS's prices"
            return {}, f"{place}, without costs, because {own['source']} lacks {unknown[0]}: {advice}"
        prices = self.value("__experiment_client_prices") | {"deployment": own["per_hour"]}
        return prices, f"{place}, from {added['source']}"

    def plan(self, file: str, prices: dict[str, float]) -> dict[str, Any]:
        """Return the result of the playbook's action _experiment_info for an experiment that has no results yet."""
        path = self.value("__experiment_path", experiment_file=file)
        if not Path(path).is_file():
            included = ", ".join(sorted(one.stem for one in EXPERIMENT_ROLE.glob("files/*.yml")))
            msg = f"{file!r} is not a file, expected the path of an experiment's file, or one of {included}: correct it"
            return {"failed": True, "msg": msg}
        counts = {tier["name"]: tier["count"] for tier in self.value("_preflight_tiers")}
        clients = {name: counts[group] for name, group in GROUPS.items()}
        task, context = Task(), PlayContext()
        connection = connection_loader.get("ansible.builtin.local", context)
        action = _experiment_info.ActionModule(task, connection, context, self._loader, Templar(self._loader))
        with TemporaryDirectory() as empty:
            task.args = {"file": path, "folder": empty, "deployment": {}, "clients": clients, "hourly_prices": prices}
            return action.run(task_vars={})


def main(arguments: Sequence[str]) -> str | None:
    """Print a line for each valid file. Returns what is wrong with the others."""
    options, loader = parse_arguments(arguments), DataLoader()
    try:
        deployment = Deployment(loader, read_settings(loader, options.extra_vars))
        prices, source = deployment.prices()
        stop_after = deployment.value("lambdafs_stop_after") or ""
        plans = [deployment.plan(file, prices) for file in options.files]
    except ExperimentError as error:
        return "\n".join(error.problems)
    except AnsibleError as error:
        return f"The settings cannot be evaluated ({' '.join(str(error).split())}): correct them"
    lines = [experiment_forecast(one, prices.get("deployment"), stop_after) for one in plans if not one.get("failed")]
    if lines:
        print(source, *lines, sep="\n")
    return "\n".join(one["msg"] for one in plans if one.get("failed")) or None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
