# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds haproxy.cfg of the queue in front of OpenWhisk's controller.

A request to a NameNode passes four proxies of one process, because no two of these jobs fit into one:

1. `deploymentN` lists the request in a table for as long as its client waits. It must not retry: HAProxy's
   `do_l7_retry` clears the flags that record a client's close.
2. `slotsN` is the queue. It works on TCP, where a close drops a waiting request but lets a running one keep its slot.
3. `repeat` sends a request again after the status 425.
4. `admitted` passes it to OpenWhisk only if the table still lists it, and answers 425 if OpenWhisk has refused it.

No request waits between that last check and OpenWhisk.

λFS takes an error status for an empty result. If a request has failed and may have run, its connection is closed.
"""

from __future__ import annotations

from collections.abc import Mapping
from urllib.parse import quote

from .client import WANTS_STATUS

PATIENCE_SECONDS = 760
"""How long a proxy holds a request. A client waits 720 s for a create, rename or delete, and 20 s for the others."""
PORT = 8090
WEB_ACTIONS = "/api/v1/web/whisk.system/default/"
COUNTERS_PATH = "counters"
COUNTERS = ("arrived", "entered", "returned", "refused", "failed", "answered", "waited_ms", "waited")
"""The requests to NameNodes that `arrived`, and how often one `entered` the last proxy and was `returned` from there.

OpenWhisk has `refused` some of the latter. Those that it has `answered` may have `failed`. They have `waited_ms` in
total, and `waited` is the number that did so for WAIT_MS or more. The response also has the time at which HAProxy
`started`, and the requests that are `open` in the last proxy.
"""
WAIT_MS = 10
# The pause after a refusal, because HAProxy retries at once
_PAUSE_MS = 100
# A waiting request takes two connections. The rest of HAProxy's 32,000 must remain for those that run
_MAX_CLIENTS = 12000
_ARRIVAL = "X-Queue-Arrival"
_NUMBER = "X-Queue-Number"
# OpenWhisk compares this header with an annotation of the action. λFS can send the key only in Authorization
_KEY = "X-Require-Whisk-Auth"
# HAProxy conditions. 202 is a failure, because the controller has stopped waiting for the result
_FAILED = "{ status 202 400:599 }"
_REFUSED = "{ var(txn.outcome) -m str refused }"
_WANTED = "{ var(txn.wants_status) -m found }"

_GLOBAL = """\
global
    log stdout format raw daemon
    # With more threads, a server can exceed its maxconn
    nbthread 1
    fd-hard-limit 65536
    # A request must fit, or it is not repeated, and HAProxy does not notice that its client has left
    tune.bufsize 65536
    set-var proc.started date(0,ms)
    set-var proc.logged int(0)
""" + "".join(f"    set-var proc.{name} int(0)\n" for name in COUNTERS)
_COUNTERS_JSON = ", ".join(f'"{name}": %[var(proc.{name})]' for name in ("started", *COUNTERS))
_COUNTERS_JSON += ', "open": %[fe_conn(admitted)]'


def _count(name: str, amount: str = "1") -> str:
    return f"set-var(proc.{name}) var(proc.{name}),add({amount})"


def _socket(name: str) -> str:
    """An abstract socket. Over TCP, the first proxy would reset its connection and so free a running request's slot."""
    return f"abns@{name}:{PORT}"


