# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Transfers files of a backup between a data node and S3 by presigned URLs, which are secrets."""

from __future__ import annotations

import http.client
import re
import shutil
from collections.abc import Callable, Mapping
from pathlib import Path
from time import sleep
from urllib.error import HTTPError

from ansible.module_utils.urls import open_url

from ..common.checksums import BLOCK_BYTES
from .part_files import PartError

_PAUSES = (1.0, 2.0, 4.0, 8.0, 16.0, 32.0)
_SILENT_SECONDS = 60
_ADVICE = {
    # S3 also returns AccessDenied for a presigned URL that has expired
    "AccessDenied": "check the permissions in docs/backup.md, and run again",
    "ExpiredToken": "renew the credentials of the control node, and run again",
}
_TRANSIENT_CODES = ("RequestTimeout", "BadDigest", "IncompleteBody")


def upload(path: Path, url: str, headers: Mapping[str, str]) -> None:
    """Store the file as one object.

    Raises:
        PartError: S3 refused, or could not be reached.
    """
    sent = {**headers, "Content-Length": str(path.stat().st_size), "Content-Type": "application/octet-stream"}

    def put() -> None:
        with path.open("rb") as stream:
            open_url(url, stream, sent, "PUT", timeout=_SILENT_SECONDS, use_netrc=False).close()

    _retry(put, f"upload {path.name}")


def download(url: str, path: Path, size: int) -> None:
    """Download the missing bytes of the object; an interrupted download resumes where it stopped.

    Raises:
        PartError: S3 refused, or could not be reached.
    """

    def get() -> None:
        path.touch()
        done = path.stat().st_size
        if done < size:
            answer = open_url(url, headers={"Range": f"bytes={done}-"}, timeout=_SILENT_SECONDS, use_netrc=False)
            with answer, path.open("ab" if answer.status == http.client.PARTIAL_CONTENT else "wb") as stream:
                shutil.copyfileobj(answer, stream, BLOCK_BYTES)
        if path.stat().st_size < size:
            raise ConnectionError("the connection was closed early")

    _retry(get, f"download {path.name}")


def _retry(transfer: Callable[[], None], action: str) -> None:
    for pause in (*_PAUSES, 0.0):
        try:
            transfer()
        except HTTPError as error:
            # The rest of the response can contain the signature
            code = "".join(re.findall(r"<Code>(\w+)</Code>", error.read().decode("ascii", "replace"))[:1])
            found = f"S3 returned {error.code} {code}".strip()
            if error.code < http.client.INTERNAL_SERVER_ERROR and code not in _TRANSIENT_CODES:
                advice = _ADVICE.get(code, "check the bucket of backup_location, and run again")
                raise PartError(f"could not {action}: {found}, expected success: {advice}") from None
        except (OSError, http.client.HTTPException) as error:
            found = str(error)
        else:
            return
        sleep(pause)
    raise PartError(
        f"could not {action} in {len(_PAUSES) + 1} attempts: {found}; expected the data node to reach S3: check its"
        " route and disk, then run again"
    )
