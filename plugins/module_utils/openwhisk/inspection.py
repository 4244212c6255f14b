# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads everything that decides which tasks an installation of OpenWhisk needs."""

from __future__ import annotations

import base64
import hashlib
from typing import Any

from ..common.kubernetes import CONFIGURATION, ENVIRONMENT, KubernetesError, Object, Release, name_of
from ..common.polling import poll
from ..file_system.hadoop_files import parse
from ..file_system.hadoop_properties import NAMENODE_CACHE
from ..helm.images import container_images, runtime_images
from .components import CONTROLLER, COUCHDB, INVOKER, NGINX, SCHEDULER, Components
from .database import read_state
from .recovery import needs_recovery, read_components
from .scaling import live_queue
from .storage import read_storage


def inspect(release: Release, node_group: str | None, timeout: float) -> dict[str, Any]:
    """The result of the module `_openwhisk_info`.

    Raises:
        KubernetesError: a request failed, or the namespace is still terminating after the timeout.
    """
    has_namespace = _has_namespace(release, timeout)
    components = read_components(release)
    tls = (release.get(f"secrets/{release.name}-nginx") or {}).get("data", {})
    variables = (release.get(f"secrets/{release.name}-{ENVIRONMENT}") or {}).get("data", {})
    service = release.get(f"services/{release.name}-nginx")
    selector = f"!openwhisk-role,eks.amazonaws.com/nodegroup={node_group}"
    unlabeled = release.select("/api/v1/nodes", selector) if node_group else []
    return {
        "has_namespace": has_namespace,
        "has_configuration": release.get(f"secrets/{release.name}-{CONFIGURATION}") is not None,
        "tls_sha256": hashlib.sha256((tls.get("tls.crt", "") + tls.get("tls.key", "")).encode()).hexdigest(),
        "jvm_options_sha256": hashlib.sha256(base64.b64decode(variables.get("_JAVA_OPTIONS", ""))).hexdigest(),
        "services": [service] if service else [],
        "unlabeled_nodes": [name_of(node) for node in unlabeled],
        "has_scheduler": SCHEDULER in components.workloads,
        "queue": live_queue(components.workloads.get(NGINX, {})),
        "runtime_images": installed_images(components),
        "images": container_images(components.workloads.values()),
        "invokers_created": [pod["metadata"]["creationTimestamp"] for pod in components.of(INVOKER)],
        "database": read_state(release, components.of(COUCHDB))[0],
        "storage": read_storage(release),
        "needs_recovery": needs_recovery(release, components),
    }


def installed_images(components: Components) -> list[str]:
    """The images of the installed release's runtimes."""
    return runtime_images(components.workloads.get(INVOKER) or components.workloads.get(CONTROLLER, {}))


def has_namenode_cache(release: Release) -> bool:
    """Whether the NameNodes' configuration in the cluster enables their cache. In λFS, only `false` disables it."""
    stored = (release.get(f"secrets/{release.name}-{CONFIGURATION}") or {}).get("data", {}).get("hdfs-site.xml")
    properties = parse(base64.b64decode(stored).decode(), "xml") if stored else {}
    return properties.get(NAMENODE_CACHE, "").strip().lower() != "false"


def _has_namespace(release: Release, timeout: float) -> bool:
    """Whether the namespace exists. Waits for a terminating one, which rejects new objects, to be deleted."""
    found = poll(lambda: release.get(f"/api/v1/namespaces/{release.namespace}"), _is_settled, timeout, 2)
    if found is not None and not _is_settled(found):
        conditions = found["status"].get("conditions") or []
        reasons = ", ".join(entry["message"] for entry in conditions if entry["status"] == "True")
        raise KubernetesError(
            f"namespace {release.namespace} is still terminating after {timeout:g} s ({reasons or 'no reason given'}), "
            "expected it to be deleted before it is created again; resolve what blocks the deletion and run again"
        )
    return found is not None


def _is_settled(namespace: Object | None) -> bool:
    return namespace is None or namespace["status"]["phase"] != "Terminating"
