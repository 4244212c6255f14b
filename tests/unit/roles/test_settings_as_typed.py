"""Every setting of the argument specs, left blank, and every path on the control node, with ~ or relative."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.blanks import is_optional, or_empty
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.paths import local_path, local_source
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import read_role_options
from jinja2 import Environment, nodes

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles, on_server

OPTIONS = read_role_options(ROOT / "roles")
SPECS = {name: spec for options in OPTIONS.values() for name, spec in options.items()}
OPTIONAL = {name for name, spec in SPECS.items() if is_optional(name, spec)}
# A new setting of the type path counts as one on the control node, unless it matches this
ON_VMS = re.compile(
    r"(ndb|zookeeper|file_system)_.+|.+_(socket|home|conf_dir|archive_dir|openwhisk_ca|test_jar)|benchmark_dir"
)
LOCAL_PATHS = {
    name
    for name, spec in SPECS.items()
    if (spec["type"] == "path" and not ON_VMS.fullmatch(name))
    or (spec["type"] == "str" and name.endswith(("_archive", "_dir", "_file", "_git")))
    or (spec["type"] == "str" and re.search(r"(?i)(path|file|directory) on the control node", str(spec["description"])))
} - {"eks_openwhisk_namenode_jar"}  # may be on a VM, which jar_source decides
# Read by the plan of a role, and not by its tasks
PLANNED_PATHS = set(filter(re.compile("(driver_vm|ndb_common|zookeeper)_.*(archive|helm|kubectl)$").match, LOCAL_PATHS))
RESOLVERS = {"lambdafs.cluster._local_path", "lambdafs.cluster._local_source"}
CONDITIONS = {"changed_when", "failed_when", "that", "until", "when"}


def templates(node: Any, key: str = "") -> Iterator[str]:
    if isinstance(node, dict):
        for name, value in node.items():
            yield from templates(value, name)
    elif isinstance(node, list):
        for item in node:
            yield from templates(item, key)
    elif node:
        yield "{{ " + node + " }}" if key in CONDITIONS else node


def reads(node: nodes.Node, parents: tuple[nodes.Node, ...] = ()) -> Iterator[tuple[str, str]]:
    """Each variable of a template, and the filter or construct that receives its value."""
    if isinstance(node, nodes.Name):
        yield node.name, receiver(node, *parents)
    for child in node.iter_child_nodes():
        yield from reads(child, (node, *parents))


def receiver(node: nodes.Node, parent: nodes.Node, *others: nodes.Node) -> str:
    match parent:
        case nodes.Filter(name="default", args=[_]):
            return receiver(parent, *others)
        case nodes.Filter() if parent.node is node:
            return parent.name
        case nodes.Test(name="truthy" | "falsy" | "none") | nodes.Not():
            return "condition"
        case nodes.Compare(ops=[nodes.Operand(op="eq" | "ne")]):
            return "condition"
        case nodes.CondExpr() | nodes.If() if parent.test is node:
            return "condition"
        case nodes.Or():
            outer = receiver(parent, *others)
            return "default" if parent.left is node and outer != "condition" else outer
        case nodes.Output(nodes=[_, _, *_]):
            return "text"
    guarded = any(isinstance(one, nodes.CondExpr) and one.test == node for one in (parent, *others))
    return "default" if guarded else "value"


@cache
def uses() -> dict[str, set[tuple[str, str]]]:
    """The files that read each optional setting and path, with the receivers of its value."""
    found = defaultdict(set)
    names, jinja = OPTIONAL | LOCAL_PATHS, Environment(autoescape=True)
    patterns = [f"roles/*/{kind}/*" for kind in ("defaults", "handlers", "tasks", "templates", "vars")]
    for path in (
        path for one in (*patterns, "playbooks/**/*.yml", "inventory/group_vars/*.yml") for path in ROOT.glob(one)
    ):
        text = path.read_text(encoding="utf-8")
        content = yaml.load(text, Loader=yaml.CBaseLoader) if path.suffix == ".yml" else text  # noqa: S506 - strings
        for template in templates(content):
            if not names.isdisjoint(re.findall(r"\w+", template)):
                for name, how in reads(jinja.parse(template)):
                    found[name].add((str(path.relative_to(ROOT)), how))
    return found


def test_tasks_read_every_path_through_the_resolver():
    """Read `__NAME` instead of the setting, or apply `lambdafs.cluster._local_path`."""
    raw = {
        (name, file)
        for name in LOCAL_PATHS
        for file, how in uses()[name]
        # A default is resolved in turn. The other setting can also be the name of an included experiment
        if how not in {*RESOLVERS, "condition"} and "/defaults/" not in file and name != "experiment_file"
    }
    assert raw == set()
    assert {name for name in LOCAL_PATHS if not RESOLVERS & {how for _file, how in uses()[name]}} == PLANNED_PATHS


@pytest.mark.parametrize(
    ("typed", "meant"),
    [("~/a b", "home/a b"), ("$HOME/a/", "home/a"), ("a", "work/a"), ("./a ", "work/a"), ("../a", "a")],
)
def test_paths_are_resolved_as_in_a_shell(tmp_path, monkeypatch, typed, meant):
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    owners = [role for role, options in OPTIONS.items() if LOCAL_PATHS & options.keys()]
    roles = Roles(*owners, **dict.fromkeys(LOCAL_PATHS, typed))
    resolved = [f"__{name}" for name in LOCAL_PATHS - {"experiment_file"} if f"__{name}" in roles.variables]
    assert set(roles.value(f"[{', '.join(resolved)}]")) == {str(tmp_path / meant)}
    for name in PLANNED_PATHS:
        role = next(role for role, options in OPTIONS.items() if name in options)
        given = {name: typed, "driver_vm_system": "hopsfs" if "hopsfs" in name else "lambdafs"}
        host = on_server(role, driver_vm_drivers=["mgm-0"], **given)
        assert f"'source': '{tmp_path / meant}'" in str(host.plan(role)), name


@pytest.mark.parametrize("source", ["", "none", "s3://bucket/a/", "https://host/$HOME", "git@host:chart.git"])
def test_other_sources_are_not_paths(source):
    assert local_source(source) == source


def rejected(**given: Any) -> set[str]:
    return {line.split()[0] for line in Roles("settings", **given).value("__lambdafs_blank_problems")}


def test_every_blank_setting_is_optional_or_rejected_by_name():
    assert rejected(**dict.fromkeys(SPECS), of_another_role=None) == SPECS.keys() - OPTIONAL
    assert rejected(**dict.fromkeys(LOCAL_PATHS, "")) == LOCAL_PATHS - OPTIONAL - {"backup_location"}


def test_a_string_that_is_documented_as_empty_is_optional():
    strings = {name: str(spec["description"]) for name, spec in SPECS.items() if spec["type"] in ("str", "path")}
    assert {name for name, text in strings.items() if re.search("If empty|it empty", text)} - OPTIONAL == set()


def test_tasks_read_every_blank_optional_setting_as_empty():
    """Use `is truthy`, `or`, or the filter `lambdafs.cluster._or_empty`."""
    safe = {*RESOLVERS, "lambdafs.cluster._or_empty", "condition", "default", "text"}
    assert {(name, file) for name in OPTIONAL for file, how in uses()[name] if how not in safe} == set()
    assert [or_empty(None), local_path(None), local_source(None), or_empty(0)] == ["", "", "", 0]


def test_settings_that_are_looked_up_by_name_are_empty_if_blank():
    blank, empty = (Roles("settings", groups={}, **dict.fromkeys(OPTIONAL, value)) for value in (None, ""))
    assert blank.value("__lambdafs_vm_tiers") == empty.value("__lambdafs_vm_tiers")
