# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Answers of AWS that seldom change, such as prices, kept in a file for a day."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.files import put

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

KEPT_SECONDS = 24 * 60 * 60


def recall(path: str | None, region: str, now: float, key: str) -> dict[str, Any]:
    """Return what a file keeps: `region`, `since`, and the answers below a key.

    There are no answers where the file is missing, damaged, a day old or of another region.
    """
    with suppress(OSError, ValueError, TypeError, KeyError):
        kept: dict[str, Any] = json.loads(Path(path or "").read_text(encoding="ascii"))
        if kept["region"] == region and 0 <= now - kept["since"] < KEPT_SECONDS and isinstance(kept[key], dict):
            return kept
    return {"region": region, "since": now, key: {}}


def keep(module: AnsibleModule, path: Path, kept: Mapping[str, Any]) -> None:
    """Write what recall() is to return, unless in check mode. A folder that cannot be written costs requests alone."""
    if not module.check_mode:
        with suppress(OSError):
            path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            put(module, path, json.dumps(kept).encode("ascii"))
