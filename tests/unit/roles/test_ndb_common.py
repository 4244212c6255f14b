"""How ndb_common parses MySQL's repository: its key, as GnuPG lists it, and its release file."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.role_checks import (
    is_valid_key,
    repository_key_problems,
)

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

KEY = "BCA43417C3B485DD128EC6D4B7B3B788A8D3785C"
LISTED = (
    "pub:{}:4096:1:B7B3B788A8D3785C:1666626152:1761234152::-:::sc::::::23::0:\nfpr:::::::::{}:\nuid:-::::1::2::x:\n"
)
RELEASE = """\
Origin: MySQL
Suite: noble
Architectures: amd64 i386
Components: mysql-8.4-lts mysql-cluster-8.0 mysql-cluster-8.4-lts
Description: x
"""


@pytest.mark.parametrize(
    ("listed", "good"),
    [
        (LISTED.format("-", KEY), True),
        (LISTED.format("", KEY), True),
        (LISTED.format("e", KEY), False),
        (LISTED.format("r", KEY), False),
        (LISTED.format("-", KEY[::-1]), False),
        ("", False),
    ],
    ids=["valid", "unknown trust", "expired", "revoked", "another", "no key"],
)
def test_a_key_is_valid_until_it_expires(listed: str, good: bool) -> None:
    assert is_valid_key(listed, KEY) is good
    assert len(list(repository_key_problems(listed, KEY, "https://a/key", "https://a/apt"))) == (not good)


def test_a_download_with_a_further_key_is_rejected() -> None:
    (problem,) = repository_key_problems(
        LISTED.format("-", KEY) + LISTED.format("-", KEY[::-1]), KEY, "https://a/key", ""
    )
    assert KEY[::-1] in problem


@pytest.mark.parametrize(
    ("architecture", "content", "missing"),
    [("amd64", RELEASE, []), ("arm64", RELEASE, ["arm64"]), ("amd64", "Not found", ["amd64", "mysql-cluster-8.4-lts"])],
)
def test_the_release_file_lists_architectures_and_components(
    architecture: str, content: str, missing: list[str]
) -> None:
    tasks = DataLoader().load_from_file(str(ROOT / "roles/ndb_common/tasks/repository.yml"), trusted_as_template=True)
    seen = {"__ndb_common_host": {"architecture": architecture}, "__ndb_common_release": {"content": content}}
    found = Roles("settings", "ndb_common", **seen, **tasks[1]["vars"])
    assert found.value("__ndb_common_wanted | difference(__ndb_common_found) | sort") == missing
