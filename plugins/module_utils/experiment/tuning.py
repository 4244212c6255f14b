# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings of a deployment that change what a run measures, and are part of neither its sizes nor its build.

A run's labels have those that differ from their default in release 0.6.0, the last one that did not label them.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from ansible.module_utils.common.yaml import yaml_load
from ansible.module_utils.parsing.convert_bool import boolean

from ..benchmark.config import HOPSFS, LAMBDAFS
from .axis import CONCURRENCY, LIMIT, POOL_MEMORY, SCALE_OUT, TOTAL_LIMIT, WRITE_LIMIT

# The key in a definition's `deployment` and in a run's labels
TUNING = "tuning"
IDLE_CONTAINER = "eks_openwhisk_idle_container"
_PAUSE_GRACE = "eks_openwhisk_pause_grace"
_ROLES = Path(__file__).resolve().parents[3] / "roles"
_COMMON: Mapping[str, Any] = {
    "benchmark_java_options": [],
    "ndb_mgmd_automatic_thread_config": True,
    "ndb_mgmd_extra_parameters": {},
    "ndb_mgmd_max_execution_threads": 0,
    "ndb_mgmd_num_cpus": 0,
    "ndb_mgmd_time_between_epochs": 100,
    "ndb_mgmd_time_between_global_checkpoints": 2000,
}
# By file system. These values stay when a role's default changes, because stored runs rely on them
UNLABELED: Mapping[str, Mapping[str, Any]] = {
    LAMBDAFS: {
        CONCURRENCY: 0,
        IDLE_CONTAINER: "60 minutes",
        LIMIT: "none",
        POOL_MEMORY: 0,
        SCALE_OUT: False,
        WRITE_LIMIT: 0,
        _PAUSE_GRACE: "10 seconds",
        "benchmark_commander_executes": True,
        "eks_openwhisk_controller_replicas": 1,
        "eks_openwhisk_invoker_replicas": 1,
        "eks_openwhisk_namenode_jvm_options": [],
        "eks_openwhisk_namenode_timeout_ms": 120000,
        "eks_openwhisk_nginx_replicas": 1,
        **_COMMON,
    },
    HOPSFS: {"hopsfs_namenode_heap_mb": 0, "hopsfs_namenode_jvm_options": [], **_COMMON},
}


def deployment_tuning(variables: Mapping[str, Any], capacity: Mapping[str, Any]) -> dict[str, Any]:
    """The value of each setting, from the control node's variables and the result of `_openwhisk_capacity_info`."""
    names = sorted({name for own in UNLABELED.values() for name in own} - {SCALE_OUT})
    values = {name: _value(variables, name) for name in names}
    if _text(values[LIMIT], 0) == "0":
        values[LIMIT] = f"a share of {capacity.get('room')}"
    return values | {CONCURRENCY: capacity.get("concurrency") or values[CONCURRENCY]}


def _value(variables: Mapping[str, Any], name: str) -> Any:
    try:
        return json.loads(json.dumps(variables.get(name, _role_defaults()[name])))
    except Exception:  # whichever Ansible raises for a template that needs the variables of a VM
        return "set per host"


@cache
def _role_defaults() -> dict[str, Any]:
    """The playbook of an experiment does not load these roles on the control node."""
    roles = ("benchmark", "eks_openwhisk", "hopsfs_namenode", "ndb_mgmd")
    texts = ((_ROLES / role / "defaults" / "main.yml").read_text(encoding="utf-8") for role in roles)
    return {name: value for text in texts for name, value in yaml_load(text).items()}


def tuning_label(values: Mapping[str, Any], platform: str, axis: str) -> dict[str, str]:
    """The settings that identify a run of a file system, without those that the experiment's axis controls."""
    controlled = (axis, _PAUSE_GRACE) if axis == TOTAL_LIMIT else (axis,)
    texts = (
        (name, _text(values.get(name, default), default), _text(default, default))
        for name, default in UNLABELED.get(platform, {}).items()
    )
    return {name: text for name, text, default in sorted(texts) if text != default and name not in controlled}


def _text(value: Any, default: Any) -> str:
    """The same text for a value however it was typed."""
    if isinstance(default, bool):
        return str(boolean(value, strict=False)).lower()
    if isinstance(default, list | dict):
        return json.dumps(value or default, sort_keys=True, ensure_ascii=False)
    return " ".join(str(value).split())
