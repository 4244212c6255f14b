"""Queries a lab's server for the state of the lab."""

from __future__ import annotations

import http.client
import json
from typing import Any

from lab.aws.gateway import STATE_PATH
from lab.settings import LabSettings

TIMEOUT_SECONDS = 5.0


def server_state(lab: LabSettings) -> dict[str, Any] | None:
    """The lab's state as its server reports it, or None if the server does not respond."""
    connection = http.client.HTTPConnection("127.0.0.1", lab.port, timeout=TIMEOUT_SECONDS)
    try:
        connection.request("GET", STATE_PATH)
        state = json.loads(connection.getresponse().read())
    except (OSError, http.client.HTTPException, ValueError):
        return None
    finally:
        connection.close()
    return state if isinstance(state, dict) and state.get("name") == lab.name else None
