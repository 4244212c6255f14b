# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which of λFS's deployments a run loaded, and how many of them had all the NameNodes that their limit allows.

The hash of a path's parent selects its deployment: among the write-only ones for a create, among the others for
reads and mkdir.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .axis import SCHEDULER
from .file import CREATING_FILES
from .results import Result


def loaded_columns(result: Result) -> dict[str, Any]:
    """The columns `loaded_deployments`, `loaded_namenodes` and `deployments_at_limit`, as far as a run has them."""
    labels = result.manifest["labels"]
    candidates = _candidates(labels["benchmark"], result.outcome.get("properties", {}))
    if not candidates:
        return {}
    settings = labels["settings"]
    parents = {"same": 1, "different": settings.get("threads")}.get(settings.get("spread"))
    count = min(len(candidates), int(parents or len(candidates)))
    peaks = result.outcome.get("deployment_peaks") or []
    if len(peaks) < candidates.stop:
        return {"loaded_deployments": count}
    # The utility chooses its few parents at random, so the largest deployments stand for theirs
    loaded = sorted(candidates, key=peaks.__getitem__)[-count:]
    limits = result.manifest.get("experiment", {}).get("namenode_limits") or []
    # OpenWhisk's scheduler ignores the limits
    has_limits = len(limits) >= candidates.stop and not labels.get(SCHEDULER, True)
    return {
        "loaded_deployments": count,
        "loaded_namenodes": sum(peaks[number] for number in loaded),
        "deployments_at_limit": sum(peaks[number] >= limits[number] for number in loaded) if has_limits else None,
    }


def _candidates(operation: str, properties: Mapping[str, str]) -> range:
    """The numbers of the deployments that serve an operation; empty if the run has not recorded them."""
    texts = [properties.get(name, "") for name in ("serverless.deployments.max", "num.write-only.deployments")]
    if not all(text.isdecimal() for text in texts):
        return range(0)
    total, write_only = map(int, texts)
    if operation == "random_workload" or not write_only:
        return range(total)
    return range(total - write_only, total) if operation in CREATING_FILES else range(total - write_only)
