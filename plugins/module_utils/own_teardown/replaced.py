# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the paths of a deployment that the user has changed, moved or replaced since. They are now the user's."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from pathlib import Path

from ..file_system.leftovers import checksum_of, target_of
from ..vms.installed import Installed, real_path, stamp_of
from .host import Host, is_there
from .software import MYSQL_MASK

# The links that roles create, each as its name, a space and its target
_LINKS = re.compile(
    r"(\S+) (.*/)?\1-[0-9a-f]{12}|helm .*/helm-lambdafs/helm|mysql\.service /dev/null"
    r"|(\S+\.so[\w.]*|prometheus-node-exporter\.service) .+"
)
# The roles rewrite these files of the benchmark utility's archive
_CONFIGURED = ("config.yaml", "workload.yaml")


def find_replaced(host: Host, paths: Iterable[Path], installed: Installed, checksums: Collection[str]) -> set[Path]:
    """Return the paths that no longer hold what the deployment has put there.

    `checksums` are those of the deployment's software, for the single files that 0.8.0 or older has installed.
    """
    links = {real_path(host.path(name)) for name in ("/usr/local/bin/helm", MYSQL_MASK)}
    kubectl = real_path(host.path("/usr/local/bin/kubectl"))

    def is_ours(path: Path) -> bool:
        if real_path(path) != path:
            return False
        if path in installed.stamps and path.name not in _CONFIGURED:
            return stamp_of(path) == installed.stamps[path]
        if path.is_symlink() or path in links:
            return bool(_LINKS.fullmatch(f"{path.name} {target_of(str(path))}"))
        if path in installed.checksums or path == kubectl or path.suffix == ".jar":
            return path.is_file() and checksum_of(path) in installed.checksums.get(path, checksums)
        return True

    return {path for path in paths if is_there(path) and not is_ours(path)}
