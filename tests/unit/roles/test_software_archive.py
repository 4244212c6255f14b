"""The role software_archive on this machine, with a directory that a teardown has left."""

from __future__ import annotations

import json
import tarfile

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.leftovers import checksum_of

from tests.unit.static_hosts import play, write_inventory


@pytest.mark.system  # the files belong to root
def test_a_replaced_jar_is_named_and_the_advice_installs_the_archive(tmp_path):
    source, home, archive = tmp_path / "source", tmp_path / "opt/hadoop", tmp_path / "hadoop.tar"
    for path, text in ((source / "hdfs", "script"), (source / "a.jar", "baseline"), (home / "a.jar", "modified")):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="ascii")
    with tarfile.open(archive, "w") as stream:
        stream.add(source, "hadoop")
    given = {"source": str(archive), "checksum": checksum_of(archive), "setting": "an_archive", "dest": str(home)}
    role = {"name": "lambdafs.cluster.software_archive", "tasks_from": "unpack.yml"}
    task = {"include_role": role, "vars": {f"_software_archive_{name}": value for name, value in given.items()}}
    playbook = tmp_path / "install.yml"
    playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": [task]}]), encoding="utf-8")
    inventory = write_inventory(tmp_path, {"driver_hopsfs": ["a"]})

    code, output = play(playbook, inventory)
    assert code != 0, output
    assert str(home / "a.jar") in output, output
    assert sorted(home.parent.rglob("*")) == [home, home / "a.jar"]

    (home / "a.jar").rename(tmp_path / "mine.jar")
    code, output = play(playbook, inventory)
    assert code == 0
    assert (home / "a.jar").read_text(encoding="ascii") == "baseline"
    assert (home / "hdfs").exists()
