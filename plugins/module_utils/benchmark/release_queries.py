# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The queries of the module _openwhisk_benchmark, which documents their options and results."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.secrets import mask_secrets

from ..common.kubernetes import KubernetesError, Release, created, name_of, seconds_of, started
from ..helm.images import container_images
from ..openwhisk.inspection import has_namenode_cache
from ..openwhisk.namenode_pods import action_pods
from ..openwhisk.pod_cpu import cpu_times
from ..openwhisk.queue_counters import queue_counters
from ..openwhisk.scaling import stayed_pending
from .namenode_logs import save_pod_logs


def _pods(release: Release, given: Mapping[str, Any]) -> dict[str, Any]:
    pending = stayed_pending(release, seconds_of(given["since"]))
    images = container_images(action_pods(release))
    return {"has_cache": has_namenode_cache(release), "stayed_pending": pending, "images": images}


def _created(release: Release, _given: Mapping[str, Any]) -> dict[str, Any]:
    return {"pods": {name_of(pod): created(pod) for pod in action_pods(release) if started(pod) is not None}}


def _logs(release: Release, given: Mapping[str, Any]) -> dict[str, Any]:
    return save_pod_logs(release, Path(given["path"]), seconds_of(given["since"]))


QUERIES: dict[str, Callable[[Release, Mapping[str, Any]], dict[str, Any]]] = {
    "queue": lambda release, _given: {"queues": queue_counters(release)},
    "cpu": lambda release, given: {"pods": cpu_times(release, given["after"], given["timeout"])},
    "pods": _pods,
    "created": _created,
    "logs": _logs,
}


def query_release(release: Release, given: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """The result of each query. A run stays valid without its CPU use and its logs, however those fail."""
    found = {}
    for name in given["queries"]:
        try:
            found[name] = QUERIES[name](release, given)
        except KubernetesError as error:
            found[name] = {"msg": str(error)}
        except Exception as error:
            found[name] = {"msg": mask_secrets(f"unexpected {type(error).__name__}: {error}")}
    return found
