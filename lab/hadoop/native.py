"""NDB's client library, without which a NameNode does not reach NDB."""

from __future__ import annotations

import os
from pathlib import Path

from lab.hadoop.errors import HadoopError

LIBRARY = "libndbclient.so"


def check() -> None:
    """Search for the library where Hadoop's scripts do: in JAVA_LIBRARY_PATH and the distribution.

    Raises:
        HadoopError: it is in neither.
    """
    path = [*os.environ.get("JAVA_LIBRARY_PATH", "").split(os.pathsep), f"{os.environ['HADOOP_HOME']}/lib/native"]
    if not any((Path(directory) / LIBRARY).exists() for directory in path if directory):
        raise HadoopError("java.lang.UnsatisfiedLinkError", f"no ndbclient in java.library.path {':'.join(path)}")
