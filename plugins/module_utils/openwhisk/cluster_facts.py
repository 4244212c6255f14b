# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the facts about the user's own Kubernetes cluster that the release's values depend on."""

from __future__ import annotations

import re

from ..common.kubernetes import Release, name_of
from .components import INVOKER, pool_size

_DNS_PORT = 53


def dns_service(release: Release) -> str:
    """Return the cluster's DNS Service as NAME.NAMESPACE, or an empty string. RKE2 does not name it `kube-dns`."""
    found = [
        (name_of(one) != "kube-dns", one["metadata"].get("labels", {}).get("k8s-app") != "kube-dns", name_of(one))
        for one in release.select("/api/v1/namespaces/kube-system/services", "")
        if any(port["port"] == _DNS_PORT for port in one["spec"].get("ports", []))
    ]
    return f"{min(found)[-1]}.kube-system" if found else ""


def installed_pool_mb(release: Release) -> int:
    """The size of an invoker's pool; 0 if there is no release, or the role did not set the size."""
    found = re.fullmatch(r"(\d+)m", pool_size(release.get(f"statefulsets/{release.name}-{INVOKER}") or {}) or "")
    return int(found[1]) if found else 0
