# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks what OpenWhisk's CouchDB holds, because the chart's Job wipes it, and so does the addition of a volume."""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any, TypeVar

from ..common.kubernetes import KubernetesError, Object, Release, is_ready

INITIALIZED, EMPTY, UNKNOWN = "initialized", "empty", "unknown"
_MARKER = "ow_kube_couchdb_initialized_marker"
_ACTIONS = "whisks"
# Documents that OpenWhisk writes by itself
_GENERATED = ("_design/", "whisk.system/invokerHealthTestAction")
_SUBJECTS, _ACTIVATIONS = "subjects", "activations"
_REPLICATIONS = "_replicator"
_CHART_SUBJECTS = ("guest", "whisk.system")
# An interrupted run of whisk_probe leaves it
_TEST_ACTION = "whisk.system/lambdafs-probe"

Get = Callable[[str], Any]
"""Returns CouchDB's response to a GET of a path."""
_Result = TypeVar("_Result")


def state_of(databases: Sequence[str], documents: Callable[[str], Iterable[str]]) -> str:
    """Return EMPTY if the chart's Job has not finished and no user has stored an entity, otherwise INITIALIZED.

    Args:
        databases: the names of all databases. The Job creates its marker last.
        documents: returns the IDs of a database's documents.
    """
    stored = (name for database in databases if database.endswith(_ACTIONS) for name in documents(database))
    return INITIALIZED if _MARKER in databases or any(not name.startswith(_GENERATED) for name in stored) else EMPTY


def contents_of(get: Get) -> Iterator[str]:
    """Yield the entities, subjects, keys, replications and databases that neither the chart nor OpenWhisk created."""
    databases = get("_all_dbs")
    # OpenWhisk's databases share a prefix
    activations = [name.removesuffix(_ACTIONS) + _ACTIVATIONS for name in databases if name.endswith(_ACTIONS)]
    for database in databases:
        if database.endswith((_ACTIONS, _SUBJECTS)):
            for name in _documents(get, database):
                if database.endswith(_SUBJECTS) and name in _CHART_SUBJECTS:
                    namespaces = (one["name"] for one in get(f"{database}/{name}")["namespaces"])
                    yield from (f"the key of {namespace}" for namespace in namespaces if namespace != name)
                elif not name.startswith(_GENERATED) and name != _TEST_ACTION:
                    yield name if database.endswith(_ACTIONS) else f"the subject {name}"
        elif database == _REPLICATIONS:
            names = _documents(get, database)
            yield from (f"the replication {name}" for name in names if not name.startswith(_GENERATED))
        elif not (database.startswith("_") or database in (*activations, _MARKER)):
            yield f"the database {database}"


def read_state(release: Release, pods: Sequence[Object]) -> tuple[str, str]:
    """The state of the database in CouchDB's pods, and the reason if it is UNKNOWN."""
    state, reason = _read(release, pods, lambda get: state_of(get("_all_dbs"), partial(_documents, get)))
    return state or UNKNOWN, reason


def read_contents(release: Release, pods: Sequence[Object]) -> dict[str, Any]:
    """The `names` that `contents_of` finds in CouchDB's pods, and the `error` if they are unknown."""
    names, reason = _read(release, pods, lambda get: list(contents_of(get)))
    return {"names": names or [], "error": reason}


def _read(release: Release, pods: Sequence[Object], query: Callable[[Get], _Result]) -> tuple[_Result | None, str]:
    """The result of a query, or None and the reason."""
    secret = release.get(f"secrets/{release.name}-db.auth")
    if secret is None or len(pods) != 1 or not is_ready(pods[0]):
        return None, "it has no ready pod or no credentials"
    name, password = (base64.b64decode(secret["data"][key]).decode() for key in ("db_username", "db_password"))
    reasons = []
    # Port forwarding is the fallback, because the chart's NetworkPolicies, where enforced, block the API server's proxy
    for send in (release.proxy, release.forward):
        try:
            return query(_log_in(partial(send, pods[0]), {"name": name, "password": password})), ""
        except KubernetesError as error:
            reasons.append(str(error))
    return None, "; ".join(reasons)


def _log_in(send: Callable[..., tuple[Any, str]], login: Object) -> Get:
    # The login uses a session cookie, because the API server's proxy removes the Authorization header
    _session, cookie = send("_session", login)
    return lambda path: send(path, cookie=cookie)[0]


def _documents(get: Get, database: str) -> list[str]:
    return [row["id"] for row in get(f"{database}/_all_docs")["rows"]]
