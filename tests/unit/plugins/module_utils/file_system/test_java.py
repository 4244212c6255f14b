"""Hadoop gets Java 8, and the host's default Java stays."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._java import find_java_8, is_offered
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._java_default import automatic_selections, is_best


def java(home: Path, version: str, has_release: bool = True) -> Path:
    (home / "bin").mkdir(parents=True)
    (home / "bin/java").write_text(f"#!/bin/sh\necho 'openjdk version \"{version}\"' >&2\n", encoding="ascii")
    (home / "bin/java").chmod(0o755)
    if has_release:
        (home / "release").write_text(f'JAVA_VERSION="{version}"\n', encoding="ascii")
    return home


@pytest.mark.parametrize("has_release", [True, False])
def test_java_8_is_preferred_to_the_default(tmp_path, has_release):
    root = tmp_path / "jvm"
    default = java(root / "java-17", "17.0.8", has_release)
    java(root / "java-18", "18", has_release)
    assert find_java_8(default, root) is None
    old = java(root / "temurin", "1.8.0_402", has_release)
    assert find_java_8(default, root) == find_java_8(None, root) == old
    own = java(tmp_path / "own", "1.8.0_1", has_release)
    assert find_java_8(own, root) == own


def test_without_package_lists_it_is_unknown_what_apt_offers(tmp_path):
    assert is_offered("openjdk-8-jdk-headless", tmp_path) is None


@pytest.mark.skipif(not shutil.which("update-alternatives"), reason="needs dpkg")
@pytest.mark.parametrize(("priority", "is_released"), [("1711", False), ("100", True)])
def test_a_package_does_not_replace_the_default(tmp_path, priority, is_released):
    def run(*arguments) -> str:
        places = ["--altdir", tmp_path, "--admindir", tmp_path / "admin", "--log", tmp_path / "log"]
        return subprocess.check_output([shutil.which("update-alternatives"), *places, *arguments], text=True, env={})

    for name in ("admin", "bin"):
        (tmp_path / name).mkdir()
    link, first = tmp_path / "bin/java", java(tmp_path / "first", "1.8") / "bin/java"
    run("--install", link, "java", first, "1081")
    run("--install", tmp_path / "bin/editor", "editor", "/bin/sh", "1")
    held = automatic_selections(run("--get-selections"))
    assert held == {"java": str(first)}
    run("--set", "java", held["java"])
    assert automatic_selections(run("--get-selections")) == {}
    run("--install", link, "java", java(tmp_path / "second", "17") / "bin/java", priority)
    assert (link.resolve(), is_best(run("--query", "java"))) == (first, is_released)
