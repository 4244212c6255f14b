"""The NameNode that a distribution has decides what `bin/hdfs` is given."""

from __future__ import annotations

import zipfile
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_classes import (
    HOPSFS_CLASS,
    LAMBDAFS_CLASS,
    namenode_command,
)


@pytest.mark.parametrize(
    ("classes", "command"),
    [
        ([HOPSFS_CLASS], "namenode"),
        ([LAMBDAFS_CLASS], LAMBDAFS_CLASS),
        ([HOPSFS_CLASS, LAMBDAFS_CLASS], "namenode"),
        ([], "namenode"),
    ],
)
def test_the_namenode_class_is_read_from_the_distribution(tmp_path: Path, classes: list[str], command: str) -> None:
    jars = tmp_path / "share/hadoop/hdfs"
    jars.mkdir(parents=True)
    (jars / "broken.jar").write_bytes(b"no archive")
    with zipfile.ZipFile(jars / "hadoop-hdfs-3.2.0.jar", "w") as jar:
        for name in classes:
            jar.writestr(f"{name.replace('.', '/')}.class", b"")
    assert namenode_command(tmp_path) == command


def test_an_empty_directory_has_no_class(tmp_path: Path) -> None:
    assert namenode_command(tmp_path) == "namenode"
