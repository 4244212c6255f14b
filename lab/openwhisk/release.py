"""The state of the other pods of the release, which the lab's kubelet publishes, and its effect on requests."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass, field
from pathlib import Path

from lab.files import write_atomically
from lab.openwhisk.errors import ApiError
from lab.openwhisk.request import Request

ACTION_PODS = "action-pods"
"""In the cluster's directory: one directory for each running action pod, named after its UID."""
_FILE = "openwhisk.json"


@dataclass(frozen=True)
class Invoker:
    """The pod of an invoker that is registered with the controller. With a `pool_mb` of 0, it evicts nothing."""

    name: str
    uid: str
    namespace: str
    release: str
    node: str
    is_healthy: bool
    pool_mb: int = 0


@dataclass(frozen=True)
class ReleaseState:
    """What the controller can rely on.

    Attributes:
        endpoint: URL of the Kubernetes API server.
        has_scheduler: whether the controller finds the scheduler in etcd, or needs none.
        has_route: whether nginx has the current address of the controller's Service.
        admitted: for each action that has a queue, how many of its requests reach the controller at a time.
        passes_key: whether the queue copies the header Authorization to X-Require-Whisk-Auth.
        hides_key: whether it then adds a second such header without the key.
    """

    endpoint: str
    invokers: list[Invoker]
    has_couchdb: bool
    is_initialized: bool
    has_scheduler: bool
    has_route: bool
    admitted: dict[str, int] = field(default_factory=dict)
    passes_key: bool = False
    hides_key: bool = False

    @classmethod
    def load(cls, cluster: Path) -> ReleaseState:
        """Read the state from a cluster's directory."""
        found = json.loads((cluster / _FILE).read_text(encoding="utf-8"))
        return cls(**found | {"invokers": [Invoker(**invoker) for invoker in found["invokers"]]})

    def save(self, cluster: Path) -> None:
        """Write the state to a cluster's directory."""
        write_atomically(cluster / _FILE, json.dumps(asdict(self)))

    @property
    def healthy_invokers(self) -> list[Invoker]:
        return [invoker for invoker in self.invokers if invoker.is_healthy]

    def check(self, request: Request) -> None:
        """Reject a request that needs a broken part of the release.

        Raises:
            ApiError: 502 from nginx, 401 from an empty database, 400 for a web action that cannot run, or 503.
        """
        if not self.has_route:
            raise ApiError(502, "Bad Gateway")
        if request.path[2:3] not in (["namespaces"], ["web"]):
            return
        if not self.has_couchdb:
            raise ApiError(503, "The database is unavailable.")
        if not self.is_initialized:
            raise ApiError(401, "The supplied authentication is invalid")
        is_web = request.path[2] == "web"
        is_invocation = request.method != "OPTIONS" if is_web else request.method == "POST"
        if is_invocation and not (self.has_scheduler and self.healthy_invokers):
            raise ApiError(400 if is_web else 503, "No scheduler or no invoker is available.")
