# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Invoker settings that are passed as Java system properties, because the chart has no values for them."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ..common.kubernetes import CONFIGURATION, ENVIRONMENT
from ..helm.credentials import Credentials

FILES = {
    "hdfs-site.xml": "/conf/hdfs-site.xml",
    "core-site.xml": "/conf/core-site.xml",
    "ndb-config.properties": "/metadata-dal/ndb-config.properties",
}
"""Key in the Secret → path at which a NameNode's image reads the file."""
_MESSAGES = "namenode-messages"
# λFS's runtime has /conf on its class path
_MESSAGES_DIRECTORY = "/conf/com/mysql/clusterj/core"
ACTION_CONTAINER = "user-action"
"""The name of an action's container. The invoker completes the container of this name in the pod template."""
CPU_STEPS = 10
TIMEOUTS = "whisk.container-proxy.timeouts"
PODS = "whisk.kubernetes"


def invoker_options(settings: Mapping[str, Any]) -> str:
    """The invoker options in the chart's format. The user's own come last, so that they take precedence.

    Args:
        settings: the settings by their names in the role, without its prefix.
    """
    template = pod_template(settings["release"], pinned=settings.get("images_pinned", False))
    template["spec"] |= Credentials.of(settings.get("docker_registry")).pod_fields(settings["release"])
    if selector := settings.get("node_selector"):
        template["spec"]["nodeSelector"] = dict(selector)
    properties = {
        # Akka's HTTP client, as in λFS's fork of the invoker. The default client blocks a thread for each request
        "whisk.container-pool.akka-client": "true",
        # Store only failed activations. CouchDB would otherwise keep the result of every HTTP request of λFS
        "whisk.activation.store-blocking-result-level": "STORE_FAILURES",
        f"{TIMEOUTS}.idle-container": settings["idle_container"],
        f"{TIMEOUTS}.pause-grace": settings["pause_grace"],
        f"{PODS}.timeouts.run": f"{settings['pod_start_timeout']} seconds",
        **_cpu_scaling(settings["namenode_memory_mb"], settings["namenode_millicpus"]),
        f"{PODS}.pod-template": json.dumps(template, separators=(",", ":")),
    }
    if not settings.get("has_labeled_nodes", True):
        # The chart's affinity.enabled does not reach the pods of actions, which would wait for a labeled node
        properties[f"{PODS}.user-pod-node-affinity.enabled"] = "false"
    own = " ".join(f"-D{name}='{value}'" for name, value in properties.items())
    return f"{_escaped(own)} {settings['invoker_options']}".strip()


def pod_template(release: str, *, pinned: bool = False) -> dict[str, Any]:
    """The pod template of every action, which mounts the deployment's configuration over that of the image.

    The invoker takes JSON here, or YAML that does not begin with a brace. A node may use its own copy of an image
    only if that is `pinned` to a digest, because a tag can move.
    """
    mounts = [
        {"name": CONFIGURATION, "mountPath": path, "subPath": key, "readOnly": True} for key, path in FILES.items()
    ]
    mounts.append({"name": _MESSAGES, "mountPath": _MESSAGES_DIRECTORY, "readOnly": True})
    volumes = [
        {"name": CONFIGURATION, "secret": {"secretName": f"{release}-{CONFIGURATION}"}},
        {"name": _MESSAGES, "configMap": {"name": f"{release}-{_MESSAGES}"}},
    ]
    policy = "IfNotPresent" if pinned else "Always"
    # The invoker replaces the template's `env`, but keeps its `envFrom`
    variables = [{"secretRef": {"name": f"{release}-{ENVIRONMENT}", "optional": True}}]
    container = {"name": ACTION_CONTAINER, "imagePullPolicy": policy, "volumeMounts": mounts, "envFrom": variables}
    return {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [container], "volumes": volumes}}


def namenode_messages(release: str) -> dict[str, Any]:
    """Return the ConfigMap that replaces the message of ClusterJ for a failed connection to NDB.

    The original lists all properties, including the database password, and λFS logs it as an error. Java prefers the
    messages for its language, which is English in the image, and takes the others from ClusterJ.
    """
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": f"{release}-{_MESSAGES}", "labels": {"release": release}},
        "data": {"Bundle_en.properties": "ERR_Connecting=Error getting connection to cluster\n"},
    }


def _cpu_scaling(memory_mb: int, millicpus: int) -> dict[str, str]:
    """Return the properties that give a NameNode the requested CPU, and the smallest action a tenth of it.

    OpenWhisk allocates CPU in proportion to an action's memory, in steps.
    """
    return {
        f"{PODS}.cpu-scaling.memory": f"{max(int(memory_mb) // CPU_STEPS, 1)}m",
        f"{PODS}.cpu-scaling.millicpus": str(-(-int(millicpus) // CPU_STEPS)),
        f"{PODS}.cpu-scaling.max-millicpus": str(int(millicpus)),
    }


def _escaped(text: str) -> str:
    """Escape text for a double-quoted YAML string, in which the chart puts the options."""
    return json.dumps(text)[1:-1]
