# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Analyzes the imports of Ansible's module_utils once. Ansible does so again for every module that it packs."""

from __future__ import annotations

import io
from datetime import UTC, datetime
from functools import cache
from typing import Any
from zipfile import ZipFile

from ansible.executor import module_common

from .patch import Patch, Replacement, checked


def patch() -> Patch:
    """Remember the analysis of each file, and pack an empty module before the first fork. Payloads stay the same."""
    finder = module_common.ModuleDepFinder
    analyze = finder.__init__  # its arguments differ between versions, and are passed on as they come
    parse = checked(module_common._compile_module_ast, "module_name", "source_code")
    pack = checked(
        module_common.recursive_finder, "name", "module_fqn", "module_data", "zf", "date_time", "extension_manager"
    )
    extensions = module_common._builder.ExtensionManager

    @cache
    def analysis(*arguments: Any, **options: Any) -> dict[str, Any]:
        result = finder.__new__(finder)
        analyze(result, *arguments, **options)
        return dict(vars(result))

    def initialize(self: Any, *arguments: Any, **options: Any) -> None:
        vars(self).update(analysis(*arguments, **options))

    @cache
    def pack_empty_module() -> None:
        with ZipFile(io.BytesIO(), "w") as archive:
            pack("empty", "empty", b"", archive, datetime.now(UTC), extensions())

    return Patch(
        [Replacement(finder, "__init__", initialize), Replacement(module_common, "_compile_module_ast", cache(parse))],
        lambda _action: pack_empty_module(),
    )
