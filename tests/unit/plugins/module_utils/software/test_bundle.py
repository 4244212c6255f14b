"""A bundle's checksum file, as tools and people write it, in a directory and at a URL."""

import subprocess
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.software import bundle
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.bundle import BundleError, parse_checksums
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.web import serving

DIGEST = "ab" * 32
HADOOP = "hadoop-lambdafs.tar.gz"


def write(directory, *names):
    (directory / "SHA256SUMS").write_text("".join(f"{DIGEST}  {name}\n" for name in names), encoding="utf-8")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
@pytest.mark.parametrize(
    "text",
    [
        f"{DIGEST}  {HADOOP}",
        f"{DIGEST} *{HADOOP}\r\n",
        f"# Built by Jürgen\n\n{DIGEST.upper()}\t./{HADOOP} \n",
        f"{DIGEST}  .\\{HADOOP}\r\n",
        f"SHA256 ({HADOOP}) = {DIGEST}\n",
        f"{DIGEST}  {HADOOP}\n{DIGEST}  {HADOOP}\n",
    ],
)
def test_every_usual_form_is_read(text, encoding):
    assert parse_checksums(text.encode(encoding), "file") == {HADOOP: f"sha256:{DIGEST}"}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("<html>Log in</html>", "line 1 of file is '<html>Log in</html>', expected a SHA-256 checksum"),
        (f"\n{DIGEST[:32]}  {HADOOP}", "line 2 of file"),
        (f"{DIGEST}  {HADOOP}\n{'cd' * 32}  {HADOOP}", f"two checksums for {HADOOP}"),
    ],
)
def test_other_text_is_rejected(text, message):
    with pytest.raises(BundleError, match=message):
        parse_checksums(text.encode(), "file")


@seed(1)
@settings(max_examples=60, database=None, deadline=None)
@given(st.dictionaries(st.from_regex(r"\w[\w. -]{0,20}\w", fullmatch=True), st.binary(min_size=32, max_size=32)))
def test_written_checksums_are_parsed_back(digests):
    checksums = {name: f"sha256:{digest.hex()}" for name, digest in digests.items()}
    assert parse_checksums(bundle.format_checksums(checksums).encode(), "file") == checksums


@seed(1)
@settings(max_examples=100, database=None, deadline=None)
@given(st.sampled_from([b"", b"\xff\xfe", DIGEST.encode(), f"{DIGEST} ".encode()]), st.binary(max_size=60))
def test_any_bytes_give_checksums_or_a_message(start, rest):
    try:
        assert all(len(checksum) == 71 for checksum in parse_checksums(start + rest, "file").values())
    except BundleError as error:
        assert "expected" in str(error)


def test_sha256sum_accepts_what_is_written(tmp_path):
    (tmp_path / HADOOP).write_bytes(b"content")
    text = bundle.format_checksums({HADOOP: bundle.sha256_of(tmp_path / HADOOP)})
    done = subprocess.run(
        ["sha256sum", "--check"], input=text, cwd=tmp_path, capture_output=True, text=True, check=True
    )
    assert done.stdout == f"{HADOOP}: OK\n"


@pytest.mark.parametrize("location", ["{}", " {}/\n", "{}/SHA256SUMS", "~", "."])
def test_a_directory_as_people_type_it(tmp_path, monkeypatch, location):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    write(tmp_path, HADOOP, "README.txt")
    expected = {HADOOP: {"source": str(tmp_path / HADOOP), "checksum": f"sha256:{DIGEST}"}}
    assert bundle.read_bundle(location.format(tmp_path)) == expected


def test_a_url(tmp_path):
    write(tmp_path, HADOOP)
    with serving(tmp_path) as url:
        assert bundle.read_bundle(f"{url}/")[HADOOP]["source"] == f"{url}/{HADOOP}"
        with pytest.raises(BundleError, match=r"other/SHA256SUMS cannot be read \(HTTP Error 404"):
            bundle.read_bundle(f"{url}/other")


@pytest.mark.parametrize(
    ("names", "message"),
    [
        ([HADOOP, "basictest.jar"], "lists basictest.jar, expected BasicTest.jar"),
        (["hadoop_lambdafs.tar.gz"], f"expected {HADOOP}: rename"),
        (["jdk.tar.gz"], "lists no Hadoop archive"),
    ],
)
def test_misnamed_archives_are_reported(tmp_path, names, message):
    write(tmp_path, *names)
    with pytest.raises(BundleError, match=message):
        bundle.read_bundle(str(tmp_path))


@pytest.mark.parametrize("url", ["https://user:hunter2@127.0.0.1/b", "https://127.0.0.1/b?Signature=hunter2"])
def test_a_url_with_credentials_is_rejected_and_not_shown(url):
    with pytest.raises(BundleError, match="expected a plain URL") as caught:
        bundle.read_bundle(url)
    assert "hunter2" not in str(caught.value)


def test_an_invalid_bundle_is_rejected(tmp_path):
    with pytest.raises(BundleError, match="expected a directory or an http"):
        bundle.read_bundle("s3://bucket/software")
    with pytest.raises(BundleError, match="No such file or directory"):
        bundle.read_bundle(str(tmp_path))
    Path(tmp_path, "SHA256SUMS").symlink_to("/dev/zero")
    with pytest.raises(BundleError, match="larger than 1 MiB"):
        bundle.read_bundle(str(tmp_path))


def test_a_checksum_file_in_utf_16_is_rejected_with_the_expected_encoding():
    with pytest.raises(BundleError, match="UTF-8"):
        parse_checksums(f"{DIGEST}  {HADOOP}".encode("utf-16"), "SHA256SUMS")
