# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the addresses of a file system's servers from a VM's configuration files."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from ..common.advice import file_advice
from ..ndb.sql_connection import DATABASE_NAME, Login
from .hadoop_config import ConfigError, read_config
from .hadoop_files import UnreadableFile, parse
from .hadoop_properties import KEY_PROPERTY

HDFS_SITE = "hdfs-site.xml"
NDB_CONFIG = "ndb-config.properties"
_DRIVER_CONFIG = "dfs.storage.driver.configfile"
_CLUSTERJ = "com.mysql.clusterj"
_MYSQL = "io.hops.metadata.ndb.mysqlserver"


class WrongConfig(Exception):
    """A file is missing or malformed, or a property has no usable value."""


@dataclass(frozen=True)
class DatabaseConfig:
    """How the file system reaches its metadata.

    `connectstring` lists the NDB management servers, `database` is a plain identifier, and `path` is the source file.
    """

    path: str
    connectstring: str
    database: str
    host: str
    port: int
    user: str
    password: str = field(repr=False)

    def login(self, ca: str = "", timeout: int = 10) -> Login:
        """The login for the SQL node, over TLS."""
        return Login("", self.host, self.port, self.user, self.password, ca, timeout)


@dataclass(frozen=True)
class ClientConfig:
    """The settings that the λFS client reads from `hdfs-site.xml`.

    `deployments` counts all NameNode deployments, including fault-tolerant ones. `zookeeper` lists `host:port`.
    `endpoint` is the URL of an action without its number. `tcp_port` is the first port that the client tries.
    `key` is what it sends to the NameNodes.
    """

    deployments: int
    zookeeper: tuple[str, ...]
    endpoint: str
    tcp_enabled: bool
    tcp_port: int
    key: str = field(default="", repr=False)


def read_file(path: Path, file_format: str) -> dict[str, str]:
    """The properties of a file.

    Raises:
        WrongConfig: there is no such file, or it is not of this format.
    """
    try:
        text = read_config(path, file_format)
        if text is None:
            raise WrongConfig(f"{path} is missing, expected the file: run the configure stage")
        return parse(text, file_format)
    except (ConfigError, OSError, UnreadableFile) as error:
        advice = file_advice(error, "correct it")
        raise WrongConfig(f"{path} cannot be read ({error}), expected {file_format}: {advice}") from error


def ndb_config_path(conf_dir: Path, hdfs_site: Mapping[str, str]) -> Path:
    """The path of the storage driver's file, from `hdfs-site.xml`; a relative path is on the class path."""
    return conf_dir / (hdfs_site.get(_DRIVER_CONFIG) or NDB_CONFIG)


def database_config(path: Path, properties: Mapping[str, str]) -> DatabaseConfig:
    """The storage driver's settings.

    Raises:
        WrongConfig: a setting is missing, or the database name or the port is invalid.
    """
    database = _required(path, properties, f"{_CLUSTERJ}.database")
    if not DATABASE_NAME.fullmatch(database):
        raise WrongConfig(f"{path}: {_CLUSTERJ}.database is {database!r}, expected letters, digits and _: correct it")
    return DatabaseConfig(
        str(path),
        _required(path, properties, f"{_CLUSTERJ}.connectstring"),
        database,
        _required(path, properties, f"{_MYSQL}.host"),
        _number(path, properties, f"{_MYSQL}.port", 3306, 1, 65535),
        _required(path, properties, f"{_MYSQL}.username"),
        _required(path, properties, f"{_MYSQL}.password"),
    )


def client_config(path: Path, properties: Mapping[str, str]) -> ClientConfig:
    """Parse the λFS client's settings. Fault-tolerant deployments are counted unless they are disabled.

    Raises:
        WrongConfig: a property is missing, or has no value that can be used.
    """
    deployments = _number(path, properties, "serverless.deployments.max", None, 1, 10000)
    if properties.get("serverless.use-fault-tolerant-deployments", "true").strip().lower() == "true":
        deployments += _number(path, properties, "serverless.num-fault-tolerant-deployments", 2, 0, 10000)
    servers = _required(path, properties, "serverless.zookeepers.hosts").split(",")
    return ClientConfig(
        deployments,
        tuple(server.strip() for server in servers if server.strip()),
        _required(path, properties, "serverless.endpoint"),
        properties.get("serverless.tcp.enabled", "true").strip().lower() == "true",
        _number(path, properties, "serverless.tcp.port", 6000, 1, 65535),
        properties.get(KEY_PROPERTY, ""),
    )


def read_database_config(conf_dir: Path) -> DatabaseConfig:
    """The storage driver's settings of a configuration directory.

    Raises:
        WrongConfig: see `read_file` and `database_config`.
    """
    path = ndb_config_path(conf_dir, read_file(conf_dir / HDFS_SITE, "xml"))
    return database_config(path, read_file(path, "properties"))


def read_client_config(conf_dir: Path) -> ClientConfig:
    """Read the λFS client's settings from a configuration directory.

    Raises:
        WrongConfig: see `read_file` and `client_config`.
    """
    path = conf_dir / HDFS_SITE
    return client_config(path, read_file(path, "xml"))


def _required(path: Path, properties: Mapping[str, str], name: str) -> str:
    value = properties.get(name, "").strip()
    if not value:
        raise WrongConfig(f"{path}: {name} is not set, expected a value: run the configure stage")
    return value


def _number(
    path: Path, properties: Mapping[str, str], name: str, default: int | None, smallest: int, largest: int
) -> int:
    text = properties.get(name, "").strip() or ("" if default is None else str(default))
    if not text.isdecimal() or not smallest <= int(text) <= largest:
        raise WrongConfig(
            f"{path}: {name} is {text or 'not set'}, expected {smallest} to {largest}: run the configure stage"
        )
    return int(text)
