"""NDB from MySQL's APT repository, whose key expires and whose versions move on.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from tests.e2e.harness.site import QUICK_CHECKPOINTS, running_site
from tests.e2e.services.backups import BACKUP, DATA_NODES, RESTORE, SMALLEST
from tests.e2e.services.database import MANAGER

pytestmark = pytest.mark.e2e


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    root = tmp_path_factory.mktemp("packages")
    settings = (*SMALLEST, QUICK_CHECKPOINTS, f"backup_location={root}/backups")
    with running_site("packages", root, *settings, PUBLISHED_AMIS="no") as created:
        created.lab("ndb-packages")
        created.play("site.yml").succeeded()
        yield created


def test_an_expired_repository_key_does_not_stop_a_run_that_installs_nothing(site):
    """The drill below installs a package on this VM, for which it gets the valid key again."""
    vm, keyring = site.instance(DATA_NODES[1]), "/etc/apt/keyrings/mysql.asc"
    site.ssh(vm, "sudo apt-get install --yes --no-install-recommends gpg-agent")
    gpg = "gpg --batch --faked-system-time 20200101T000000"
    site.ssh(vm, f"{gpg} --passphrase '' --quick-generate-key expired ed25519 sign 2y")
    site.ssh(vm, f"{gpg} --armor --export | sudo tee {keyring}")
    result = site.play("site.yml", "--tags", "ndb", "-e", "ndb_common_apt_key=http://127.0.0.1:9/none")
    assert result.succeeded().changed_hosts == {DATA_NODES[1]: 1}
    site.ssh(vm, "sudo apt-get update --error-on=any")


def ndb_servers(site, *vms):
    """The package version of each NDB server that runs on the VMs, or `deleted` if its binary was replaced."""
    script = """for pid in $(pgrep -x 'ndbmtd|ndb_mgmd|mysqld'); do
        package=$(dpkg --search "$(sudo readlink /proc/$pid/exe)" | cut -d: -f1)
        dpkg-query --show --showformat '${Version}\\n' "${package:-none}" || echo deleted
    done"""
    return {line.partition("-")[0] for vm in vms for line in site.ssh(site.instance(vm), script).split()}


@pytest.fixture(scope="module")
def versions(site):
    """The version of the cluster, and the one that has replaced it in the repository."""
    (installed,) = ndb_servers(site, MANAGER, *DATA_NODES)
    series, _dot, patch = installed.rpartition(".")
    site.lab("ndb-packages", f"{series}.{int(patch) + 1}")
    return installed, f"{series}.{int(patch) + 1}"


def test_a_drill_passes_after_the_repository_has_moved_on(site, versions):
    installed, offered = versions
    new, of_earlier_release = (site.instance(name) for name in DATA_NODES)
    site.ssh(of_earlier_release, "sudo apt-get purge --yes mysql-cluster-community-client")
    site.play(BACKUP).succeeded()
    site.play(RESTORE, "--tags", "drill", "-e", f"ndb_common_package_version={offered}").succeeded()
    assert installed in site.ssh(new, "dpkg-query --show mysql-cluster-community-client")
    assert ndb_servers(site, *DATA_NODES) == {installed}


def test_a_version_that_is_gone_is_reported_before_a_vm_is_added_and_the_advice_works(site, versions):
    installed, offered = versions
    grown = replace(site, settings=(*site.settings, "lambdafs_ndb_sql_count=1"))
    only_ndb = ("--tags", "provision,ndb")
    grown.play("site.yml", *only_ndb).rejected(installed, offered, "ndb_common_package_version", "upgrade.yml")

    raised = ("-e", f"ndb_common_package_version={offered}")
    assert "upgrade.yml" in grown.play("site.yml", *only_ndb, *raised).succeeded().warnings
    assert ndb_servers(grown, MANAGER, *DATA_NODES) == {installed}

    grown.play("playbooks/upgrade.yml", "--tags", "ndb", *raised).succeeded()
    assert ndb_servers(grown, MANAGER, *DATA_NODES, "ndb-sql-node-0") == {offered}
    grown.play("playbooks/upgrade.yml", "--tags", "ndb", *raised).unchanged()
