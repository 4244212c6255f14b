"""MySQL's repository key: its expiry as GnuPG sees it, and a repository that needs none."""

import re
import shutil
import subprocess
import time
from datetime import UTC, datetime

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.openpgp import gpg_key_listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.packages import is_repository_disabled
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.role_checks import (
    key_renewal_years,
    renewed_key_url,
    repository_key_problems,
)

from tests.unit.problems import assert_names


@pytest.fixture(scope="module", params=["rsa2048", "ed25519"])
def keys(request, tmp_path_factory):
    """The fingerprint of a key, and its text as first published, renewed, and revoked."""
    if not shutil.which("gpg-agent"):
        pytest.skip("GnuPG is not installed")
    home = tmp_path_factory.mktemp("gpg")

    def gpg(*arguments, day="20231023", text=None):
        command = ["gpg", "--homedir", home, "--batch", "--passphrase=", f"--faked-system-time={day}T000000!"]
        return subprocess.run([*command, *arguments], input=text, capture_output=True, text=True, check=True).stdout

    try:
        gpg("--quick-generate-key", "MySQL", request.param, "sign", "2025-10-23")
        fingerprint = re.findall(r"^fpr:+(\w+)", gpg("--list-keys", "--with-colons"), re.MULTILINE)[0]
        gpg("--quick-add-key", fingerprint, "cv25519", "encr", "never")
        texts = {"first": gpg("--armor", "--export")}
        gpg("--quick-set-expire", fingerprint, "2027-10-23", day="20251001")
        gpg("--import", text=texts["first"], day="20251002")  # with the outdated signature beside the new one
        texts["renewed"] = gpg("--armor", "--export")
        revocation = (home / f"openpgp-revocs.d/{fingerprint}.rev").read_text(encoding="utf-8")
        gpg("--import", text=revocation.replace(":-----", "-----"), day="20251003")
        return fingerprint, {**texts, "revoked": gpg("--armor", "--export")}
    finally:
        subprocess.run(["gpgconf", "--homedir", home, "--kill", "gpg-agent"], check=True)


@pytest.mark.parametrize(
    ("text", "year", "is_valid"),
    [
        ("first", 2025, True),
        ("first", 2027, False),
        ("renewed", 2027, True),
        ("renewed", 2028, False),
        ("revoked", 2027, False),
    ],
)
def test_a_key_is_valid_until_its_last_renewal_ends(keys, monkeypatch, text, year, is_valid):
    fingerprint, texts = keys
    monkeypatch.setattr(time, "time", datetime(year, 1, 1, tzinfo=UTC).timestamp)
    listing = gpg_key_listing(texts[text])
    assert fingerprint in listing
    problems = repository_key_problems(listing, fingerprint, "https://a/key", "https://a/apt")
    assert_names(problems, *([] if is_valid else ["ndb_common_apt_key_fingerprint"]))


def test_an_expired_key_is_replaced_only_by_its_valid_renewal(keys, monkeypatch):
    fingerprint, texts = keys
    monkeypatch.setattr(time, "time", datetime(2027, 1, 1, tzinfo=UTC).timestamp)
    url = "https://a/RPM-GPG-KEY-mysql-2023"
    assert key_renewal_years(url, texts["first"]) == [2027, 2026, 2025, 2024]
    assert [key_renewal_years(url, text) for text in (texts["renewed"], texts["revoked"], "")] == [[], [], []]
    assert key_renewal_years("https://a/key-2023", texts["first"]) == []
    renewals = [{"item": 2027}, {"item": 2026, "content": texts["first"]}, {"item": 2025, "content": texts["renewed"]}]
    assert renewed_key_url(url, renewals, fingerprint) == "https://a/RPM-GPG-KEY-mysql-2025"
    assert renewed_key_url(url, renewals, "0" * 40) == renewed_key_url(url, renewals[:2], fingerprint) == url


@pytest.mark.parametrize("text", ["", "<html>Not found</html>", "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQ\n=AAAA\n"])
def test_other_text_has_no_key(text):
    assert gpg_key_listing(text) == ""


def test_a_disabled_repository_is_recognized(tmp_path):
    sources = tmp_path / "mysql.sources"
    assert not is_repository_disabled(sources)
    for line, is_disabled in (("", False), ("Enabled: no\n", True)):
        sources.write_text(f"Components: mysql-cluster-8.4-lts\n{line}Types: deb\n", encoding="utf-8")
        assert is_repository_disabled(sources) is is_disabled
