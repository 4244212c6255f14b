"""Known secrets vanish in every encoding, and unknown ones by their context."""

import base64
import json
import random
import shlex
import string
from urllib.parse import quote

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.redaction import HIDDEN, Redactor, secret_parts


def test_a_secret_is_hidden_in_any_encoding_and_at_any_position():
    rng = random.Random(1)  # noqa: S311
    for _ in range(200):
        secret = "".join(rng.choices(string.ascii_letters + string.punctuation + "äλ", k=rng.randint(12, 40)))
        redactor = Redactor([f"{secret}\n", ""])
        for form in (secret, json.dumps(secret)[1:-1], quote(secret, safe="")):
            assert redactor.text(f"a {form} b") == f"a {HIDDEN} b"
        assert redactor.values([shlex.quote(secret)])[0].strip("'") == HIDDEN
        before, after = rng.randbytes(rng.randrange(6)), rng.randbytes(rng.randrange(6))
        left = redactor.text(base64.b64encode(before + secret.encode() + after).decode())
        assert len(left.replace(HIDDEN, "").rstrip("=")) <= (len(before) + len(after)) * 4 / 3 + 2


@pytest.mark.parametrize(
    "text",
    [
        "{com.mysql.clusterj.password=a, hunter2}",
        '{"db_password": "hunter2"}',
        "<name>fs.s3a.secret.key</name>\n  <value>hunter2</value>",
        "DigestAuthenticationProvider.superDigest=super:hunter2",
        "Authorization: Basic hunter2",
        "ALTER USER a IDENTIFIED BY 'hunter2'",
        "http://admin:a@hunter2@couchdb:5984/",
        "https://bucket.example/a?X-Amz-Signature=hunter2",
        f"AUTH=00000000-0000-0000-0000-000000000000:{'hunter2':x<64}",
        "k8s-aws-v1.hunter2",
        "key -----BEGIN RSA PRIVATE KEY-----\nabc\nhunter2\n-----END",
    ],
)
def test_an_unknown_secret_is_recognized(text):
    assert "hunter2" not in Redactor().text(text)


@pytest.mark.parametrize("text", ["denied (using password: YES)", "secretName: a", "hdfs://a:8020/b@c", "token:\nnext"])
def test_other_text_is_kept(text):
    assert Redactor().text(text) == text


def test_the_secret_variables_of_a_container_are_hidden():
    found = Redactor().data([{"name": "COUCHDB_PASSWORD", "value": "x"}, {"name": "PORT", "value": "1"}])
    assert [variable["value"] for variable in found] == [HIDDEN, "1"]


@pytest.mark.parametrize(
    ("text", "redacted"),
    [
        ("-Da=1 -Dssl.keyStorePassword=x -Db=2", "-Da=1 -Dssl.keyStorePassword=(hidden) -Db=2"),
        ('["--api-key=x", "-Db"]', '["--api-key=(hidden)", "-Db"]'),
        ("https://alice:a@b@host/a.tar, expected", "https://(hidden)@host/a.tar, expected"),
        ("https://x@host/a.git", "https://(hidden)@host/a.git"),
        ("https://x@host/a.tar?sig=x b", "https://(hidden)@host/a.tar?(hidden) b"),
        ("the Secret: 403; add -e confirm_new_password=a", "the Secret: 403; add -e confirm_new_password=a"),
        ("-Dtoken.max-lifetime=5 hdfs://a:8020/b@c", "-Dtoken.max-lifetime=5 hdfs://a:8020/b@c"),
    ],
)
def test_only_the_secret_part_of_an_option_or_a_url_is_hidden(text, redacted):
    assert Redactor().values({"a": [text, 1, None]}) == {"a": [redacted, 1, None]}


def test_the_parts_of_a_setting_are_found_without_their_context():
    parts = set(secret_parts('-Dpassword=one x.token="t w o" https://alice:a%2Fb@host/a?sig=three'))
    assert parts >= {"one", "t w o", "a%2Fb", "a/b", "sig=three"}


@pytest.mark.parametrize(
    ("after", "shown"),
    [
        ("a=1\nkey=hunter2\n", ("a=1\n(hidden)\n(hidden)\n", "a=1\nkey=(hidden)\n")),
        ("a=1\n", ("a=1\nkey=old\npassword=(hidden)\n", "a=1\n")),
    ],
)
def test_a_diff_does_not_show_the_secret_that_is_replaced(after, shown):
    assert Redactor(["hunter2"]).difference("a=1\nkey=old\npassword=old\n", after) == shown
