# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds haproxy.cfg and the nginx location of the queue in front of OpenWhisk's controller.

OpenWhisk starts a NameNode when the others of its deployment each serve `concurrency` requests. The queue admits
concurrency times the deployment's limit, so OpenWhisk never wants more. λFS takes an error status for an empty result,
so the queue rejects no request before its client has given up.

A request passes HAProxy twice. The first pass drops it if its client leaves while it waits, or repeated requests would
keep the queue longer than a client waits. The second pass keeps its slot, because OpenWhisk keeps running it.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from urllib.parse import quote

from ansible_collections.lambdafs.cluster.plugins.module_utils.helm._sidecar import QUEUE_KEY

PATIENCE_SECONDS = 760
"""How long a proxy holds a request. A client waits 720 s for a create, rename or delete, and 20 s for the others."""
PORT = 8090
_IMAGE = {"imageName": "haproxy", "imageTag": "3.2.22"}
# Over TCP, the first pass would reset the connection, and that ends the second
_SECOND_PASS = f"abns@queue:{PORT}"
_WEB_ACTIONS = "/api/v1/web/whisk.system/default/"
# After twice the action's timeout and a minute, the controller itself considers an invocation lost
_LOST_AFTER_SECONDS = 70
# Three consumers each block one. A JVM that sees one CPU starts two, and a result then holds its slot a second longer
_KAFKA_THREADS = 4

_LOCATION = f"""\
location ^~ {_WEB_ACTIONS} {{
    proxy_pass http://127.0.0.1:{PORT};
    proxy_set_header Connection close;
    proxy_connect_timeout {PATIENCE_SECONDS}s;
    proxy_send_timeout {PATIENCE_SECONDS}s;
    proxy_read_timeout {PATIENCE_SECONDS}s;
}}
"""
_HAPROXY = f"""\
global
    log stdout format raw daemon
    # With more threads, a server can exceed its maxconn
    nbthread 1
    fd-hard-limit 65536

defaults
    mode http
    log global
    option httplog
    no option abortonclose
    http-reuse always
    # Wait for a controller that restarts. A request that was sent is never repeated
    retry-on conn-failure
    retries {PATIENCE_SECONDS}
    timeout connect 5s
    timeout client {PATIENCE_SECONDS}s
    timeout queue {PATIENCE_SECONDS}s
    timeout server {PATIENCE_SECONDS}s

frontend namenodes
    bind :{PORT}
    bind {_SECOND_PASS} name second
    monitor-uri /ready
    # Log only the requests that failed or took seconds
    http-request set-var(txn.arrival) date
    http-response set-log-level silent if {{ status lt 300 }} {{ date,sub(txn.arrival) lt 2 }}
    acl admitted so_name second
    http-request set-log-level silent if admitted
    default_backend unlimited
    use_backend unlimited if METH_OPTIONS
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
            "haproxy": _haproxy_config(slots),
            "nginx": _LOCATION,
            "readTimeout": f"{_wait_seconds(timeout_ms) + 15}s",
            "admits": {"concurrency": concurrency, "limits": dict(limits)},
        }
    }


def controller_options(timeout_ms: int) -> str:
    """Make the controller hold a slot for as long as its invocation runs. By default, it gives up after a minute."""
    wait = _wait_seconds(timeout_ms)
    return (
        f"-Dwhisk.controller.activation.max-wait-for-blocking-activation={wait}s "
        f"-Dakka.http.server.request-timeout={wait + 5}s -Dakka.http.server.idle-timeout={wait + 10}s "
        f"-Ddispatchers.kafka-dispatcher.thread-pool-executor.core-pool-size-min={_KAFKA_THREADS}"
    )


def _wait_seconds(timeout_ms: int) -> int:
    return 2 * timeout_ms // 1000 + _LOST_AFTER_SECONDS


def _haproxy_config(slots: Mapping[str, int]) -> str:
    """Two backends for each action. The environment variable CONTROLLER has the controller's host and port."""
    server = 'server controller "${CONTROLLER}"'
    routes, backends = "", f"\nbackend unlimited\n    {server}\n"
    for number, (action, count) in enumerate(slots.items()):
        path = _WEB_ACTIONS + quote(action, safe="@")
        routes += f"""\
    acl action{number} path {path}
    acl action{number} path_beg {path}. {path}/
    use_backend running{number} if action{number} admitted
    use_backend deployment{number} if action{number}
"""
        backends += f"""
backend deployment{number}
    option abortonclose
    option http-server-close
    server queue {_SECOND_PASS} maxconn {count}

backend running{number}
    {server} maxconn {count}
"""
    return _HAPROXY + routes + backends
