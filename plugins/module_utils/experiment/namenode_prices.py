# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The price of a NameNode by its vCPUs and memory, from one list for λFS and HopsFS."""

from __future__ import annotations

import re
from collections.abc import Mapping

# US$ an hour for a vCPU and a GB, as in plots/cost.py of the benchmark utility
_VCPU_PRICE, _GB_PRICE = 0.03827, 0.00512
_REGULAR_TYPE = re.compile(r"([cmr])[5-9][adgi]*\.(?:([0-9]*)(x))?large")
_GIB_PER_VCPU = {"c": 2, "m": 4, "r": 8}


def namenode_price(size: Mapping[str, float] | None) -> float | None:
    """US$ an hour for a NameNode of these `millicpus` and `memory_mb`."""
    return round((size["millicpus"] * _VCPU_PRICE + size["memory_mb"] * _GB_PRICE) / 1000, 6) if size else None


def vm_size(instance_type: str, recorded: Mapping[str, Mapping[str, int]]) -> dict[str, float] | None:
    """The size of an instance type. Runs before 0.3.0 recorded only its name, which is enough for most families."""
    if known := recorded.get(instance_type):
        return {"millicpus": known["vcpus"] * 1000, "memory_mb": known["memory_mib"]}
    if not (match := _REGULAR_TYPE.fullmatch(instance_type)):
        return None
    vcpus = 4 * int(match[2] or 1) if match[3] else 2
    return {"millicpus": vcpus * 1000, "memory_mb": vcpus * _GIB_PER_VCPU[match[1]] * 1024}
