# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps this collection's templates compiled. Each task is a new process, which would compile them again."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from pathlib import Path
from pickle import UnpicklingError
from types import CodeType
from typing import Any

from ansible._internal._datatag._tags import Origin
from ansible._internal._templating import _jinja_bits as bits
from jinja2 import FileSystemBytecodeCache
from jinja2.environment import TemplateExpression

from .cache import cache_directory
from .patch import Patch, Replacement, checked
from .scope import is_own_file


def patch() -> Patch:
    """Put a cache between Ansible's template environment and its compiler."""
    compiler = _Compiler(FileSystemBytecodeCache(str(cache_directory()), "template-%s"))

    def compile_template(environment: Any, source: Any, *arguments: Any, **options: Any) -> Any:
        return compiler.template(environment, source, *arguments, **options)

    def compile_expression(environment: Any, source: str, undefined_to_none: bool = True) -> TemplateExpression:
        return compiler.expression(environment, source, undefined_to_none)

    return Patch(
        [
            Replacement(bits.AnsibleEnvironment, "compile", compile_template),
            Replacement(bits.AnsibleEnvironment, "compile_expression", compile_expression),
        ]
    )


class _Compiler:
    """Compiles each template once per process, and those of this collection's files once for all runs."""

    def __init__(self, store: FileSystemBytecodeCache) -> None:
        self._store = store
        self._compile = checked(bits.AnsibleEnvironment.compile, "self", "source")
        self._compile_expression = checked(bits.AnsibleEnvironment.compile_expression, "self", "source")
        self._context = checked(bits._TemplateCompileContext.current, "optional")
        self._fields: tuple[str, ...] = bits._TEMPLATE_OVERRIDE_FIELD_NAMES
        self._config = (bits._TemplateConfig.allow_embedded_templates, bits._TemplateConfig.jinja_extensions)
        self._last: CodeType | None = None
        self._known: dict[str, CodeType] = {}

    def template(self, environment: Any, source: Any, *arguments: Any, **options: Any) -> Any:
        """The code of a template."""
        if arguments or options or not isinstance(source, str):
            self._last = self._compile(environment, source, *arguments, **options)
            return self._last
        return self._code("template", environment, source, lambda: self._compile(environment, source))

    def expression(self, environment: Any, source: str, undefined_to_none: bool) -> TemplateExpression:
        """An expression, such as a condition. Jinja compiles it to a template, which passes through template()."""

        def build() -> Any:
            self._compile_expression(environment, source, undefined_to_none)
            return self._last

        code = self._code("expression", environment, source, build)
        template = environment.template_class.from_code(environment, code, environment.make_globals(None))
        return TemplateExpression(template, undefined_to_none)

    def _code(self, kind: str, environment: Any, source: str, build: Callable[[], Any]) -> CodeType:
        context = self._context(optional=True)
        syntax = [getattr(environment, name) for name in self._fields]
        key = repr((kind, syntax, context and context.escape_backslashes, self._config, source))
        if key not in self._known:
            self._known[key] = self._stored(key, environment, source, build)
        return self._known[key]

    def _stored(self, key: str, environment: Any, source: str, build: Callable[[], Any]) -> Any:
        try:
            bucket = self._store.get_bucket(environment, key, None, source)
        except OSError, EOFError, UnpicklingError:  # unreadable or truncated
            return build()
        if bucket.code is None:
            bucket.code = build()
            if not sys.dont_write_bytecode and _is_own_text(source):
                with suppress(OSError):  # it is compiled again next time
                    self._store.set_bucket(bucket)
        return bucket.code


def _is_own_text(source: str) -> bool:
    """Whether a file of this collection has the template in clear text.

    The origin alone is no proof: Ansible also gives it to decrypted values, and to the results of templates.
    """
    path = getattr(Origin.get_tag(source), "path", None)
    return bool(path and is_own_file(path) and _squeezed(source) in _text_of(path))


@cache
def _text_of(path: str) -> str:
    try:
        return _squeezed(Path(path).read_text(encoding="utf-8"))
    except OSError, UnicodeDecodeError:
        return ""


def _squeezed(text: str) -> str:
    """The text without what YAML changes when it reads a string: white space, quotes and backslashes."""
    return re.sub(r"""[\s"'\\]+""", "", text)
