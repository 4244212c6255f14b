"""Temporarily breaks each link between λFS's client and its servers."""

from __future__ import annotations

import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from lab.machines import podman
from tests.e2e.harness.site import Site
from tests.e2e.services.database import sql
from tests.e2e.services.drivers import DRIVER, HADOOP_CONF
from tests.e2e.services.openwhisk import Platform

ZOOKEEPER = "lambdafs-zookeeper-0"
ZNODES_EACH = 5
"""Of one NameNode deployment."""
PORT = 6000
"""The port on which the driver waits for NameNodes: λFS's default of serverless.tcp.port."""

Break = Callable[[Site], AbstractContextManager[object]]


@contextmanager
def hidden_ndbinfo(site: Site) -> Iterator[None]:
    """The file systems' account cannot query NDB's memory usage."""
    sql(site, "REVOKE SELECT ON ndbinfo.* FROM hops")
    try:
        yield
    finally:
        sql(site, "GRANT SELECT ON ndbinfo.* TO hops")


@contextmanager
def missing_action(site: Site) -> Iterator[None]:
    """One deployment's action is missing from OpenWhisk."""
    Platform(site).send("DELETE", "/api/v1/namespaces/_/actions/namenode3")
    try:
        yield
    finally:
        site.play("site.yml", "--tags", "namenodes").succeeded()  # also stops the NameNodes of the deleted action


@contextmanager
def blocked_port(site: Site) -> Iterator[None]:
    """No NameNode can connect to the driver."""
    identity, _address = site.instance(DRIVER)
    (container,) = podman.podman("ps", "--quiet", "--filter", f"label={podman.INSTANCE_LABEL}={identity}").split()
    process = podman.podman("inspect", "--format", "{{.State.Pid}}", container).strip()

    def rule(action: str) -> None:
        filtered = ["INPUT", "--protocol", "tcp", "--dport", str(PORT), "--jump", "REJECT"]
        subprocess.run(["nsenter", f"--net=/proc/{process}/ns/net", "iptables", action, *filtered], check=True)

    rule("--insert")
    try:
        yield
    finally:
        rule("--delete")


@contextmanager
def wrong_password(site: Site) -> Iterator[None]:
    """The driver's file has the wrong database password."""
    driver = site.instance(DRIVER)
    file = f"{HADOOP_CONF}/ndb-config.properties"
    site.ssh(driver, f"sudo cp --preserve=all {file} {file}.kept")
    site.ssh(driver, f"sudo sed -i 's/^\\(io.hops.metadata.ndb.mysqlserver.password\\)=.*/\\1=wrong/' {file}")
    try:
        yield
    finally:
        site.ssh(driver, f"sudo mv {file}.kept {file}")
