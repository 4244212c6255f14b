# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps templates compiled, as Python keeps modules: each of Ansible's tasks is a process that compiles them anew."""

from __future__ import annotations

import sys
from collections.abc import Callable
from contextlib import suppress
from functools import cache, wraps
from importlib import import_module
from types import CodeType
from typing import Any

from jinja2 import FileSystemBytecodeCache, nodes
from jinja2.environment import TemplateExpression


@cache  # once a process, however many inventories it reads
def keep_compiled_templates() -> None:
    """Have this process and its forks take compiled templates from Jinja's own cache, where there can be one."""
    if sys.dont_write_bytecode:
        return
    # Jinja finds a directory that is this user's alone, or refuses
    with suppress(ImportError, AttributeError, RuntimeError, OSError):
        bits = import_module("._internal._templating._jinja_bits", "ansible")
        _Cache(bits, FileSystemBytecodeCache(pattern="ansible_%s.cache")).take_over()


class _Cache:
    """Stands between Ansible's environment of templates and its compiler."""

    def __init__(self, bits: Any, store: FileSystemBytecodeCache) -> None:
        environment = bits.AnsibleEnvironment
        self._environment = environment
        self._store = store
        self._compile: Callable[..., Any] = environment.compile
        self._compile_expression: Callable[..., TemplateExpression] = environment.compile_expression
        self._context = bits._TemplateCompileContext
        self._fields: tuple[str, ...] = bits._TEMPLATE_OVERRIDE_FIELD_NAMES
        self._settings = bits._TemplateConfig
        self._last: CodeType | None = None
        self._read: dict[str, CodeType] = {}  # a task fills in most of its templates several times

    def take_over(self) -> None:
        """Put the cache in place."""

        @wraps(self._compile)
        def compile_template(environment: Any, source: Any, *arguments: Any, **options: Any) -> Any:
            return self.template(environment, source, *arguments, **options)

        @wraps(self._compile_expression)
        def compile_expression(environment: Any, source: str, undefined_to_none: bool = True) -> TemplateExpression:
            return self.expression(environment, source, undefined_to_none)

        self._environment.compile = compile_template
        self._environment.compile_expression = compile_expression

    def template(self, environment: Any, source: str | nodes.Template, *arguments: Any, **options: Any) -> Any:
        """The code of a template."""
        if arguments or options or not isinstance(source, str):
            self._last = self._compile(environment, source, *arguments, **options)
            return self._last
        return self._kept("template", environment, source, lambda: self._compile(environment, source))

    def expression(self, environment: Any, source: str, undefined_to_none: bool) -> TemplateExpression:
        """An expression, such as a condition: the code of a template that keeps its result."""

        def made() -> Any:
            self._compile_expression(environment, source, undefined_to_none)
            return self._last

        code = self._kept("expression", environment, source, made)
        template = environment.template_class.from_code(environment, code, environment.make_globals(None))
        return TemplateExpression(template, undefined_to_none)

    def _kept(self, kind: str, environment: Any, source: str, make: Callable[[], Any]) -> Any:
        """What is kept of a source, as these settings compile it; made and kept where there is nothing."""
        context = self._context.current(optional=True)
        settings = [getattr(environment, name) for name in self._fields]
        settings += [context and context.escape_backslashes, self._settings.allow_embedded_templates]
        name = repr((kind, settings, source))
        if name not in self._read:
            self._read[name] = self._stored(name, environment, source, make)
        return self._read[name]

    def _stored(self, name: str, environment: Any, source: str, make: Callable[[], Any]) -> Any:
        bucket = self._store.get_bucket(environment, name, None, source)
        if bucket.code is None:
            bucket.code = make()
            with suppress(OSError):  # no room: it will be compiled again
                self._store.set_bucket(bucket)
        return bucket.code
