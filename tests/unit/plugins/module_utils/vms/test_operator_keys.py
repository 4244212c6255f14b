"""lambdafs_operator_keys as people type it, and the keys on a VM."""

import json

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.operator_keys import (
    marked_keys,
    operator_key_changes,
    operator_key_problems,
    operator_keys,
    operator_user_data,
)
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from hypothesis import given, settings
from hypothesis import strategies as st


def public(private):
    return private.public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()


ANN = public(ed25519.Ed25519PrivateKey.generate())
BOB = public(rsa.generate_private_key(65537, 2048))
CYD = public(ec.generate_private_key(ec.SECP256R1()))


@pytest.mark.parametrize(
    "value",
    [
        [f"{BOB} Bob's laptop, at work", f"{ANN} änn@{{{{ host }}}}", CYD, ANN],
        [f"\ufeff{ANN} ann\r\n", f"# from GitHub\n{BOB}\n\n{CYD}\n"],
        f"  {CYD}\r\n{ANN.replace(' ', chr(9))}\r\n- '{BOB}'",
        json.dumps([ANN, BOB, CYD]),
    ],
    ids=["list", "files", "text", "JSON"],
)
def test_the_same_keys_in_any_form(value):
    assert operator_key_problems(value, f"{ANN} other comment\n") == []
    assert operator_keys(value) == sorted([ANN, BOB, CYD])


@pytest.mark.parametrize(
    "line",
    [
        BOB[:-8],
        "~/.ssh/id_ed25519.pub",
        f'from="10.0.0.1" {BOB}',
        f"{BOB} bob,{CYD}",
        f"{BOB}, {CYD}",
        "ssh-rsa äöü",
        {"bob": BOB},
        "-----BEGIN OPENSSH PRIVATE KEY-----\nsecret",
    ],
    ids=["truncated", "path", "options", "two keys", "comma", "text", "mapping", "private"],
)
def test_anything_else_is_rejected_without_quoting_it(line):
    (problem,) = operator_key_problems([ANN, line], ANN)
    assert "line 2 " in problem
    assert "secret" not in problem


def test_a_list_without_the_own_key_is_rejected():
    (problem,) = operator_key_problems([BOB], ANN)
    assert problem.endswith(ANN)
    assert operator_key_problems([], ANN) == []


def test_more_keys_than_ec2_accepts_are_rejected():
    keys = [ANN, *(public(ed25519.Ed25519PrivateKey.generate()) for _ in range(170))]
    assert "171 keys" in operator_key_problems(keys, ANN)[0]


@settings(derandomize=True, max_examples=100, deadline=None)
@given(st.text(), st.integers(0, len(BOB) - 1))
def test_no_text_around_a_damaged_key_is_a_key(text, length):
    assert operator_keys([f"{BOB[:length]} {text}", text]) == []


def test_user_data_is_a_cloud_config_whose_keys_can_be_revoked():
    text = operator_user_data([ANN, BOB])
    lines = yaml.safe_load(text)["ssh_authorized_keys"]
    assert text.startswith("#cloud-config\n")
    assert marked_keys(text) == sorted([ANN, BOB])
    assert operator_key_changes("\n".join([f"{CYD} theirs", *lines]), [ANN]) == {"add": [], "revoke": [BOB]}
