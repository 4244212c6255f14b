# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The logic of _ndb_config: inspect the file, binary and management server, then plan, write and reload."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.replacement import replace_file
from ..vms.files import set_attributes
from ..vms.state import read_text
from . import config_file
from . import config_plan as plan
from .cluster_view import query_configurations
from .config_earlier import Live, Refused, earlier_text, query_any
from .config_file import ConfiguredNode
from .config_history import previous_file
from .config_retained import retained_sizes, size_warnings
from .disk import disk_of, in_gib
from .disk_fit import disk_problems
from .early_versions import accepted_parameters, with_restarts_of
from .management import Address, Management, ManagementError, View
from .memory_checks import (
    host_memory_problems,
    inherited_parameters,
    numbers_of,
    type_problems,
    usable_mib,
    usage_problems,
)
from .memory_report import read_data_memory
from .nodes import DATANODE, MGMD, SQL, of_kind, problems
from .parameters import MIB, NAMES, NODE, NONE, InvalidParameter, data_node_parameters, strongest
from .versions import upgrade_problems, upgrade_warnings

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

_MODE = "0640"
_DATA_DIR = re.compile(r"^([ \t]*DataDir[ \t]*=[ \t]*)(.*\S)", re.IGNORECASE | re.MULTILINE)
_VERSION = re.compile(r"\bndb-(\d+\.\d+\.\d+)")


def has_program(module: AnsibleModule) -> bool:
    """Whether ndb_mgmd is installed."""
    return bool(module.params["program"]) and os.access(module.params["program"], os.X_OK)


def program_version(module: AnsibleModule) -> str:
    """The target NDB version: that of the installed binary, otherwise the one that will be installed."""
    if not has_program(module):
        return str(module.params["version"])
    found = _VERSION.search(module.run_command([module.params["program"], "--version"])[1])
    return found[1] if found else ""


def with_defaults(module: AnsibleModule, program: str, text: str) -> dict[int, ConfiguredNode]:
    """The configuration as ndb_mgmd parses it, with all defaults.

    Raises:
        Refused: it cannot read the file.
    """
    with tempfile.TemporaryDirectory() as directory:
        # ndb_mgmd creates its cluster log in DataDir even now, and the service could not write to root's file
        managers = [node.values for node in config_file.of(config_file.parse(text), MGMD)]
        substitutes = {one["datadir"]: tempfile.mkdtemp(dir=directory) for one in managers if "datadir" in one}
        path = Path(directory, "config.ini")
        path.write_text(_DATA_DIR.sub(lambda line: line[1] + substitutes.get(line[2], line[2]), text), encoding="utf-8")
        command = [program, "--no-defaults", "--print-full-config", f"--config-file={path}", f"--configdir={directory}"]
        code, output, errors = module.run_command([*command, "--skip-config-cache"])
    for data_dir, substitute in substitutes.items():
        output = output.replace(substitute, data_dir)
    # It also exits with 1 for a valid file; if there are several errors, the first is the cause
    messages = [line.partition("--")[2].strip() for line in (errors + output).split("\n") if " ERROR " in line]
    if messages or "(DB)]" not in output:
        cause = messages[0] if messages else " ".join((errors + output).split())
        raise Refused(f"ndb_mgmd rejected the configuration (exit status {code}): {cause}")
    return config_file.parse(output)


@dataclass(frozen=True)
class Comparison:
    """The existing and the desired configuration, parsed in the same way."""

    before: Mapping[int, ConfiguredNode]
    after: Mapping[int, ConfiguredNode]


def read_both(module: AnsibleModule, live: Live, earlier: str, text: str) -> Comparison:
    """Parse both configurations: with ndb_mgmd if it is installed, otherwise as text.

    ndb_mgmd rejects a file without a management server at a local address, as the earlier file is on a spare.

    Args:
        module: for its parameters and its temporary directory.
        live: the state reported by a management server.
        earlier: the file of the existing cluster; empty before a first start.
        text: the desired file.

    Raises:
        Refused: ndb_mgmd cannot read the desired file.
    """
    program = module.params["program"]
    if not has_program(module):
        return Comparison(config_file.parse(earlier), config_file.parse(text))
    after = with_defaults(module, program, text)
    if live.configuration or not earlier:
        return Comparison(live.configuration, _without_new_defaults(live.configuration, after, text))
    if module.params["host"] in _manager_hosts(text) - _manager_hosts(earlier):
        return Comparison(config_file.parse(earlier), config_file.parse(text))
    return Comparison(after if earlier == text else with_defaults(module, program, earlier), after)


def _manager_hosts(text: str) -> set[str]:
    return {node.host for node in config_file.of(config_file.parse(text), MGMD)}


