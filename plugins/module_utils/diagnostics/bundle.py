# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the support bundle in memory, so that no secret reaches the disk."""

from __future__ import annotations

import io
import json
import re
import tarfile
import time
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ..common.redaction import Redactor
from .evidence import TRUNCATED, Evidence, fit

_SECRET_FILES = ("ndb_password*", "backup_passphrase*", "vm_ssh_key*", "openwhisk/tls.key*")


def state_secrets(directory: Path) -> Iterator[str]:
    """The secrets in a state directory, also those that are being rotated."""
    for path in (path for pattern in _SECRET_FILES for path in directory.glob(pattern) if path.suffix != ".pub"):
        yield path.read_text(encoding="utf-8", errors="replace")
    for path in directory.glob("openwhisk/keys.json"):  # not parsed, because it may be damaged
        yield from re.findall(r'":\s*"([^"]+)', path.read_text(encoding="utf-8", errors="replace"))


def evidence_of(result: Mapping[str, Any] | None) -> Evidence:
    """The evidence in a task's registered result, or why there is none."""
    if result is None:
        return Evidence(problems=["not queried, because --limit excludes it"])
    if "evidence" in result:
        return Evidence.unpack(result["evidence"])
    return Evidence(problems=[" ".join(str(result.get("problem") or result.get("msg")).split())])


def bundle_files(
    sources: Mapping[str, Evidence], documents: Mapping[str, Any], secrets: Iterable[str], max_bytes: int
) -> tuple[dict[str, str], list[str]]:
    """The redacted files of the bundle, and what is missing from it.

    Args:
        sources: by the name of their directory.
        documents: JSON data by file name.
        secrets: those of the control node. Every source's secrets are removed from all files too.
    """
    redactor = Redactor([*secrets, *(secret for source in sources.values() for secret in source.secrets)])
    missing = [redactor.text(f"{name}: {problem}") for name, source in sources.items() for problem in source.problems]
    own = {name: _as_json(redactor.data(data)) for name, data in documents.items()}
    collected = {
        f"{directory}/{name}": redactor.text(text)
        for directory, source in sources.items()
        for name, text in source.files.items()
    }
    longest_summary = _as_json({"missing": missing, "truncated": list(collected)})
    files = fit(collected, max(max_bytes - len("".join([longest_summary, *own.values()]).encode()), 0))
    truncated = [name for name, text in files.items() if text.startswith(TRUNCATED) or text != collected[name]]
    return {"summary.json": _as_json({"missing": missing, "truncated": truncated})} | own | files, missing


def archive(directory: str, files: Mapping[str, str]) -> bytes:
    """A tar.gz with the files in one directory."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:gz", compresslevel=6) as tar:
        for name, text in files.items():
            content, entry = text.encode(), tarfile.TarInfo(f"{directory}/{name}")
            entry.size, entry.mtime, entry.mode = len(content), int(time.time()), 0o600
            tar.addfile(entry, io.BytesIO(content))
    return buffer.getvalue()


def _as_json(data: Any) -> str:
    return json.dumps(data, indent=2, ensure_ascii=False, sort_keys=True, default=str) + "\n"
