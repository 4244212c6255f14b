"""Fixtures that several modules use, and what follows a failure."""

from __future__ import annotations

from contextlib import closing

import pytest

from tests.e2e.aws.api_only import account, endpoint, environment
from tests.e2e.aws.deadline import ADMINISTRATOR, create_policies
from tests.e2e.aws.eks_versions import PREVIOUS
from tests.e2e.harness.leaks import SUPER_USER_FILE, VERBOSE, Recording
from tests.e2e.harness.packaging import checkout, git_url, tarball
from tests.e2e.harness.planted_secrets import plant, served_tools
from tests.e2e.harness.sharing import Shared
from tests.e2e.harness.site import COMPLETE, QUICK_CHECKPOINTS, SHORT_DRAIN, running_site
from tests.e2e.services.backups import SMALL
from tests.e2e.services.builds import write_bundle
from tests.e2e.services.drivers import on_driver
from tests.e2e.services.writers import ENSEMBLE

__all__ = ["account", "checkout", "endpoint", "environment", "git_url", "tarball"]


_failed_modules: set[str] = set()


def pytest_runtest_logreport(report):
    if report.failed:
        _failed_modules.add(report.location[0])


def pytest_runtest_setup(item):
    """A failure ends its module, whose tests build on each other unless each has an empty account."""
    if item.location[0] in _failed_modules and "account" not in item.fixturenames:
        pytest.skip("an earlier test of this module has failed")


@pytest.fixture(scope="session")
def shared():
    with closing(Shared()) as one:
        yield one


@pytest.fixture(scope="module", autouse=True)
def _unshared_after_a_failure(request, shared):
    """The next module does not inherit what a failed test may have left broken."""
    failures = request.session.testsfailed
    yield
    if request.session.testsfailed > failures:
        shared.close()


@pytest.fixture(scope="session")
def deployed(shared, tmp_path_factory):
    """Returns a deployment with the given settings. Consecutive modules with the same settings share one.

    A setting can name addresses of the lab as `NET.4.10`. Keyword arguments are the lab's variables.
    With `recorded`, it has planted secrets, its runs are recorded, and the first one has -vvv and --diff.
    """

    def deploy(*settings, recorded=False, **lab_variables):
        def start(stack):
            root = tmp_path_factory.mktemp("shared")
            site = stack.enter_context(running_site("shared", root, f"backup_location={root}/backups", **lab_variables))
            site.settings = (*(one.replace("NET.", site.address("")) for one in settings), *site.settings)
            if recorded:
                site.recording = Recording.start(root / "recording", site.environment)
                tools = stack.enter_context(served_tools(root / "tools", site.address("0.1"), "helm"))
                plant(site.checkout, site.environment, tools)
            site.play("site.yml", *(VERBOSE if recorded else ())).succeeded()
            return site

        return shared.get((settings, recorded, lab_variables), start)

    return deploy


@pytest.fixture(scope="module")
def databases(deployed):
    """ZooKeeper and NDB alone, on stock images."""
    data_nodes = (
        "lambdafs_ndb_datanode_private_ips=NET.4.10,NET.4.11",
        "lambdafs_ndb_datanode_instance_type=r5.4xlarge",
    )
    return deployed(*SMALL, *data_nodes, PUBLISHED_AMIS="no")


@pytest.fixture(scope="module")
def complete(deployed):
    """Every tier."""
    return deployed(*COMPLETE, QUICK_CHECKPOINTS)


@pytest.fixture(scope="module")
def recorded(deployed):
    """The same with planted secrets."""
    site = deployed(*COMPLETE, QUICK_CHECKPOINTS, recorded=True)
    site.recording.add_generated(site.state, site.ssh(site.instance(ENSEMBLE[0]), f"sudo cat {SUPER_USER_FILE}"))
    return site


@pytest.fixture(scope="module")
def without_hopsfs(deployed):
    """λFS alone with one client, on a version of Kubernetes that can be upgraded."""
    tiers = ("lambdafs_zookeeper_count=1", "lambdafs_driver_hopsfs_count=0", "lambdafs_client_count=1")
    site = deployed(*COMPLETE, *tiers, QUICK_CHECKPOINTS, f"lambdafs_eks_version={PREVIOUS}")
    on_driver(site, "hdfs dfs -mkdir -p /kept")  # later runs skip the basic test, which takes minutes with a slow build
    return site


@pytest.fixture(scope="session")
def measured(tmp_path_factory):
    """Both systems in one zone. They have 26 vCPUs, so the quota leaves room for four clients or NameNodes."""
    with running_site("measured", tmp_path_factory.mktemp("measured"), *COMPLETE, VCPU_QUOTA="34") as site:
        site.shell(
            "ansible-playbook site.yml -e lambdafs_software=~/baseline",
            *("-e", f"lambdafs_software={write_bundle(site.state_root / 'baseline')}"),
        ).succeeded()
        yield site


@pytest.fixture(scope="module")
def switched(tmp_path_factory):
    """An empty account whose operator may set a deadline, and the settings of a deployment that is stopped."""
    # They exist only in EC2's API: a container has no disk to mount, so the data stays on its root file system
    volumes = (f"lambdafs_{tier}_data_volume_gib=8" for tier in ("zookeeper", "ndb_mgmd", "driver_lambdafs"))
    root = tmp_path_factory.mktemp("power")
    settings = (*COMPLETE, "lambdafs_zookeeper_count=1", SHORT_DRAIN, *volumes, f"backup_location={root}/backups")
    with running_site("power", root, *settings) as site:
        generated = site.shell(
            "ansible-playbook playbooks/iam_policy.yml -e lambdafs_stop_after=8h", environment=ADMINISTRATOR
        )
        create_policies(site.client("iam"), generated.succeeded().output)
        yield site
