# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A one-day file cache for AWS responses that rarely change, such as prices."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.replacement import replace_file

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

TTL_SECONDS = 24 * 60 * 60


def load(path: str | None, region: str, now: float, key: str) -> dict[str, Any]:
    """Return the content of a cache file: `region`, `since`, and the responses under a key.

    There are no responses if the file is missing, corrupt, a day old or for another region.
    """
    with suppress(OSError, ValueError, TypeError, KeyError):
        kept: dict[str, Any] = json.loads(Path(path or "").read_text(encoding="ascii"))
        if kept["region"] == region and 0 <= now - kept["since"] < TTL_SECONDS and isinstance(kept[key], dict):
            return kept
    return {"region": region, "since": now, key: {}}


def store(module: AnsibleModule, path: Path, kept: Mapping[str, Any]) -> None:
    """Write the cache for load(), except in check mode. An unwritable directory only causes extra requests."""
    if not module.check_mode:
        with suppress(OSError):
            path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            replace_file(path, json.dumps(kept).encode("ascii"))
