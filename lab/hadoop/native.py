"""NDB's client library, without which a NameNode does not reach NDB."""

from __future__ import annotations

import ctypes
import os
from pathlib import Path

from lab.hadoop.errors import HadoopError

LIBRARY = "libndbclient.so"
_ERROR = "java.lang.UnsatisfiedLinkError"


def check() -> None:
    """Load the library as Java does when Hadoop's scripts start it. The fake then reaches NDB through mysqld.

    The scripts replace Java's default directories with JAVA_LIBRARY_PATH and the distribution's, if there are any.

    Raises:
        HadoopError: it is not found, or it links to a library that is not.
    """
    own = Path(os.environ["HADOOP_HOME"]) / "lib/native"
    path = [*_directories("JAVA_LIBRARY_PATH"), *([str(own)] if own.is_dir() else [])]
    path = path or [*_directories("LD_LIBRARY_PATH"), "/usr/lib"]
    found = next((file for file in (Path(directory) / LIBRARY for directory in path) if file.exists()), None)
    if found is None:
        raise HadoopError(_ERROR, f"no ndbclient in java.library.path {':'.join(path)}")
    try:
        ctypes.CDLL(str(found))
    except OSError as error:
        raise HadoopError(_ERROR, f"{found}: {error}") from error


def _directories(variable: str) -> list[str]:
    return [directory for directory in os.environ.get(variable, "").split(os.pathsep) if directory]
