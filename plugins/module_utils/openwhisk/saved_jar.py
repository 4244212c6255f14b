# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Downloads the jar of a NameNode deployment, so that it can be registered again."""

from __future__ import annotations

import base64
import hashlib
import tempfile

from .client import Client, WhiskError, api_path
from .platform import DEFAULT_NAMESPACE


def save_jar(client: Client, action: str) -> dict[str, str]:
    """Write the action's code to a new temporary file, and return its path `jar`, `checksum`, `main_class` and `kind`.

    Raises:
        WhiskError: the request failed, or the action has no jar.
    """
    executable = client.get(api_path("namespaces", DEFAULT_NAMESPACE, "actions", action), code=True)["exec"]
    if not (executable.get("binary") and isinstance(executable.get("code"), str)):
        raise WhiskError(f"{action} has no jar, expected one to roll back to: run site.yml --tags namenodes")
    content = base64.b64decode(executable["code"])
    with tempfile.NamedTemporaryFile(prefix="lambdafs-namenode-", suffix=".jar", delete=False) as file:
        file.write(content)
    return {
        "jar": file.name,
        "checksum": hashlib.sha256(content).hexdigest(),
        "main_class": executable["main"],
        "kind": executable["kind"],
    }
