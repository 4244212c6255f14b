"""Log lines in Hadoop's form."""

from __future__ import annotations

import json
import logging
import sys
import traceback
from collections.abc import Mapping
from typing import Any

from lab.hadoop.errors import HadoopError

# λFS's numbers for INFO, WARN, ERROR and FATAL. It takes any other for DEBUG or a finer level
_ABOVE_DEBUG = (0, 2, 3, 5)


class RootLogger:
    """The log level of a λFS NameNode. As in the image, it is DEBUG until a request sets another."""

    def __init__(self) -> None:
        self._is_debug = True

    def log_invocation(self, arguments: Mapping[str, Any]) -> list[str]:
        """The lines that an invocation logs before it runs. At DEBUG, they have all arguments, and so the headers."""
        value = arguments.get("value")
        if isinstance(value, Mapping) and "LOG_LEVEL" in value:
            self._is_debug = value["LOG_LEVEL"] not in _ABOVE_DEBUG
        return [f"DEBUG arguments: {json.dumps(arguments)}"] if self._is_debug else []


def set_up() -> None:
    """Write log lines to standard error from now on."""
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(name)s: %(message)s"))
    logging.basicConfig(level=logging.INFO, handlers=[handler])
    logging.getLogger("kazoo").setLevel(logging.ERROR)


def java_trace(error: BaseException) -> str:
    """An exception in the form of a Java stack trace."""
    head = str(error) if isinstance(error, HadoopError) else f"java.lang.RuntimeException: {error!r}"
    frames = traceback.extract_tb(error.__traceback__)
    return "\n".join([head, *(f"\tat {frame.name}({frame.filename}:{frame.lineno})" for frame in reversed(frames))])
