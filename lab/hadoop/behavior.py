"""What distinguishes builds of the fake: the client's class and the NameNode's class can each delay every operation.

The NameNode's class can also be missing, or throw an exception when it is loaded.
"""

from __future__ import annotations

import base64
import io
import os
import re
import zipfile
from functools import cache
from pathlib import Path
from time import sleep

from lab.hadoop import java

CLIENT = "org.apache.hadoop.hdfs.DFSClient"
_HEAP = re.compile(r"-Xm([sx])(\d+)([kmg]?)", re.IGNORECASE)
_SHIFTS = {"": 0, "k": 10, "m": 20, "g": 30}
_IMAGE_HEAP = {"s": 7500 << 20, "x": 7500 << 20}


def class_file(name: str, delay_ms: int = 0, throws: str = "") -> dict[str, bytes]:
    """A fake class, as the member of a jar. `throws` is an exception of its static initializer."""
    failure = f"throws = {throws}\n" if throws else ""
    return {_member(name): f"# A fake class\ndelay_ms = {delay_ms}\n{failure}".encode()}


def run_client() -> None:
    """Take as long as the client class that comes first on the class path."""
    sleep(client_delay(os.environ.get("CLASSPATH", "")))


def run_namenode(code: Path, main_class: str) -> None:
    """Take as long as the main class of an action."""
    sleep(namenode_delay(code, main_class))


@cache
def client_delay(class_path: str) -> float:
    """The seconds that the first client class on a class path adds."""
    return _delay(java.find(java.entries(class_path), CLIENT) or b"")


def namenode_delay(code: Path, main_class: str) -> float:
    """The seconds that a jar adds."""
    return _delay(_main_class(code, main_class) or b"")


def start_failure(code: Path, main_class: str, java_options: str) -> str:
    """What the image's runtime logs if it cannot start a NameNode; empty if it can."""
    heap = _IMAGE_HEAP | {kind: int(size) << _SHIFTS[unit.lower()] for kind, size, unit in _HEAP.findall(java_options)}
    if heap["s"] > heap["x"]:
        return (
            "Error occurred during initialization of VM\n"
            "Initial heap size set to a larger value than the maximum heap size"
        )
    content = _main_class(code, main_class)
    if content is None:
        return f"java.lang.ClassNotFoundException: {main_class}\n\tat java.net.URLClassLoader.findClass()"
    if thrown := re.search(rb"^throws = (.+)$", content, re.MULTILINE):
        return (
            'Exception in thread "pool-1-thread-1" java.lang.ExceptionInInitializerError\n'
            "\tat java.lang.reflect.Method.invoke(Method.java)\n"
            f"Caused by: {thrown[1].decode()}\n\tat {main_class}.<clinit>(Unknown Source)"
        )
    return ""


@cache
def _main_class(code: Path, name: str) -> bytes | None:
    """The class in a jar. `code` holds the jar's base64, and is named after its hash."""
    try:
        with zipfile.ZipFile(io.BytesIO(base64.b64decode(code.read_bytes()))) as jar:
            return jar.read(_member(name))
    except (OSError, ValueError, KeyError, zipfile.BadZipFile):
        return None


def _member(name: str) -> str:
    return f"{name.replace('.', '/')}.class"


def _delay(content: bytes) -> float:
    found = re.search(rb"^delay_ms = (\d+)$", content, re.MULTILINE)
    return int(found[1]) / 1000 if found else 0
