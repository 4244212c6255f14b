"""What a deployment remembers of its software, and what later runs select."""

from __future__ import annotations

import hashlib
import random

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.jar_source import jar_source
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.selection import JAR, software_selection
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.tags import UNRECORDED, changed_tags, decode

from lab.hadoop import packing

HADOOP = "hadoop-lambdafs.tar.gz"
EMPTY = {"source": "", "checksum": ""}


def file(source, digit):
    return {"source": source, "checksum": f"sha256:{digit * 64}"}


A = {HADOOP: file("/a b/λ.tar.gz", "a"), "jdk.tar.gz": file("/a b/jdk.tar.gz", "1")}
B = {HADOOP: file("https://example.org/h.tar.gz", "b")}
OWN = file("/utility.tar.gz", "c")


def run(tags, bundle=None, benchmark=EMPTY):
    """The bundle and the utility of a run, which updates the tags."""
    selected = software_selection({"benchmark": benchmark}, bundle, tags)
    tags |= changed_tags(selected["record"], tags)
    return selected["bundle"], selected["archives"]["benchmark"]


def test_a_deployment_on_the_amis_gets_no_tag():
    tags = {}
    assert (run(tags), tags) == (({}, EMPTY), {})


def test_only_a_run_that_knows_no_bundle_has_the_default():
    cases = [(None, {}), ({}, {}), (A, {}), (None, changed_tags(A, {}))]
    assert [software_selection({}, *case)["is_default"] for case in cases] == [True, False, False, False]


def test_an_archive_stays_until_the_bundle_changes_or_it_is_discarded():
    tags = {}
    run(tags, A, OWN)
    moved = {name: {**one, "source": f"/moved/{name}"} for name, one in A.items()}
    assert run(tags, moved) == (moved, OWN)
    assert run(dict(tags), benchmark={**EMPTY, "source": "none"}) == (moved, EMPTY)
    assert run(tags, B) == (B, EMPTY)


def test_a_repeated_run_and_a_run_without_settings_keep_any_selection():
    chance, tags = random.Random(1), {}  # noqa: S311
    for _ in range(300):
        settings = chance.choice([None, {}, A, B]), chance.choice([EMPTY, OWN, {**EMPTY, "source": "none"}])
        selected, recorded = run(tags, *settings), dict(tags)
        assert (run(tags), run(tags, *settings), tags) == (selected, selected, recorded)


def test_any_source_fits_a_tag_and_keeps_its_checksum():
    chance = random.Random(2)  # noqa: S311
    for _ in range(500):
        source = "".join(chance.choices(["/", "a" * 40, " ", "λ", "=", "{{", "\n", "?"], k=chance.randint(1, 30)))
        tags = changed_tags({HADOOP: file(source, "a")}, {})
        assert [value for value in tags.values() if len(value) > 256 or "{" in value] == []
        assert decode(tags)[HADOOP] in (file(source, "a"), file(UNRECORDED + HADOOP, "a"))


@pytest.mark.parametrize("url", ["https://me:secret@example.org/a.jar", "https://example.org/a.jar?signature=secret"])
def test_credentials_are_not_recorded_and_the_downloaded_jar_is_kept(url):
    first, tags = register(url, checksum="a" * 64)
    assert "secret" not in str(tags)
    later, _tags = register("", tags)
    assert (first["url"], later["url"], later["path"]) == (url, "", first["path"])


def test_an_edited_tag_is_named():
    with pytest.raises(ValueError, match="Software:x"):
        decode({"Software:x": "latest"})


def register(jar, tags=None, **others):
    """The selected jar, and the tags afterwards."""
    settings = {"jar": str(jar), "checksum": "", "main_class": "a.Main", "software": "", "is_remote": True}
    settings |= {"deploys_bundle": False, **others}
    tags = tags or {}
    found = jar_source(settings, tags)
    record = {JAR: {"source": found["source"], "checksum": f"sha256:{found['checksum']}"}}
    return found, tags | changed_tags(record, tags)


@pytest.fixture
def jar(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    path = tmp_path / "my.jar"
    path.write_bytes(packing.jar({"a/Main.class": b""}))
    return path


@pytest.mark.parametrize("typed", ["my.jar", "~/my.jar", " {} ", "file://{}"])
def test_a_jar_on_the_control_node_is_uploaded(jar, typed):
    found, _tags = register(typed.format(jar))
    assert (found["upload"], found["checksum"]) == (str(jar), hashlib.sha256(jar.read_bytes()).hexdigest())


@pytest.mark.parametrize("path", ["/only/on/the/driver.jar", "~nobody-here/a.jar", ""])
def test_any_other_path_is_one_on_the_driver(path):
    found, _tags = register(path)
    assert (found["path"], found["upload"]) == (path, "")


def test_a_jar_that_was_rebuilt_is_deployed_only_if_it_is_named(jar):
    first, tags = register(jar)
    jar.write_bytes(packing.jar({"a/Main.class": b"new"}))
    later, _tags = register("", tags)
    assert (later["path"], later["checksum"], later["upload"]) == (first["path"], first["checksum"], "")
    assert register(jar, tags)[0]["checksum"] != first["checksum"]


def test_none_or_another_bundle_discards_the_jar(jar, tmp_path):
    _found, tags = register(jar, changed_tags(B, {}))
    assert JAR not in decode(register("none", tags)[1])
    assert register("", tags, software="none")[0]["path"] == ""
    for digit, is_kept in (("b", True), ("d", False)):
        (tmp_path / "SHA256SUMS").write_text(f"{digit * 64}  {HADOOP}\n")
        assert register("", tags, software=str(tmp_path))[0]["is_remembered"] is is_kept


@pytest.mark.parametrize("is_bundled", [True, False])
def test_deploying_the_same_software_again_discards_the_jar(jar, tmp_path, is_bundled):
    (tmp_path / "SHA256SUMS").write_text(f"{'b' * 64}  {HADOOP}\n")
    named = {"software": str(tmp_path) if is_bundled else "none", "deploys_bundle": True}
    first, tags = register(jar, changed_tags(B if is_bundled else {}, {}), **named)
    assert register("", tags, deploys_bundle=True)[0]["path"] == first["path"] != ""
    found, after = register("", tags, **named)
    assert found["path"] == ""
    assert found["checksum"] == ""
    assert JAR not in decode(after)
    assert (found["is_discarded"], found["known_tags"]) == (True, tags), "the role needs both to update the record"


@pytest.mark.parametrize("wrong", [{"main_class": "b.Other"}, {"checksum": "0" * 64}])
def test_a_wrong_jar_is_rejected(jar, wrong):
    with pytest.raises(ValueError, match=next(iter(wrong.values()))):
        register(jar, **wrong)
