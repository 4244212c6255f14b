# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the chart's values for the queue in front of OpenWhisk's controller.

OpenWhisk starts a NameNode when the others of its deployment each serve `concurrency` requests. The queue admits
concurrency times the deployment's limit, so OpenWhisk never wants more. λFS takes an error status for an empty result,
so the queue rejects no request before its client has given up.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..helm.sidecar import QUEUE_KEY
from .haproxy import PATIENCE_SECONDS, PORT, WEB_ACTIONS, haproxy_config

# The series of Debian 13, whose package the tests run
_IMAGE = {"imageName": "haproxy", "imageTag": "3.0.26"}
# After twice the action's timeout and a minute, the controller itself considers an invocation lost
_LOST_AFTER_SECONDS = 70
# The controller's minimum of Kafka threads. Its three consumers each block one. A JVM that sees one CPU starts only
# two, and each result then holds its slot a second longer
_KAFKA_THREADS = 4

_LOCATION = f"""\
location ^~ {WEB_ACTIONS} {{
    proxy_pass http://127.0.0.1:{PORT};
    proxy_set_header Connection close;
    proxy_connect_timeout {PATIENCE_SECONDS}s;
    proxy_send_timeout {PATIENCE_SECONDS}s;
    proxy_read_timeout {PATIENCE_SECONDS}s;
    # Close the connection if the queue has closed it or is down, or if nginx has no connection left
    error_page 500 502 504 = @close;
}}
location @close {{
    return 444;
}}
"""


def queue_values(limits: Mapping[str, int], concurrency: int, replicas: int, timeout_ms: int) -> dict[str, Any]:
    """The values that `add_queue` expects in the chart.

    Args:
        limits: the most NameNodes of each action.
        concurrency: the requests that one NameNode serves at a time.
        replicas: the number of nginx pods. Each has a queue, with a share of the slots.
        timeout_ms: the timeout of the actions.
    """
    slots = {action: max(limit * concurrency // max(replicas, 1), 1) for action, limit in limits.items()}
    return {
        QUEUE_KEY: {
            **_IMAGE,
            "port": PORT,
            "haproxy": haproxy_config(slots),
            "nginx": _LOCATION,
            "readTimeout": f"{_wait_seconds(timeout_ms) + 15}s",
            "admits": {"concurrency": concurrency, "limits": dict(limits)},
        }
    }


def controller_options(timeout_ms: int) -> str:
    """Return the JVM options that make the controller wait for an invocation to end, and so hold its slot.

    By default, the controller gives up after a minute.
    """
    wait = _wait_seconds(timeout_ms)
    return (
        f"-Dwhisk.controller.activation.max-wait-for-blocking-activation={wait}s "
        f"-Dakka.http.server.request-timeout={wait + 5}s -Dakka.http.server.idle-timeout={wait + 10}s "
        f"-Ddispatchers.kafka-dispatcher.thread-pool-executor.core-pool-size-min={_KAFKA_THREADS}"
    )


def _wait_seconds(timeout_ms: int) -> int:
    return 2 * timeout_ms // 1000 + _LOST_AFTER_SECONDS
