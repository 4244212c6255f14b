# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the events and conditions of Kubernetes objects."""

from __future__ import annotations

from collections.abc import Sequence

from ..common.kubernetes import Object, name_of

MESSAGE_LENGTH = 240


def last_warning(item: Object, events: Sequence[Object]) -> Object:
    """Return an object's newest warning event, or an empty one. Events of a predecessor with its name are ignored."""
    own = [
        event
        for event in events
        if event.get("type") == "Warning"
        and (subject := event.get("involvedObject", {})).get("name") == name_of(item)
        and subject.get("uid") in (None, item["metadata"].get("uid"))
    ]
    own.sort(key=lambda event: str(event.get("lastTimestamp") or event.get("eventTime") or ""))
    return own[-1] if own else {}


def one_line(report: Object) -> str:
    """Join a report's reason and message. A long text is cut in the middle, because its end names the root cause."""
    words = " ".join(f"{report.get('reason', '')} {report.get('message') or ''}".split())
    half = MESSAGE_LENGTH // 2
    return words if len(words) <= MESSAGE_LENGTH else f"{words[: half - 1]}…{words[-half:]}"
