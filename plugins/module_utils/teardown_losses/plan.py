# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides what a teardown deletes only if confirm_data_loss names it.

That is a user's data, results that exist nowhere else, and whatever may hold either but could not be inspected.
"""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ..common.advice import abridged
from ..common.tiers import COMPONENTS
from ..own_hosts.record import read_record
from ..settings.text import as_list
from .host import KEPT_RESULTS
from .tables import NDB_TABLE

Found = Mapping[str, Any]
"""The result of _teardown_losses_info on a host."""

_NDB = "ndb"
_SQL_HOST = "it may have tables of your own"
_DRIVER = "it may have the only copy of results of AWX jobs"
# What the instances of each component may hold. That of a data node is `_NDB`
_AT_RISK = {
    COMPONENTS["ndb_mgmd"]: _SQL_HOST,
    COMPONENTS["ndb_sql"]: _SQL_HOST,
    COMPONENTS["driver_lambdafs"]: _DRIVER,
    COMPONENTS["driver_hopsfs"]: _DRIVER,
}
_GONE = ("shutting-down", "terminated")
_SHOWN = 10


@dataclass(frozen=True)
class Loss:
    """The `name` that confirms a loss, its description, and the `wildcard` that confirms its whole database."""

    name: str
    text: str
    wildcard: str = ""


def teardown_hosts(
    instances: Sequence[Mapping[str, Any]], inventory: Mapping[str, Mapping[str, Any]]
) -> dict[str, list[dict[str, str]]]:
    """Return `host` and `id` of the running instances to inspect: the `data_nodes`, and the `others`.

    `inventory` has `id` and `address` of each host. One without an ID is matched by its name and address.
    """
    found: dict[str, list[dict[str, str]]] = {"data_nodes": [], "others": []}
    for instance in instances:
        component = instance["tags"].get("Component")
        if instance["state"] != "running" or component not in (*_AT_RISK, COMPONENTS["ndb_datanode"]):
            continue
        named = (instance["name"], instance["private_ip_address"])
        for host, one in inventory.items():
            if one["id"] == instance["id"] if one["id"] else (host, one["address"]) == named:
                found["others" if component in _AT_RISK else "data_nodes"].append({"host": host, "id": instance["id"]})
    return found


def aws_teardown_losses(results: Sequence[Found], instances: Sequence[Mapping[str, Any]], given: Any) -> dict[str, Any]:
    """Return the plan's `lines`, and the `problem` unless `given`, the value of confirm_data_loss, names every loss.

    Args:
        results: those of _teardown_losses_info, each with an entry of `teardown_hosts` in `item`.
        instances: the deployment's instances.
        given: the confirmation.
    """
    by_id = {one["item"]["id"]: one for one in results}
    found: dict[str, Found] = {}
    losses: list[Loss] = []
    has_data = False
    for instance in instances:
        name, component, state = (
            instance["name"] or instance["id"],
            instance["tags"].get("Component"),
            instance["state"],
        )
        if state in _GONE:
            continue
        absent = {"problem": "it is not in the inventory" if state == "running" else f"it is {state}"}
        one = found[instance["id"]] = {"host": name, **by_id.get(instance["id"], absent)}
        has_data |= component == COMPONENTS["ndb_datanode"] and one.get("has_data_node", True)
        if component in _AT_RISK and (problem := _problem(one)):
            losses.append(Loss(name, f"could not be inspected ({problem}); {_AT_RISK[component]}"))
        if runs := one.get("kept_results"):
            text = f"the results of AWX jobs, unless you have fetched them: {abridged(runs, _SHOWN)}"
            losses.append(Loss(f"{name}:{KEPT_RESULTS}", text))
    advice = "To stop paying for the instances and keep their data, run stop.yml"
    return _verdict([*_tables(found.values()), *_unknown_ndb(found.values(), has_data), *losses], given, advice)


def own_teardown_losses(
    inspected: Mapping[str, Mapping[str, Any]], data_nodes: Sequence[str], state_dir: str, given: Any
) -> dict[str, Any]:
    """The same for the user's own machines, on which results stay.

    Args:
        inspected: for each host that the teardown changes, the result of _teardown_losses_info in the key `found`.
        data_nodes: the unreachable data nodes. A later run deletes their data without asking again.
        state_dir: the path of the state directory.
        given: the confirmation.
    """
    found = [{"host": name, **one["found"]} for name, one in inspected.items()]
    losses = list(_tables(found))
    # A teardown that has begun was confirmed, and has stopped the servers. Their files still have to be listed
    has_begun = read_record(Path(state_dir)).is_being_removed
    if found and not has_begun:
        losses += _unknown_ndb(found, bool(data_nodes) or any(one.get("has_data_node") for one in found))
    for one in found:
        if (problem := _problem(one)) and not (has_begun and "foreign" in one):
            losses.append(Loss(one["host"], f"could not be inspected ({problem}); {_SQL_HOST}"))
    return _verdict(losses, given, "")


def _problem(found: Found) -> str:
    if "sql_problem" not in found:
        return str(found.get("problem") or found.get("msg") or "no answer")
    return found["sql_problem"] and f"its SQL node does not answer: {found['sql_problem']}"


def _tables(found: Iterable[Found]) -> Iterator[Loss]:
    places: dict[tuple[str, str], dict[str, None]] = {}
    for one in found:
        for database, name, kind in one.get("foreign", ()):
            place = "NDB table" if kind == NDB_TABLE else f"{kind} on {one['host']}"
            places.setdefault((_word(database), _word(name)), {})[place] = None
    for (database, name), kinds in sorted(places.items()):
        yield Loss(f"{database}.{name}".lstrip("."), f"your {', '.join(kinds)}", database and f"{database}.*")


def _word(name: str) -> str:
    """Percent-encode the characters that would split a name in a list, or that a shell interprets."""
    return re.sub(r"[^\w-]", lambda found: quote(found[0], safe="").replace(".", "%2E"), name)


def _unknown_ndb(found: Iterable[Found], has_data: bool) -> Iterator[Loss]:
    if has_data and not any(one.get("lists_ndb") for one in found):
        yield Loss(_NDB, "could not be inspected (no SQL node lists its tables); it may have tables of your own")


def _verdict(losses: Sequence[Loss], given: Any, advice: str) -> dict[str, Any]:
    parsed = as_list(given)
    confirmed: Collection[str] = [str(name) for name in parsed] if isinstance(parsed, list) else []
    missing = [loss.name for loss in losses if not {loss.name, loss.wildcard or loss.name} & {*confirmed}]
    sizes = Counter(loss.wildcard for loss in losses if loss.wildcard)
    names = dict.fromkeys(loss.wildcard if sizes[loss.wildcard] > _SHOWN else loss.name for loss in losses)
    option = "-e " + shlex.quote(f"confirm_data_loss={','.join(names)}")
    problem = (
        f"The teardown would also delete {abridged(missing, _SHOWN)}, expected confirm_data_loss to name each. Copy "
        "what you need, and start what could not be inspected. To delete all that the plan lists, add "
        f"{option} (in AWX, enter the names in the survey). {advice}"
    )
    return {
        "lines": [f"{loss.name}: {loss.text}" for loss in losses],
        "problem": problem.strip() if missing else "",
    }
