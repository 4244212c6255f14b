"""NDB's archive: names, versions, and the parsing of other programs' output."""

from __future__ import annotations

import tarfile
from collections.abc import Iterable
from pathlib import Path

import pytest

from lab.errors import LabError
from lab.software import ndb_archive, ndb_bundle, ndb_debian, ndb_programs

LISTING = """\tlinux-vdso.so.1 (0x00007ffd0d1f2000)
\tlibicuuc.so.78 => /lib/private/libicuuc.so.78 (0x00007fb779c43000)
\tlibc.so.6 => /lib/private/libc.so.6 (0x00007fb77840a000)
\t/lib64/ld-linux-x86-64.so.2 => /lib/private/ld-linux-x86-64.so.2 (0x00007fb779c87000)
"""


def pack(directory: Path, version: str, program: bytes, programs: Iterable[str] = ndb_programs.PROGRAMS) -> Path:
    """An archive whose binaries have the given content."""
    archive = directory / ndb_archive.archive_name(version)
    top = directory / archive.name.removesuffix(".tar.gz")
    (top / "bin").mkdir(parents=True)
    for name in programs:
        (top / "bin" / name).write_bytes(program)
    with tarfile.open(archive, "w:gz") as packed:
        packed.add(top, top.name)
    return archive


@pytest.fixture
def cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(ndb_archive, "cache_root", lambda: tmp_path)
    return tmp_path


def test_the_newest_complete_version_that_runs_on_vms_is_selected(cache: Path) -> None:
    assert ndb_archive.cached() is None
    for version in ("9.6.0", "9.7.4"):
        pack(cache, version, b"\0GLIBC_2.2.5\0GLIBC_2.34\0")
    newest = pack(cache, "9.7.10", b"\0GLIBC_2.34\0GLIBC_2.36\0")
    pack(cache, "9.7.11", b"\0GLIBC_2.34\0GLIBC_2.38\0")
    (cache / ndb_archive.archive_name("9.7.12")).touch()
    pack(cache, "9.7.13", b"\0GLIBC_2.34\0", ndb_programs.PROGRAMS[:-1])
    assert ndb_archive.cached() == newest


def test_nothing_is_built_when_there_is_an_archive(cache: Path) -> None:
    archive = pack(cache, "9.7.4", b"\0GLIBC_2.34\0")
    steps: list[str] = []
    assert ndb_archive.ensure(lambda line, detail=False: steps.append(line)) == archive
    assert steps == []


def test_the_libraries_of_a_program_are_read() -> None:
    names = ["libicuuc.so.78", "libc.so.6", "ld-linux-x86-64.so.2"]
    assert ndb_bundle.libraries_of(LISTING) == [Path("/lib/private", name) for name in names]


def test_a_missing_library_is_reported() -> None:
    with pytest.raises(LabError, match=r"libicuuc\.so\.79 not found"):
        ndb_bundle.libraries_of(LISTING + "\tlibicuuc.so.79 => not found\n")


def test_the_version_is_read_from_the_sources(tmp_path: Path) -> None:
    text = "MYSQL_VERSION_MAJOR=9\nMYSQL_VERSION_MINOR=7\nMYSQL_VERSION_PATCH=4\nMYSQL_VERSION_EXTRA=\n"
    (tmp_path / "MYSQL_VERSION").write_text(text, encoding="ascii")
    assert ndb_debian.source_version(tmp_path) == "9.7.4"


def test_sources_without_a_version_are_an_error(tmp_path: Path) -> None:
    (tmp_path / "MYSQL_VERSION").write_text("MYSQL_VERSION_MAJOR=9\n", encoding="ascii")
    with pytest.raises(LabError, match="names 1 numbers of a version, expected 3"):
        ndb_debian.source_version(tmp_path)


def test_build_progress_is_parsed() -> None:
    assert ndb_programs.percent("[322/645] Building CXX object a.o") == (49, "Building CXX object a.o")
    assert ndb_programs.percent("ninja: no work to do.") is None