def _without_new_defaults(
    running: Mapping[int, ConfiguredNode], wanted: Mapping[int, ConfiguredNode], text: str
) -> dict[int, ConfiguredNode]:
    """Drop the parameters that the running version does not know and that the file does not set."""
    found = dict(wanted)
    for node_id, written in config_file.parse(text).items():
        if node_id in running and node_id in wanted:
            names = {*running[node_id].values, *written.values}
            values = {name: value for name, value in wanted[node_id].values.items() if name in names}
            found[node_id] = replace(wanted[node_id], values=values)
    return found


def put_in_place(module: AnsibleModule, text: str, differs: bool) -> bool:
    """Write the file unless in check mode; returns whether it changed."""
    path = Path(module.params["path"])
    if differs and not module.check_mode:
        replace_file(path, text.encode())
    if module.check_mode and not path.exists():
        return differs
    return set_attributes(module, path, module.params["owner"], module.params["group"], _MODE, differs)


def refuse(reasons: Sequence[str]) -> None:
    """Fail if there are any reasons.

    Raises:
        Refused: with all of them.
    """
    if reasons:
        raise Refused("; ".join(reasons))


def parameters_of(
    values: Mapping[str, Any], known: Mapping[int, ConfiguredNode]
) -> tuple[dict[str, str], int, list[str]]:
    """The data node parameters, their memory requirement in bytes, and warnings for those that do not fit the VMs.

    Args:
        values: the module's parameters.
        known: the configuration of the existing cluster.

    Raises:
        Refused: a parameter is out of range, or does not fit the VM.
    """
    memory_mb = values["memory_mb"] or usable_mib(values.get("resize_to_mib", 0))
    given, vm = values["parameters"], (memory_mb, values["cpus"], values["deployments"])
    kept = retained_sizes(given, known, values["confirm_restart"])
    try:
        inherited = inherited_parameters({**given, **kept}, vm, numbers_of(known))
        parameters, needed, notes = inherited or (*data_node_parameters({**given, **kept}, *vm), [])
    except InvalidParameter as error:
        raise Refused(str(error)) from error
    fitting: dict[str, str] = {}
    if kept:
        with suppress(InvalidParameter):
            fitting = data_node_parameters(given, *vm)[0]
    return parameters, needed, notes + size_warnings(kept, parameters, fitting)


def configure(module: AnsibleModule) -> dict[str, Any]:
    """Plan, write, reload; returns the module's result.

    Raises:
        Refused: the configuration is invalid or cannot be applied.
    """
    values = module.params
    nodes = values["nodes"]
    refuse(problems(nodes, values["replicas"], values["shared_arbitrator"]))
    live = query_any(values)
    target = program_version(module)
    sql_versions = live.versions({node["id"] for node in of_kind(nodes, SQL)})
    # The version to be installed is exempt, because a new SQL node may get its packages before the management server
    refuse(upgrade_problems(set(sql_versions) - {values["version"]}, target))
    versions = {target, *live.versions(set())}
    earlier = earlier_text(values, live)
    known = live.configuration or config_file.parse(earlier)
    if new_type := values.get("resize_to_mib"):
        refuse(type_problems(numbers_of(known), new_type))
    parameters, needed, size_notes = parameters_of(values, known)
    parameters = accepted_parameters(parameters, versions)
    layout = config_file.Layout(
        replicas=values["replicas"],
        mgmd_port=values["port"],
        mgmd_data_dir=values["data_dir"],
        datanode_data_dir=values["datanode_data_dir"],
        datanode_port=values["datanode_port"],
        reserved_data_nodes=values["reserved_data_nodes"],
    )
    new = plan.new_node_ids(nodes, known, live.grouped)
    text = config_file.render(nodes, layout, parameters, new)
    refuse(plan.shape_problems(known, config_file.parse(text), values["replicas"], live.in_contact))
    found = read_both(module, live, earlier, text)
    changes = with_restarts_of(versions, config_file.changes(found.before, found.after, NAMES)) if found.before else []
    refuse(plan.restart_problems(changes, values["confirm_restart"]))
    members = {node["name"] for node in of_kind(nodes, DATANODE) if known and node["id"] not in new}
    if not new_type:  # before a resize, the hosts still have their old memory
        refuse(host_memory_problems(values, needed, numbers_of(known)))
    refuse(list(disk_problems(values, parameters, numbers_of(known), members)))
    _check_memory(values, live, numbers_of(known), numbers_of(config_file.parse(text)))
    restart = strongest([change.restart for change in changes])
    present = read_text(Path(values["path"])) or ""
    if (present != text or changes) and not module.check_mode:
        _keep_previous(module, live, present, restart)
    written = put_in_place(module, text, present != text)
    runs_otherwise = bool(live.own and live.configuration and changes)
    reload = values["reload"] and runs_otherwise
    if reload and not module.check_mode:
        take_over(Address(values["host"], values["port"]), values["answer_timeout"])
    return {
        "changed": written or reload,
        "in_place": not written and not runs_otherwise,
        "restart": restart,
        "changes": [change.as_result() for change in changes],
        "report": plan.restart_report(changes),
        "newcomers": sorted(new),
        "parameters": parameters,
        "needed_memory_mb": needed // MIB,
        "needed_disk_gib": in_gib(disk_of(parameters).needed),
        "unfit": size_notes + upgrade_warnings(sql_versions, target),
        "content": text,
        "reloaded": reload,
        "diff": difference(values["path"], present, text, [change.text for change in changes] if reload else []),
    }


