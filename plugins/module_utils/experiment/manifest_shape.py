# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The types of those values in a run's manifest that tables and figures use, in every release."""

from __future__ import annotations

from ..benchmark.collected import COLLECTED
from ..benchmark.config import DISTRIBUTION, NUMBERS
from .file import SEED
from .shapes import Shape

_NULL = type(None)
_COUNT, _NUMBER = (int, _NULL), (float, _NULL)
# A setting may have been a number in quotes
_SETTING = (float, str)
_LABELS: Shape = {
    **dict.fromkeys(("experiment", "system", "benchmark", "build"), str),
    **dict.fromkeys(("clients", "repetition", "namenodes", "warmups"), int),
    **dict.fromkeys(("scheduler", "cold_start"), bool),
    "tuning": dict,
    "deployment": {"namenodes": int, "namenode_size": {str: float}, "properties": dict},
    "settings": {"workload_percentages": {str: _SETTING}, "workload_extra": dict, str: (*_SETTING, bool)},
}
_OUTCOME: Shape = {
    **dict.fromkeys(("cold_starts", "evictions", "peak_namenodes"), _COUNT),
    "throughput": [float],
    "measured": [float],
    "phase": str,
    "problems": [str],
    "completeness_checked": bool,
    "scaled_out": (bool, _NULL),
    "operations": {str: int},
    "properties": dict.fromkeys(("serverless.deployments.max", "num.write-only.deployments"), str),
    "latency_ms": {"samples": str, str: float},
    "latency_counts": {str: int},
    "live_namenodes": [_COUNT],
    "deployment_peaks": ([int], _NULL),
    "kills": [{"second": float, "left_second": _NUMBER, "confirmed": bool}],
    "queue": {str: _NUMBER},
}
RUN_MANIFEST: Shape = {
    **dict.fromkeys(("cluster", "region", "system", "caveat"), (str, _NULL)),
    "labels": _LABELS,
    "outcome": _OUTCOME,
    "plan": {"done": str, "followers": int, "warmup_trials": int},
    "config": {"commanderExecutesToo": bool},
    "workload": dict.fromkeys((DISTRIBUTION, SEED, NUMBERS["workload_duration_ms"][0]), str),
    "settings": {
        "benchmark_followers": ([str], _NULL),
        **dict.fromkeys(("driver_vm_properties", "eks_openwhisk_values"), (dict, _NULL)),
    },
    "versions": {"hadoop_archive_checksum": (str, _NULL)},
    "vms": {str: dict},
    "tiers": {str: {"count": int, "instance_types": [str]}},
    "node_groups": {str: {"count": int, "instance_type": str}},
    "zones": {str: [str]},
    "experiment": {
        "build": dict,
        "instance_types": {str: {"vcpus": float, "memory_mib": float}},
        "namenode_concurrency": _COUNT,
        "namenode_limits": [int],
        "namespace_inodes": (*_COUNT, str),
    },
    "cpu_percent": {str: float},
    "namenode_vcpus": _NUMBER,
    "shared_hosts": [[str]],
    COLLECTED: {
        "logs_sha256": [str],
        "samples_sha256": [str],
        "namenodes": [{"sha256": str, "has_start": bool}],
        "namenode_gaps": {str: int},
    },
}
