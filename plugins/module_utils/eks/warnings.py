# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warnings about an EKS cluster that preflight, the status page and the list of costs share."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

_NOTICE = timedelta(days=90)


def endpoint_warning(cluster: str, public_cidrs: Iterable[str]) -> str | None:
    """The warning for a Kubernetes API that is open to all addresses, or None."""
    everyone = [cidr for cidr in public_cidrs if cidr.strip().endswith("/0")]
    if not everyone:
        return None
    return (
        f"the Kubernetes API of EKS cluster {cluster} is open to the internet ({', '.join(everyone)}) and protected "
        "only by authentication; to restrict it, set lambdafs_eks_endpoint_cidrs to your control nodes' address ranges"
    )


def _support_state(version: str, end: datetime | None, now: datetime) -> str | None:
    if end is None or end - now > _NOTICE:
        return None
    state = "enters extended support on" if now < end else "has been in extended support since"
    return f"Kubernetes {version} {state} {end.astimezone(UTC).date()}"


def support_warning(version: str, end: datetime | None, now: datetime) -> str | None:
    """The warning for a Kubernetes version whose standard support has ended or ends within 90 days, or None."""
    state = _support_state(version, end, now)
    return state and (
        f"{state}, for which AWS charges a higher hourly price; set lambdafs_eks_version to a newer version, and for "
        "an existing cluster run site.yml with confirm_eks_upgrade, one minor version at a time"
    )


def surcharge_note(version: str, end: datetime, now: datetime, per_month: float) -> str | None:
    """Return the cost report's note about extended support, or None. `per_month` is in US dollars, or 0 if unknown."""
    state, amount = _support_state(version, end, now), f"${per_month:.2f} per month" if per_month else "a surcharge"
    return state and f"{state}: that adds {amount}, also when stopped, until you upgrade it with lambdafs_eks_version"
