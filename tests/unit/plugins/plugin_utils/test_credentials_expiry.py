"""An experiment warns about credentials that are known to expire before its end."""

import json
import os
from datetime import UTC, datetime, timedelta, timezone

import pytest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.credentials_expiry import expiry_warning
from botocore.utils import SSOTokenLoader

HOUR = 3600
IN_TWO_HOURS = datetime.now(UTC) + timedelta(hours=2)
KEYS = {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret"}


@pytest.fixture(autouse=True)
def aws(tmp_path, monkeypatch):
    """The directory ~/.aws of a shell without AWS's variables."""
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / ".aws/sso/cache").mkdir(parents=True)
    return tmp_path / ".aws"


def is_known():
    assert expiry_warning(HOUR) == ""
    return f"{IN_TWO_HOURS:%Y-%m-%d %H:%M} UTC" in expiry_warning(7 * HOUR)


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("AWS_CREDENTIAL_EXPIRATION", IN_TWO_HOURS.astimezone(timezone(timedelta(hours=9))).isoformat(), True),
        ("AWS_SESSION_EXPIRATION", f"{IN_TWO_HOURS:%Y-%m-%dT%H:%M:%SZ}", True),
        ("AWS_SESSION_EXPIRATION", "2020-01-01T00:00:00Z", False),
        ("AWS_SESSION_EXPIRATION", "soon", False),
    ],
    ids=["exported", "session", "left over", "unreadable"],
)
def test_exported_keys(monkeypatch, name, value, expected):
    for variable, text in (KEYS | {name: value}).items():
        monkeypatch.setenv(variable, text)
    assert is_known() is expected


def test_the_source_of_a_role_decides(aws, monkeypatch):
    (aws / "config").write_text("[profile work]\nrole_arn = arn\nsource_profile = session\n", encoding="ascii")
    (aws / "credentials").write_text(f"[session]\nexpiration = {IN_TWO_HOURS:%Y-%m-%d %H:%M:%S}\n", encoding="ascii")
    assert not is_known()
    monkeypatch.setenv("AWS_PROFILE", "work")
    assert is_known()


@pytest.mark.parametrize(
    ("setting", "token", "expected"),
    [("sso_start_url", {}, True), ("sso_session", {}, True), ("sso_session", {"refreshToken": "x"}, False)],
)
def test_a_token_of_identity_center_counts_unless_it_is_refreshed(aws, setting, token, expected):
    (aws / "config").write_text(f"[default]\n{setting} = name\n", encoding="ascii")
    cache = {}
    SSOTokenLoader(cache).save_token("name", token | {"expiresAt": f"{IN_TWO_HOURS:%Y-%m-%dT%H:%M:%SUTC}"})
    ((key, content),) = cache.items()
    (aws / f"sso/cache/{key}.json").write_text(json.dumps(content), encoding="ascii")
    assert is_known() is expected
