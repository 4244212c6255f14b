# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The pods that keep NameNodes' logs on the invoker nodes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..common.kubernetes import KEEPER
from ..helm.credentials import Credentials
from ..helm.images import Source
from .puller import LITTLE, on_invoker_nodes

NODE_LOGS = "/var/log"


def log_keeper(settings: Mapping[str, Any], script: str, max_mb: int, busybox: Mapping[str, Any]) -> dict[str, Any]:
    """Return the DaemonSet that runs keep_logs.sh on the invoker nodes.

    Args:
        settings: the settings by their names in the role, without its prefix.
        script: the content of keep_logs.sh.
        max_mb: the space for the logs on each node.
        busybox: the user's values for the chart's BusyBox image, which these pods share.
    """
    source = Source(settings["image_registry"], settings["image_digests"])
    image = ":".join(source.named(busybox.get("imageName", "busybox"), str(busybox.get("imageTag", "latest"))))
    container = {
        "name": KEEPER,
        "image": Credentials.of(settings.get("docker_registry")).prefix(source.registry) + image,
        "imagePullPolicy": "IfNotPresent",
        "command": ["sh", "-c", script, KEEPER, NODE_LOGS, settings["namespace"], str(max_mb * 2**20)],
        "resources": {"requests": LITTLE, "limits": {"memory": "64Mi"}},
        "securityContext": {
            "runAsUser": 0,  # the owner of the logs
            "allowPrivilegeEscalation": False,
            "readOnlyRootFilesystem": True,
            "capabilities": {"drop": ["ALL"]},
        },
        # One mount for source and target, because a hard link cannot cross mounts
        "volumeMounts": [{"name": "logs", "mountPath": NODE_LOGS}],
    }
    pod = {
        "containers": [container],
        "automountServiceAccountToken": False,
        "volumes": [{"name": "logs", "hostPath": {"path": NODE_LOGS, "type": "Directory"}}],
    }
    return on_invoker_nodes(f"{settings['release']}-{KEEPER}", pod, settings)
