"""When the certificate of OpenWhisk's API is kept."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.certificate import (
    certificate_is_current,
    certificate_names,
)

KEY = {"public_key_fingerprints": {"sha256": "aa"}}
CERTIFICATE = {**KEY, "expired": False, "subject_alt_name": ["DNS:a", "DNS:b"]}


@pytest.mark.parametrize(
    ("differing", "current"),
    [
        ({}, True),
        ({"expired": True}, False),
        ({"public_key_fingerprints": {"sha256": "bb"}}, False),
        ({"subject_alt_name": ["DNS:a"]}, False),
        ({"subject_alt_name": None}, False),
    ],
)
def test_a_certificate_is_kept_while_it_is_valid_for_its_key_and_names(differing, current):
    assert certificate_is_current(CERTIFICATE | differing, KEY, ["a", "b"]) is current


def test_a_certificate_names_each_address_once_and_load_balancers_only_on_aws():
    internal, addresses = ["nginx.ow.svc.cluster.local", "nginx"], ["10.0.0.1", "10.0.0.2"]
    assert certificate_names([], "nginx", "ow", "us-east-1", []) == ["*.us-east-1.elb.amazonaws.com", *internal]
    assert certificate_names(addresses[:1], "nginx", "ow", "", addresses) == internal + addresses
