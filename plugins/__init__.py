# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lets Python without Ansible's loader find the former names of module_utils, which that loader redirects itself."""

from __future__ import annotations

import importlib
import sys
from collections.abc import Sequence
from functools import cache
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from pathlib import Path
from types import ModuleType

RUNTIME = Path(__file__).parent.parent / "meta" / "runtime.yml"


@cache
def redirects() -> dict[str, str]:
    """Where each former name leads."""
    import yaml

    content = yaml.safe_load(RUNTIME.read_text(encoding="utf-8"))
    return {former: route["redirect"] for former, route in content["import_redirection"].items()}


class FormerNames(MetaPathFinder, Loader):
    """The last finder on sys.meta_path; it resolves only redirected names."""

    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        is_ours = fullname.startswith(f"{__name__}.module_utils.")
        return ModuleSpec(fullname, self) if is_ours and fullname in redirects() else None

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = importlib.import_module(redirects()[module.__name__])


sys.meta_path.append(FormerNames())
