"""Where NDB's binaries are, and which libraries they lack."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import server

UBUNTU = 'PRETTY_NAME="Ubuntu 24.04.3 LTS"\nVERSION_CODENAME=noble\nID=ubuntu\nID_LIKE=debian\n'


def layout(root: Path, method: str = "auto", archive: bool = True) -> server.Layout:
    return server.Layout(method, root / "bin", root / "mysql", root / "archive" if archive else None)


def program(path: Path) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.touch()
    return path


def test_auto_uses_the_images_binaries_unless_an_archive_is_given(tmp_path: Path) -> None:
    ndbmtd = program(tmp_path / "bin/ndbmtd")
    mysqld = program(tmp_path / "mysql/bin/mysqld")
    assert server.find_installation(layout(tmp_path), ["ndbmtd", "mysqld"]).method == "archive"
    found = server.find_installation(layout(tmp_path, archive=False), ["ndbmtd", "mysqld"])
    assert (found.method, found.path_of("ndbmtd"), found.path_of("mysqld")) == ("preinstalled", ndbmtd, mysqld)


def test_auto_uses_the_archive_if_the_image_lacks_a_binary(tmp_path: Path) -> None:
    program(tmp_path / "bin/ndbmtd")
    found = server.find_installation(layout(tmp_path), ["ndbmtd", "mysqld"])
    assert (found.method, found.path_of("ndbmtd")) == ("archive", tmp_path / "archive/bin/ndbmtd")
    assert not found.has("ndbmtd")


def test_auto_uses_the_packages_otherwise(tmp_path: Path) -> None:
    found = server.find_installation(layout(tmp_path, archive=False), ["ndbmtd"])
    assert (found.method, found.path_of("ndbmtd")) == ("package", Path("/usr/sbin/ndbmtd"))


def test_an_archive_that_is_not_given_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="archive_home is empty"):
        server.find_installation(layout(tmp_path, "archive", archive=False), ["ndbmtd"])


def test_plugins_are_where_the_installation_has_them(tmp_path: Path) -> None:
    found = server.find_installation(layout(tmp_path, "archive"), [])
    assert found.plugin_dir == tmp_path / "archive/lib/plugin"
    (tmp_path / "archive/lib/mysql/plugin").mkdir(parents=True)
    assert found.plugin_dir == tmp_path / "archive/lib/mysql/plugin"


def test_the_distribution_is_read_from_files() -> None:
    assert server.distribution(UBUNTU) == ("ubuntu", "noble")
    assert server.distribution('ID="debian"\n\n# VERSION_CODENAME=no\n') == ("debian", "")


@pytest.mark.parametrize(
    ("enabled", "profile", "found"),
    [
        ("Y\n", "#include <local/usr.sbin.mysqld>\n", "usr.sbin.mysqld"),
        ("Y\n", "# takes no further rules\n", ""),
        ("Y\n", None, ""),
        ("N\n", "#include <local/usr.sbin.mysqld>\n", ""),
        (None, "#include <local/usr.sbin.mysqld>\n", ""),
    ],
)
def test_a_profile_counts_where_apparmor_is_in_use(
    enabled: str | None, profile: str | None, found: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for constant, name, text in [
        ("APPARMOR_ENABLED", "enabled", enabled),
        ("APPARMOR_DIR", "usr.sbin.mysqld", profile),
    ]:
        monkeypatch.setattr(server, constant, tmp_path / "enabled" if name == "enabled" else tmp_path)
        if text is not None:
            (tmp_path / name).write_text(text, encoding="ascii")
    monkeypatch.setattr(server, "which", lambda _name, path: "/sbin/apparmor_parser")
    assert server.apparmor_profile(Path("/usr/sbin/mysqld")) == found
    assert server.apparmor_profile(Path("/opt/mysql/bin/mysqld")) == ""


def test_scripts_are_not_binaries(tmp_path: Path) -> None:
    (tmp_path / "script").write_bytes(b"#!/bin/sh\n")
    (tmp_path / "elf").write_bytes(b"\x7fELF\x02")
    assert not server.is_binary(tmp_path / "script")
    assert server.is_binary(tmp_path / "elf")


def test_ldd_runs_on_the_target_of_a_symlink(tmp_path):
    target, commands = program(tmp_path / "mysql/bin/ndb_mgmd"), []
    target.write_bytes(b"\x7fELF")
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/ndb_mgmd").symlink_to(target)
    server.describe(layout(tmp_path, archive=False), ["ndb_mgmd"], "ndb", {}, lambda argv: commands.append(argv) or "")
    assert ["ldd", str(target)] in commands


@pytest.mark.parametrize(("archive", "expected"), [(False, {"ndbmtd", "ndb_restore"}), (True, {"ndbmtd"})])
def test_a_data_node_from_the_packages_needs_ndb_restore(tmp_path, archive, expected):
    found = server.describe(layout(tmp_path, archive=archive), ["ndbmtd"], "ndb", {}, lambda _argv: "")
    assert set(found["paths"]) == expected
