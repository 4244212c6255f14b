"""Volume modifications take time, and a volume accepts one at a time and four in 24 hours."""

from __future__ import annotations

import os
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from moto.core.utils import utcnow
from moto.ec2.models.elastic_block_store import Volume, VolumeModification

from lab.aws.moto_fixes.patching import ec2_error, replace

DURATION = timedelta(seconds=float(os.environ.get("LAMBDAFS_LAB_VOLUME_SECONDS", "2")))
_LIMIT, _PERIOD = 4, timedelta(hours=24)


def refusal(volume_id: str, started: Sequence[datetime], now: datetime) -> tuple[str, str] | None:
    """The error code and message for a volume whose earlier modifications started at these times, or None."""
    if started and now < started[-1] + DURATION:
        return "IncorrectModificationState", f"Volume {volume_id} cannot be modified in modification state OPTIMIZING"
    if len(started) >= _LIMIT and now < (allowed := started[-_LIMIT] + _PERIOD):
        return (
            "VolumeModificationRateExceeded",
            "You've reached the maximum modification rate per volume limit. "
            f"Wait until {allowed:%Y-%m-%dT%H:%M:%SZ} before you modify this volume again.",
        )
    return None


def apply() -> None:
    """Limit ModifyVolume, and report the progress of a modification."""

    def modify(self: Any, **targets: Any) -> None:
        if error := refusal(self.id, [one.start_time for one in self.modifications], utcnow()):
            raise ec2_error(*error)
        original_modify(self, **targets)

    def progress(self: Any) -> int:
        elapsed = utcnow() - self.start_time
        return 100 if elapsed >= DURATION else int(100 * elapsed / DURATION)

    def state(self: Any) -> str:
        return "completed" if self.progress == 100 else "optimizing"

    original_modify = replace(Volume, "modify", modify)
    replace(VolumeModification, "progress", property(progress))
    replace(VolumeModification, "modification_state", property(state))
