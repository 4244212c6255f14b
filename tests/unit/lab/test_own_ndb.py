"""An NDB archive of the user's is rejected before any VM starts."""

from __future__ import annotations

import shutil

import pytest

from lab.errors import LabError
from lab.software import own_ndb


@pytest.mark.parametrize(
    ("files", "location", "checksum", "named"),
    [
        (["top/bin/mysqld"], "ndb.tar.gz", "", "bin/ndbmtd"),
        (["bin/mysqld", "lib/library"], "ndb.tar.gz", "", "2 entries"),
        (["page.html"], "content/page.html", "", "cannot be unpacked"),
        (["top/file"], "ndb.tar.gz", f"SHA256:{'A' * 64}  ndb.tar.gz\r\n", f"expected {'a' * 64}"),
        (["top/file"], "missing.tar.gz", "", "missing.tar.gz"),
        (["top/file"], "http://127.0.0.1:9/ndb.tar.gz", "", "LAMBDAFS_LAB_NDB_CHECKSUM"),
    ],
)
def test_a_wrong_archive_is_named_and_not_cached(tmp_path, monkeypatch, files, location, checksum, named):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.chdir(tmp_path)
    for path in (tmp_path / "content" / name for name in files):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("text" * 999, encoding="ascii")
    shutil.make_archive("ndb", "gztar", "content")
    with pytest.raises(LabError, match=named):
        own_ndb.ensure(own_ndb.Source(location, checksum), "debian12", print)
    assert not list(tmp_path.glob("cache/**/*.tar.gz"))
