# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the configuration of NDB before 8.0.30 differs. Upstream's AMIs have 8.0.26."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from .config_file import Change
from .parameters import INITIAL
from .versions import numbers

_FIRST_LATER = (8, 0, 30)
_BESIDE_TRANSACTION_MEMORY = ("MaxNoOfConcurrentOperations", "MaxNoOfConcurrentScans", "MaxNoOfConcurrentTransactions")


def _has_early(versions: Iterable[str]) -> bool:
    """Whether any version is older than 8.0.30. One without a patch level counts as the latest of its series."""
    return any(found[2] is not None and found < _FIRST_LATER for found in filter(None, map(numbers, versions)))


def accepted_parameters(parameters: Mapping[str, str], versions: Iterable[str]) -> dict[str, str]:
    """The parameters without those that one of the versions rejects."""
    rejected = _BESIDE_TRANSACTION_MEMORY if "TransactionMemory" in parameters and _has_early(versions) else ()
    return {name: value for name, value in parameters.items() if name not in rejected}


def with_restarts_of(versions: Iterable[str], changes: Sequence[Change]) -> list[Change]:
    """The changes, each with the strongest restart that one of the versions needs for it."""
    initial = ("compressedlcp",) if _has_early(versions) else ()
    return [replace(change, restart=INITIAL) if change.name.lower() in initial else change for change in changes]
