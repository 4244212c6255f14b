"""Hadoop gets Java 8, and the host's default Java stays."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.java import (
    find_java_8,
    is_offered,
    needed_options,
    version_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.java_default import automatic_selections

from tests.repository import ROOT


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


@pytest.mark.parametrize("has_release", [True, False])
@pytest.mark.parametrize(
    ("version", "crashes"),
    [
        ("1.8.0_382", True),
        ("1.8.0_372-b07", True),
        ("1.8.0_181", False),
        ("1.8.0_412", False),
        ("17.0.8", False),
        ("", False),
    ],
)
def test_only_updates_that_crash_without_the_memory_controller_get_an_option(tmp_path, has_release, version, crashes):
    options = needed_options(*version_of(java(tmp_path, version, has_release)))
    assert options == (["-XX:-UseContainerSupport"] if crashes else [])


def test_without_package_lists_it_is_unknown_what_apt_offers(tmp_path):
    assert is_offered("openjdk-8-jdk-headless", tmp_path) is None


def program(path: Path, script: str) -> Path:
    path.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    path.chmod(0o755)
    return path


@pytest.mark.skipif(not shutil.which("update-alternatives"), reason="needs dpkg")
@pytest.mark.parametrize(
    ("priority", "ending", "mode"),
    [(1711, "", "manual"), (100, "", "auto"), (100, "exit 100", "auto"), (100, "kill -HUP $PPID", "auto")],
    ids=["newer", "older", "failed", "disconnected"],
)
def test_a_package_does_not_replace_the_default(tmp_path, priority, ending, mode):
    for name in ("admin", "bin"):
        (tmp_path / name).mkdir()
    places = f"--altdir {tmp_path} --admindir {tmp_path}/admin --log {tmp_path}/log"
    name = "update-alternatives"
    alternatives = program(tmp_path / "bin" / name, f'exec {shutil.which(name)} {places} "$@"')
    link, first = tmp_path / "bin/java", java(tmp_path / "first", "1.8") / "bin/java"
    subprocess.run([alternatives, "--install", link, "java", first, "1081"], check=True)
    second = java(tmp_path / "second", "17") / "bin/java"
    install = f"{name} --install {link} java {second} {priority}\n{ending}"
    program(tmp_path / "bin/apt-get", f'case "$*" in *jdk) {install};; esac')
    program(tmp_path / "bin/dpkg-query", "")

    done = subprocess.run(
        [sys.executable, "-m", "ansible_collections.lambdafs.cluster.plugins.modules._apt_packages"],
        input=json.dumps({"ANSIBLE_MODULE_ARGS": {"packages": ["jdk"], "keep_default_java": True}}).encode(),
        env={"PATH": str(tmp_path / "bin"), "PYTHONPATH": str(ROOT / "collections"), "PYTHONSAFEPATH": "1"},
        capture_output=True,
        check=False,
    )
    assert json.loads(done.stdout).get("failed", False) == ("exit" in ending), done
    assert subprocess.check_output([alternatives, "--get-selections"], text=True).split() == ["java", mode, str(first)]


def test_only_automatic_selections_of_java_are_held():
    selections = (
        "editor auto /bin/sh\njava auto /opt/jdk/bin/java\njar auto /opt/jdk/bin/jar\njavac manual /opt/jdk/bin/javac"
    )
    assert list(automatic_selections(selections)) == ["java", "jar"]
