# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Automatically sized parameters that a cluster keeps, because changing them would need an initial restart.

Resizing a VM changes the computed values. Unless the user requested them, that must neither fail the run nor erase data
nodes.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .config_file import ConfiguredNode, of
from .nodes import DATANODE
from .parameters import INITIAL, number_of

_AUTOMATIC, _CPUS, _THREADS, _REDO = (
    "AutomaticThreadConfig",
    "NumCPUs",
    "MaxNoOfExecutionThreads",
    "FragmentLogFileSize",
)


def retained_sizes(given: Mapping[str, Any], before: Mapping[int, ConfiguredNode], allowed: str) -> dict[str, int]:
    """The sizes that the data nodes keep, by parameter; empty before a first start.

    Args:
        given: parameters as the user set them; an empty value means automatic sizing.
        before: the configuration of the existing cluster.
        allowed: the strongest restart that is confirmed; with an initial one, nothing is kept.
    """
    data_nodes = of(before, DATANODE)
    if not data_nodes or allowed == INITIAL:
        return {}
    set_by_user = {name.lower() for name, value in given.items() if value not in (None, "")}
    previous = {
        name: number_of(data_nodes[0].values.get(name.lower(), "")) for name in (_AUTOMATIC, _CPUS, _THREADS, _REDO)
    }
    automatic = previous[_AUTOMATIC] or 0
    count = _CPUS if automatic else _THREADS
    kept: dict[str, int | None] = {_REDO: previous[_REDO]}
    if not set_by_user & {_CPUS.lower(), _THREADS.lower(), "threadconfig"} and previous[count]:
        requested = next((number_of(given[name]) for name in given if name.lower() == _AUTOMATIC.lower()), None)
        if requested in (None, automatic):
            kept.update({_AUTOMATIC: automatic, count: previous[count]})
    return {name: value for name, value in kept.items() if value is not None and name.lower() not in set_by_user}


def size_warnings(kept: Mapping[str, int], parameters: Mapping[str, str], fitting: Mapping[str, str]) -> list[str]:
    """One warning for each kept parameter that does not fit the VMs.

    Args:
        kept: the result of `retained_sizes`.
        parameters: all parameters, including the kept ones.
        fitting: the parameters that would be computed for the VMs.
    """
    found: list[str] = []
    for name in kept:
        has, fits = parameters.get(name, ""), fitting.get(name)
        # A redo log of more than half the computed size is good enough
        if fits in (None, has) or (name == _REDO and 2 * (number_of(has) or 0) > (number_of(fits) or 0)):
            continue
        found.append(
            f"data nodes keep {name}={has} although {fits} fits their "
            f"VMs{', and a full redo log aborts writes' if name == _REDO else ''}: to change it, which needs an "
            f"initial restart, set ndb_mgmd_confirm_restart={INITIAL}"
        )
    return found
