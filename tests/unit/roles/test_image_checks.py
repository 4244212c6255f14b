"""AMIs without the required packages are rejected before instances are launched from them."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

UBUNTU = "ubuntu/images/hvm-ssd-gp3/ubuntu-{}-{}-server-20260901"


def passes(role: str, **images: dict[str, str]) -> bool:
    task, *_others = DataLoader().load_from_file(str(ROOT / f"roles/{role}/tasks/image.yml"), trusted_as_template=True)
    account = {"launching": list(images)}
    found = Roles("settings", role, preflight_images=images, _preflight_account=account, **task.get("vars", {}))
    given: Any = task["ansible.builtin.assert"]["that"]
    conditions = " and ".join(f"({condition})" for condition in task.get("when", ["true"]))
    return bool(found.value(f"({given}) if {conditions} else true"))


@pytest.mark.parametrize(
    ("name", "passed"),
    [
        (UBUNTU.format("jammy-22.04", "amd64"), False),
        (UBUNTU.format("noble-24.04", "amd64"), True),
        ("zookeeper of the company", True),
    ],
)
def test_the_zookeeper_of_ubuntu_2204_is_too_old(name: str, passed: bool) -> None:
    assert passes("zookeeper", zookeeper={"name": name, "architecture": "amd64"}) is passed


@pytest.mark.parametrize(
    ("architecture", "name", "passed"),
    [
        ("arm64", UBUNTU.format("noble-24.04", "arm64"), False),
        ("x86_64", UBUNTU.format("noble-24.04", "amd64"), True),
        ("arm64", "ndb of the company", True),
    ],
)
def test_mysql_has_no_packages_for_arm(architecture: str, name: str, passed: bool) -> None:
    other = {"name": UBUNTU.format("noble-24.04", "arm64"), "architecture": "arm64"}
    assert passes("ndb_common", ndb_mgmd={"name": name, "architecture": architecture}, zookeeper=other) is passed


@pytest.mark.parametrize(
    ("launching", "given", "tiers"),
    [
        (["zookeeper", "ndb_mgmd", "ndb_sql"], {}, ["ndb_sql"]),
        (["ndb_mgmd"], {"ndb_common_install_method": "package"}, ["ndb_mgmd"]),
        (["ndb_sql"], {"ndb_common_archive": "/ndb.tar.gz"}, []),
        ([], {}, []),
    ],
)
def test_only_new_instances_that_install_packages_need_mysqls_key(
    launching: list[str], given: dict[str, str], tiers: list[str]
) -> None:
    stock = {"name": UBUNTU.format("noble-24.04", "amd64")}
    images = {"zookeeper": stock, "ndb_mgmd": {"name": "ndb of the company"}, "ndb_sql": stock}
    role = Roles(
        "settings", "ndb_common", preflight_images=images, _preflight_account={"launching": launching}, **given
    )
    assert role.value("__ndb_common_package_images | map(attribute='key')") == tiers