def _answering(values: Mapping[str, Any], live: Live) -> Address:
    """The management server that `live` comes from."""
    others = (node["host"] for node in of_kind(values["nodes"], MGMD) if node["host"] != values["host"])
    return Address(values["host"] if live.own else next(others), values["port"])


def _check_memory(values: Mapping[str, Any], live: Live, before: Mapping[str, int], after: Mapping[str, int]) -> None:
    """Fail unless the data fits the desired parameters, and those fit a new instance type."""
    if new_type := values.get("resize_to_mib"):
        refuse(type_problems(after, new_type))
    if not before or before["DataMemory"] == after["DataMemory"]:
        return
    if any(node.started for node in live.nodes):
        check_usage(_answering(values, live), live, after, values["answer_timeout"])
    elif after["DataMemory"] < before["DataMemory"] and values["confirm_restart"] == NODE:
        raise Refused(
            f"DataMemory would shrink from {before['DataMemory'] // MIB} to {after['DataMemory'] // MIB} MiB and no "
            "data node is started, expected one to report its usage: run again when the cluster has started. If it "
            "cannot start with its present memory, skip this check with ndb_mgmd_confirm_restart=system"
        )


def check_usage(address: Address, live: Live, numbers: Mapping[str, int], timeout: float) -> None:
    """Check that the data of the started data nodes fits these parameters.

    Raises:
        Refused: it does not, or its size is unknown.
    """
    try:
        memory = read_data_memory(address, [node.id for node in live.nodes if node.started], timeout)
    except (OSError, ManagementError) as error:
        raise Refused(f"could not get the memory usage of the data nodes from {address}: {error}") from error
    refuse(usage_problems(numbers, memory))


def _keep_previous(module: AnsibleModule, live: Live, present: str, restart: str) -> None:
    """Before a change, save the file that the data nodes run with, or remove a copy that is not that file."""
    values = module.params
    path = previous_file(Path(values["path"]))
    # A node that cannot start after a stronger restart needs its files erased, and not the old parameters
    if restart not in (NONE, NODE):
        path.unlink(missing_ok=True)
        return
    if live.configuration and _is_rolling_out(_answering(values, live), live, values["answer_timeout"]):
        return
    text = next((one for one in (present, read_text(path)) if one and _is_running(module, live, one)), None)
    if text is None:
        path.unlink(missing_ok=True)
    else:
        replace_file(path, text.encode())
        set_attributes(module, path, values["owner"], values["group"], _MODE, True)


def _is_rolling_out(address: Address, live: Live, timeout: float) -> bool:
    try:
        return bool(query_configurations(View(address, nodes=live.nodes), timeout).outdated)
    except (OSError, ValueError, ManagementError) as error:
        raise Refused(f"could not get the data nodes' configuration from {address}: {error}") from error


def _is_running(module: AnsibleModule, live: Live, text: str) -> bool:
    """Whether the management server has loaded this file, or would have if it were running."""
    try:
        found = read_both(module, live, text, text)
    except Refused:  # the file was damaged
        return False
    return not config_file.changes(found.before, found.after, NAMES)


def take_over(address: Address, timeout: float) -> None:
    """Make the management server reload its file.

    Raises:
        Refused: the reload failed; the message includes the server's error.
    """
    try:
        with Management(address, timeout) as server:
            server.reload_config()
    except (OSError, ManagementError) as error:
        raise Refused(f"management server {address} failed to reload the configuration: {error}") from error


def difference(path: str, before: str, after: str, taken_over: list[str]) -> list[dict[str, str]]:
    """The diffs of the file and of the running configuration."""
    shown = []
    if before != after:
        shown.append({"before_header": path, "after_header": path, "before": before, "after": after})
    if taken_over:
        shown.append({"prepared": "".join(f"{line}\n" for line in taken_over)})
    return shown
