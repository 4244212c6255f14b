# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks whether OpenWhisk's CouchDB has data, because the chart's Job that initializes it also wipes it."""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any

from ..common.kubernetes import KubernetesError, Object, Release, is_ready

INITIALIZED, EMPTY, UNKNOWN = "initialized", "empty", "unknown"
_MARKER = "ow_kube_couchdb_initialized_marker"
_ACTIONS = "whisks"
# Documents that OpenWhisk writes by itself
_GENERATED = ("_design/", "whisk.system/invokerHealthTestAction")


def state_of(databases: Sequence[str], documents: Callable[[str], Iterable[str]]) -> str:
    """Return EMPTY if the chart's Job has not finished and no user has stored an entity, otherwise INITIALIZED.

    Args:
        databases: the names of all databases. The Job creates its marker last.
        documents: returns the IDs of a database's documents.
    """
    stored = (name for database in databases if database.endswith(_ACTIONS) for name in documents(database))
    return INITIALIZED if _MARKER in databases or any(not name.startswith(_GENERATED) for name in stored) else EMPTY


def read_state(release: Release, pods: Sequence[Object]) -> tuple[str, str]:
    """The state of the database in CouchDB's pods, and the reason if it is UNKNOWN."""
    secret = release.get(f"secrets/{release.name}-db.auth")
    if secret is None or len(pods) != 1 or not is_ready(pods[0]):
        return UNKNOWN, "it has no ready pod or no credentials"
    name, password = (base64.b64decode(secret["data"][key]).decode() for key in ("db_username", "db_password"))
    reasons = []
    # Port forwarding is the fallback, because the chart's NetworkPolicies, where enforced, block the API server's proxy
    for send in (release.proxy, release.forward):
        try:
            return _query(partial(send, pods[0]), {"name": name, "password": password}), ""
        except KubernetesError as error:
            reasons.append(str(error))
    return UNKNOWN, "; ".join(reasons)


def _query(send: Callable[..., tuple[Any, str]], login: Object) -> str:
    # The login uses a session cookie, because the API server's proxy removes the Authorization header
    _session, cookie = send("_session", login)

    def documents(database: str) -> list[str]:
        return [row["id"] for row in send(f"{database}/_all_docs", cookie=cookie)[0]["rows"]]

    return state_of(send("_all_dbs", cookie=cookie)[0], documents)
