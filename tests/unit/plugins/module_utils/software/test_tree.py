"""An installation equals its archive, and counts as installed only by its record."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.tree import (
    find_leftovers,
    install_tree,
    is_unpacked,
    unfinished_links,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.installed import HEADER
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_server_info as ndb_server_info
from ansible_collections.lambdafs.cluster.plugins.modules import _zookeeper_server_info as zookeeper_server_info

from tests.unit.plugins.modules.running import run
from tests.unit.roles.role_templates import on_server

ARCHIVE = ("bin/ndbmtd", "lib/zookeeper-3.9.1.jar", "lib/netty.jar", "etc/hadoop/core-site.xml", "config.yaml")


def create(directory, *names, text="archive"):
    for name in names:
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="ascii")
    return directory


def mark(root, record=HEADER):
    create(root, "etc/lambdafs/deployment")
    create(root, "etc/lambdafs/installed", text=record)


@pytest.fixture
def source(tmp_path):
    return create(tmp_path / "staging", *ARCHIVE)


@pytest.fixture
def home(tmp_path):
    return tmp_path / "opt/home"


@pytest.mark.parametrize(
    ("name", "text", "kind"),
    [
        ("lib/netty.jar", "archive", None),
        ("lib/netty.jar", "changed", "conflicting"),
        ("lib/mine.jar", "archive", "conflicting"),
        ("native/libmine.so.1", "archive", "conflicting"),
        ("lib", "a file in place of a directory", "conflicting"),
        ("output/results.txt", "mine", "others"),
        ("etc/hadoop/core-site.xml", "configured", None),
        ("config.yaml", "configured", None),
    ],
)
def test_a_leftover_is_compared_with_the_archive(source, home, name, text, kind):
    found = vars(find_leftovers(source, create(home, name, text=text)))
    assert {key: paths for key, paths in found.items() if paths} == ({kind: [home / name]} if kind else {})


def test_a_directory_on_another_disk_must_be_complete(source, home, tmp_path):
    create(home, "bin/ndbmtd")
    (home / "lib").symlink_to(create(tmp_path / "disk", "netty.jar"))
    assert find_leftovers(source, home).conflicting == [home / "lib"]
    create(tmp_path / "disk", "zookeeper-3.9.1.jar")
    assert find_leftovers(source, home).conflicting == []


def test_an_interrupted_installation_does_not_count(source, home, tmp_path, monkeypatch):
    mark(tmp_path)
    create(home, "lib/zookeeper-3.9.1.jar")
    rename, links = Path.rename, {"link": str(home)}

    def interrupted(path, target):
        rename(path, target)
        raise KeyboardInterrupt

    with monkeypatch.context() as patched, pytest.raises(KeyboardInterrupt):
        patched.setattr(Path, "rename", interrupted)
        install_tree(source, home, tmp_path)
    assert (is_unpacked(home, tmp_path), unfinished_links(links, tmp_path)) == (False, ["link"])
    install_tree(source, home, tmp_path)
    assert (is_unpacked(home, tmp_path), unfinished_links(links, tmp_path)) == (True, [])


def test_a_complete_leftover_counts_once_it_is_compared(source, home, tmp_path):
    mark(tmp_path)
    assert not is_unpacked(create(home, *ARCHIVE), tmp_path)
    assert (install_tree(source, home, tmp_path), is_unpacked(home, tmp_path)) == (False, True)


@pytest.mark.parametrize("release", ["0.7.0", "0.8.0"])
def test_the_installation_of_an_earlier_release_counts(home, tmp_path, release):
    line = json.dumps({"file": f"{home}/lib/netty.jar", "stamp": "7 1"})
    mark(tmp_path, f"{HEADER}\n{line}" if release == "0.8.0" else "")
    assert (is_unpacked(home, tmp_path), unfinished_links({"link": str(home)}, tmp_path)) == (True, [])


@pytest.mark.parametrize("require_record", [True, False])
def test_one_file_is_no_installation_of_zookeeper_or_ndb(source, home, tmp_path, capsys, monkeypatch, require_record):
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.run_command", lambda *_given, **_named: (0, "", ""))
    for module in (ndb_server_info, zookeeper_server_info):
        monkeypatch.setattr(module, "is_unpacked", partial(is_unpacked, root=tmp_path))
    create(home, "lib/zookeeper-3.9.1.jar", "bin/ndbmtd")
    given = {"method": "archive", "archive_home": str(home), "require_record": require_record}
    places = dict.fromkeys(("conf_dir", "data_dir", "log_dir", "exporter"), str(tmp_path / "missing"))

    def installed():
        ndb = run(ndb_server_info, capsys, programs=["ndbmtd"], **given)
        return [run(zookeeper_server_info, capsys, **places, **given)["installed"], not ndb["missing"]]

    assert installed() == [not require_record] * 2
    mark(tmp_path)
    assert installed() == [not require_record] * 2
    install_tree(source, home, tmp_path)
    assert installed() == [True, True]


@pytest.mark.parametrize("is_own", [True, False])
@pytest.mark.parametrize(("role", "setting"), [("zookeeper", "zookeeper"), ("ndb_datanode", "ndb_common")])
def test_only_own_machines_require_the_record(role, setting, is_own):
    roles = on_server(role, **{f"{setting}_archive": "https://mirror/a.tar.gz"})
    if is_own:
        roles.variables["hostvars"][roles.variables["inventory_hostname"]]["__lambdafs_host"] = {"user": "alice"}
    roles.plan(role)
    assert roles.inspections[0][1]["require_record"] is is_own