_DEFAULTS = f"""
defaults patient
    retries 0
    timeout connect 5s
    timeout client {PATIENCE_SECONDS}s
    timeout queue {PATIENCE_SECONDS}s
    timeout server {PATIENCE_SECONDS}s

defaults common from patient
    mode http
    log global
    no option abortonclose
    http-reuse always

defaults forwarding from common
    option http-server-close
    option http-buffer-request
    # An empty error file closes the connection
    errorfile 500 /dev/null
    errorfile 502 /dev/null
    errorfile 503 /dev/null
    errorfile 504 /dev/null
"""
_DEPLOYMENT_DEFAULTS = f"""
defaults deployment from forwarding
    option abortonclose
    http-request {_count("arrived")}
    http-request set-header {_NUMBER} %[var(proc.arrived)]
    http-request track-sc0 req.hdr({_NUMBER}) table namenodes
    http-request set-header {_ARRIVAL} %[date(0,ms)]
    http-request del-header Authorization
    # OpenWhisk checks the first header of a name, but gives an action the last. λFS logs its arguments
    http-request add-header {_KEY} hidden
"""
_RUNNING_DEFAULTS = f"""
defaults running from common
    timeout connect 1s
    timeout tarpit {_PAUSE_MS}ms
    # The controller has no database, throttles, or has no invoker. Akka's own 503 is no JSON, and follows a timeout
    acl refusal status 404 429 503
    acl json res.hdr(content-type) -m beg application/json
    acl activated res.hdr(x-openwhisk-activation-id) -m found
    http-response set-var(txn.outcome) str(refused) if refusal json !activated !{_WANTED}
    http-response set-var(txn.outcome,ifnotset) str(answered)
    # HAProxy's own responses: after a pause, or without a connection to the controller
    http-after-response set-var(txn.outcome,ifnotset) str(delayed) if {{ status 425 }}
    http-after-response set-var(txn.outcome,ifnotset) str(refused) if {{ status 503 }}
"""
_FIRST_FRONTEND = f"""
frontend namenodes from common
    bind :{PORT}
    maxconn {_MAX_CLIENTS}
    # An entry expires only after its request has ended
    stick-table type string len 20 size 1m expire 1s store conn_cur
    # nginx would wait 40 ms for the acknowledgement of a large body
    no option tcp-smart-accept
    monitor-uri /ready
    http-request return content-type application/json lf-string '{{{_COUNTERS_JSON}}}' if {{ path /{COUNTERS_PATH} }}
    http-request set-var(txn.arrival) date
    http-request set-header {_KEY} %[req.fhdr(authorization)] unless {{ req.fhdr({_KEY}) -m found }}
    http-request set-var(txn.wants_status) req.hdr({WANTS_STATUS})
    # Log only the requests that failed or took seconds. OpenWhisk's status is in braces
    option httplog
    declare capture response len 3
    http-response capture status id 0
    http-response set-log-level silent if !{_FAILED} {{ date,sub(txn.arrival) lt 2 }}
    http-response deny if {_FAILED} !{_WANTED} !{{ be_name unlimited }}
    default_backend unlimited
    use_backend unlimited if METH_OPTIONS
"""
# `retries` is doubled, because a refusal and the pause after it take two attempts
_REPEAT = f"""
listen repeat from forwarding
    bind {_socket("repeat")}
    no log
    retry-on 425
    retries {2 * PATIENCE_SECONDS * 1000 // _PAUSE_MS}
    server admitted {_socket("admitted")}
"""
_LAST_FRONTEND = f"""
frontend admitted from common
    bind {_socket("admitted")}
    acl client_waits req.hdr({_NUMBER}),table_conn_cur(namenodes) -m int gt 0
    http-request set-log-level silent unless client_waits
    http-request reject unless client_waits
    http-request del-header {_NUMBER}
    http-request {_count("entered")}
    http-request set-var(txn.arrival) req.hdr({_ARRIVAL})
    http-request del-header {_ARRIVAL}
    http-request set-var(txn.wants_status) req.hdr({WANTS_STATUS})
    acl answered var(txn.outcome) -m str answered
    acl returned var(txn.outcome) -m str refused delayed
    http-after-response set-status 502 if {{ status 425 }}
    http-after-response set-status 425 if returned
    http-after-response {_count("returned")} if returned
    http-after-response {_count("refused")} if {_REFUSED}
    http-after-response {_count("failed")} if answered {_FAILED} !{_WANTED}
    http-after-response {_count("answered")} if answered
    http-response set-var(txn.served) res.timer.hdr
    http-response set-var(txn.waited) date(0,ms),sub(txn.arrival),sub(txn.served)
    http-after-response {_count("waited_ms", "txn.waited")} if answered
    http-after-response {_count("waited")} if answered {{ var(txn.waited) -m int ge {WAIT_MS} }}
    # Log one refusal a second
    option httplog
    declare capture response len 3
    http-response capture status id 0
    http-after-response set-log-level silent unless {_REFUSED} {{ date,sub(proc.logged) gt 0 }}
    http-after-response set-var(proc.logged) date if {_REFUSED}
"""
_SERVER = 'server controller "${CONTROLLER}"'
_UNLIMITED = f"""
backend unlimited from common
    # Wait for a controller that restarts. A request that was sent is never repeated
    retry-on conn-failure
    retries {PATIENCE_SECONDS}
    {_SERVER}
"""


def haproxy_config(slots: Mapping[str, int]) -> str:
    """The configuration for the slots of each action. The environment variable CONTROLLER has a host and port."""
    sections = [_GLOBAL, _DEFAULTS, _DEPLOYMENT_DEFAULTS, _RUNNING_DEFAULTS]
    sections += [_FIRST_FRONTEND, _routes(slots, "deployment"), _REPEAT, _LAST_FRONTEND, _routes(slots, "running")]
    return "".join([*sections, _UNLIMITED, *(_proxies(number, count) for number, count in enumerate(slots.values()))])


def _proxies(number: int, slots: int) -> str:
    """Return the proxies of one deployment."""
    return f"""
backend deployment{number} from deployment
    server slots {_socket(f"slots{number}")}

listen slots{number} from patient
    bind {_socket(f"slots{number}")}
    mode tcp
    option abortonclose
    server repeat {_socket("repeat")} maxconn {slots}

backend running{number} from running
    http-after-response set-var(proc.refused_at{number}) date(0,ms) if {_REFUSED}
    http-request tarpit deny_status 425 if {{ date(0,ms),sub(proc.refused_at{number}) lt {_PAUSE_MS} }}
    {_SERVER}
"""


def _routes(slots: Mapping[str, int], backend: str) -> str:
    paths = (WEB_ACTIONS + quote(action, safe="@") for action in slots)
    return "".join(
        f"    use_backend {backend}{number} if {{ path {path} }} || {{ path_beg {path}. {path}/ }}\n"
        for number, path in enumerate(paths)
    )
