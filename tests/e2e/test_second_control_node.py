"""A deployment that two control nodes share, one with each half of the lock: with other versions of all of Ansible."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest

from tests.e2e.site import CHECKOUT, ONLY_ZOOKEEPER, SECOND, Site, program, running_site

pytestmark = pytest.mark.e2e

COMPOSED = ("instance_id", "lambdafs_cluster", "lambdafs_component", "lambdafs_index", "private_ip_address")


@pytest.fixture(scope="module")
def first(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    with running_site("second", "10.15.0.0/16", tmp_path_factory.mktemp("second"), *ONLY_ZOOKEEPER) as made:
        yield made


@pytest.fixture(scope="module")
def second(first: Site) -> Site:
    """The newest Ansible, without the accelerator."""
    site = first.with_second_ansible()
    site.environment["LAMBDAFS_ACCELERATOR"] = "off"
    return site


def version(ansible: str) -> tuple[int, ...]:
    """The version of ansible-core that a program of it belongs to."""
    shown = subprocess.run([ansible, "--version"], capture_output=True, text=True, check=True).stdout
    return tuple(int(part) for part in shown.partition("[core ")[2].partition("]")[0].split(".")[:2])


def inventory(ansible_inventory: str, site: Site) -> dict[str, Any]:
    """Members of each group, and what the inventory composes for each host."""
    listed = json.loads(
        subprocess.run(
            [ansible_inventory, "--list"],
            cwd=CHECKOUT,
            env=site.environment,
            capture_output=True,
            text=True,
            check=True,
        ).stdout
    )
    hosts = listed.pop("_meta")["hostvars"]
    groups = {name: sorted(group.get("hosts", [])) for name, group in listed.items()}
    return {"groups": groups, "hosts": {host: {key: hosts[host][key] for key in COMPOSED} for host in hosts}}


def test_their_versions_differ() -> None:
    assert version(str(SECOND / "ansible")) != version(program("ansible"))


def test_what_one_has_made_the_other_leaves_as_it_is(first: Site, second: Site) -> None:
    second.play("site.yml").succeeded()
    assert set(first.play("site.yml").succeeded().changed.values()) == {0}
    assert set(second.play("site.yml").succeeded().changed.values()) == {0}


def test_both_see_the_same_vms(first: Site, second: Site) -> None:
    seen = inventory(program("ansible-inventory"), first)
    assert len(seen["groups"]["zookeeper"]) == 3
    assert inventory(str(SECOND / "ansible-inventory"), second) == seen
