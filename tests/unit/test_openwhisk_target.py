"""Selecting the OpenWhisk under test with environment variables."""

from __future__ import annotations

import os

import pytest

from tests.openwhisk.target import CA_VARIABLE, KEY_VARIABLE, URL_VARIABLE, from_environment

KEY = "uuid:hidden"


def test_the_default_is_the_fake(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(URL_VARIABLE, "")
    monkeypatch.setenv(KEY_VARIABLE, "")
    assert from_environment() is None


def test_the_key_leaves_the_environment_and_is_not_printed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(URL_VARIABLE, "https://127.0.0.1:9/")
    monkeypatch.setenv(KEY_VARIABLE, KEY)
    monkeypatch.setenv(CA_VARIABLE, "ca.pem")
    target = from_environment()
    assert target is not None
    assert target.options == {"api_host": "https://127.0.0.1:9", "auth": KEY, "ca_file": "ca.pem"}
    assert KEY_VARIABLE not in os.environ
    assert not target.is_leaked_in(f"{target} {target.options}")


@pytest.mark.parametrize(
    ("url", "key", "named"),
    [
        ("http://127.0.0.1:9", "", KEY_VARIABLE),
        ("", KEY, URL_VARIABLE),
        ("127.0.0.1:9", KEY, URL_VARIABLE),
        ("http://127.0.0.1:9/api/v1", KEY, URL_VARIABLE),
        (f"http://{KEY}@127.0.0.1:9", KEY, URL_VARIABLE),
    ],
)
def test_a_missing_or_invalid_variable_is_rejected(
    monkeypatch: pytest.MonkeyPatch, url: str, key: str, named: str
) -> None:
    monkeypatch.setenv(URL_VARIABLE, url)
    monkeypatch.setenv(KEY_VARIABLE, key)
    with pytest.raises(ValueError, match=f"^{named} ") as error:
        from_environment()
    assert KEY not in str(error.value)
