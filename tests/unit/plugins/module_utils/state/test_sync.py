# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import random

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.sync import (
    LONGEST,
    Plan,
    TooLong,
    decode,
    digest,
    encode,
    is_shared,
    plan,
)


@pytest.mark.parametrize(
    ("name", "shared"),
    [
        ("ndb_password", True),
        ("openwhisk/tls.key", True),
        ("vm_ssh_key.pub", True),
        ("known_hosts", False),
        ("known_hosts.old", False),
        ("kubeconfig", False),
        ("benchmarks/1/manifest.json", False),
        ("experiments/clients/figure.png", False),
        ("monitoring/prometheus.yml", False),
        (".synced.json", False),
        ("lock", False),
    ],
)
def test_files_that_a_control_node_regenerates_are_not_shared(name: str, shared: bool) -> None:
    assert is_shared(name) is shared


@pytest.mark.parametrize(
    ("folder", "store", "agreed", "expected"),
    [
        (b"a", None, None, Plan(send=["f"])),
        (None, b"a", None, Plan(fetch=["f"])),
        (None, b"a", b"a", Plan(fetch=["f"])),
        (b"a", b"a", None, Plan()),
        (b"new", b"old", b"old", Plan(send=["f"])),
        (b"old", b"new", b"old", Plan(fetch=["f"])),
        (b"mine", b"yours", b"old", Plan(torn=["f"])),
        (b"mine", b"yours", None, Plan(torn=["f"])),
    ],
)
def test_the_side_that_changed_wins(
    folder: bytes | None, store: bytes | None, agreed: bytes | None, expected: Plan
) -> None:
    found = plan(
        {} if folder is None else {"f": folder},
        {} if store is None else {"f": store},
        {} if agreed is None else {"f": digest(agreed)},
    )
    assert found == expected


def test_any_content_survives_a_round_trip() -> None:
    probability = random.Random(20261218)  # noqa: S311
    pieces = [b"{{ssm:other}}", b"zlib:", b"\r\n", b"\xff\x00", "λFS".encode(), b"password", b" ", b"x" * 900]
    for _ in range(500):
        content = b"".join(probability.choices(pieces, k=probability.randrange(9)))
        value = encode("file", content)
        assert decode(value) == content
        assert value.strip() and "{{" not in value and len(value) <= LONGEST


def test_a_password_is_readable_in_the_store() -> None:
    assert encode("ndb_password", b"s3cret") == "s3cret"


def test_a_file_that_no_parameter_can_hold_is_reported() -> None:
    with pytest.raises(TooLong, match=r"core has 20000 bytes.*expected at most 8192"):
        encode("core", bytes(random.Random(1).choices(range(256), k=20000)))  # noqa: S311


def test_the_checkout_of_the_chart_is_not_shared_but_the_keys_beside_it_are():
    assert [is_shared(f"openwhisk/{name}") for name in ("chart/.git/HEAD", "keys.json")] == [False, True]
