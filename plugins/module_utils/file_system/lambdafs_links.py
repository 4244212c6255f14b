# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turns probe results into one message for each broken connection that the λFS client depends on."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ..common.advice import abridged
from ..ndb.management import View
from .hopsfs_client_config import ClientConfig, DatabaseConfig
from .hopsfs_namespace import Namespace

NAMES_SHOWN = 5
CONFIGURE = "run the configure stage"
# MySQL errors that mean that the account or the database does not match the configuration file
LOGIN_DENIED = frozenset({1045, 1698, 3118, 3159})
DATABASE_DENIED = frozenset({1044, 1049, 1142})


@dataclass(frozen=True)
class Fault:
    """A broken link: what was found, what was expected, and what to do."""

    link: str
    found: str
    expected: str
    advice: str

    def __str__(self) -> str:
        return f"link '{self.link}': found {self.found}, expected {self.expected}: {self.advice}"


def some(names: Sequence[str], shown: int = NAMES_SHOWN) -> str:
    """The first names, and the number of remaining ones."""
    return abridged(names, shown)


def config_fault(config: ClientConfig, deployments: int) -> list[Fault]:
    """A fault if the client's number of deployments differs from the cluster's."""
    if config.deployments == deployments:
        return []
    return [
        Fault(
            "driver → its configuration",
            f"serverless.deployments.max for {config.deployments} deployments",
            f"{deployments}",
            CONFIGURE,
        )
    ]


def zookeeper_fault(server: str, problem: str) -> list[Fault]:
    """A fault if no session could be opened; `problem` is empty on success."""
    if not problem:
        return []
    return [
        Fault(
            f"driver → ZooKeeper {server}",
            problem,
            "a session",
            "start the server, and allow its port in the security group",
        )
    ]


def tree_fault(wanted: Sequence[str], existing: Collection[str]) -> list[Fault]:
    """Znodes of the deployments that are missing."""
    missing = [path for path in wanted if path not in existing]
    if not missing:
        return []
    return [
        Fault(
            "driver → ZooKeeper's tree",
            f"no {some(missing)}",
            f"all {len(wanted)} znodes of the deployments",
            "run --tags namenodes",
        )
    ]


def management_fault(view: View) -> list[Fault]:
    """A fault if a management server does not respond, or its cluster has no started data node."""
    link = f"driver → NDB management server {view.address}"
    if not view.answers:
        return [Fault(link, view.detail, "a response", "start ndb_mgmd, and allow its port in the security group")]
    data_nodes = [node for node in view.nodes if node.kind == "datanode"]
    if any(node.started for node in data_nodes):
        return []
    return [Fault(link, f"0 of {len(data_nodes)} data nodes started", "a running cluster", "start the data nodes")]


def login_fault(config: DatabaseConfig, number: int, text: str) -> list[Fault]:
    """A fault for an SQL node that rejects the configured account or is unreachable.

    Args:
        config: the settings in the file.
        number: MySQL's error number.
        text: its message.
    """
    link = f"driver → mysqld {config.host}:{config.port}"
    if number in LOGIN_DENIED:
        expected = f"a login as {config.user} with the password of {config.path}"
        return [
            Fault(link, text, expected, f"{CONFIGURE}, which sets the same password for the account and in the file")
        ]
    if number in DATABASE_DENIED:
        return [Fault(link, text, f"access to database {config.database} for {config.user}", CONFIGURE)]
    return [Fault(link, text, "a login", "start mysqld, and allow its port in the security group")]


def namespace_fault(config: DatabaseConfig, namespace: Namespace) -> list[Fault]:
    """A database without tables, or one that was never formatted."""
    link = f"driver → mysqld {config.host}:{config.port}"
    if namespace.missing:
        tables = [f"{config.database}.{name}" for name in namespace.missing]
        return [Fault(link, f"no table {some(tables)}", "the metadata schema", CONFIGURE)]
    if not namespace.formatted:
        return [Fault(link, f"database {config.database} not formatted", "a formatted one", "run --tags driver")]
    return []


def memory_fault(config: DatabaseConfig, text: str) -> Fault:
    """A fault for an account that cannot read ndbinfo; `text` is the server's message."""
    return Fault(
        f"NameNodes → ndbinfo of mysqld {config.host}:{config.port}",
        text,
        f"SELECT on ndbinfo for {config.user}, without which no NameNode starts",
        "run --tags ndb",
    )


def action_faults(problems: Mapping[str, str]) -> list[Fault]:
    """Faults for deployments that did not respond correctly, grouped by problem.

    Args:
        problems: the problem by action name; empty for a healthy action.
    """
    by_problem: dict[str, list[str]] = {}
    for name, problem in problems.items():
        if problem:
            by_problem.setdefault(problem, []).append(name)
    return [
        Fault(
            f"driver → OpenWhisk action {some(names)}",
            problem,
            "a response from a NameNode",
            _action_advice(problem),
        )
        for problem, names in by_problem.items()
    ]


def is_no_answer(problem: str) -> bool:
    """Whether the OpenWhisk API did not respond at all."""
    return problem.startswith("no response from ")


def _action_advice(problem: str) -> str:
    if "HTTP 404" in problem:
        return "run --tags namenodes"
    if "HTTP 401" in problem:
        return "run site.yml, which gives clients and NameNodes the same key in serverless.openwhisk.auth"
    if is_no_answer(problem):
        return "run the configure stage to correct serverless.endpoint, or check the load balancer and nginx"
    return "check the NameNodes' logs, and their configuration in the Secret of the Helm release"


def callback_fault(address: str, port: int, connected: int, answered: int, timeout: float) -> list[Fault]:
    """A fault if NameNodes responded but did not connect to the client.

    Args:
        address: the driver's own address.
        port: the TCP port that it listened on.
        connected: number of connections received.
        answered: how many NameNodes should have connected.
        timeout: seconds waited after the last response.
    """
    if connected >= answered:
        return []
    return [
        Fault(
            f"NameNode → driver {address}:{port}",
            f"{connected} connections from {answered} NameNodes within {timeout:g} s",
            "one from each",
            f"allow TCP port {port} from the EKS nodes in the driver's security group and firewall",
        )
    ]


def ports_fault(address: str, first: int, last: int) -> Fault:
    """A fault for a driver that has no free port to listen on."""
    return Fault(
        f"NameNode → driver {address}:{first}",
        f"no free TCP port from {first} to {last}",
        "one that the client can listen on",
        "stop the processes that use these ports, or change serverless.tcp.port",
    )


def namenode_fault(address: str, problem: str) -> list[Fault]:
    """A fault if a HopsFS NameNode does not accept connections; `problem` is empty on success."""
    if not problem:
        return []
    advice = "run site.yml, which sets up its service and the security group"
    return [Fault(f"driver → HopsFS NameNode {address}", problem, "a connection", advice)]
