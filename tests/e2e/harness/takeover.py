"""The data that a newer release must keep when it takes over a deployment."""

from __future__ import annotations

from typing import Any

from tests.e2e.aws.scaling import identities, running
from tests.e2e.harness.site import Site
from tests.e2e.services.database import DATABASE, password_file, sql
from tests.e2e.services.drivers import on_driver
from tests.e2e.services.openwhisk import Platform

FILES = ("/kept/one", "/kept/deeper/two")
CREATE_FILES = f"hdfs dfs -mkdir -p /kept/deeper && hdfs dfs -touchz {' '.join(FILES)}"


def contents(site: Site) -> dict[str, Any]:
    """What a takeover must keep."""
    platform = Platform(site)
    return {
        "instances": identities(running(site)),
        "inodes": sql(site, f"SELECT * FROM {DATABASE}.hdfs_inodes ORDER BY id"),  # noqa: S608
        "file system id": sql(site, f"SELECT value FROM {DATABASE}.hdfs_variables WHERE id = 4"),  # noqa: S608
        "password": password_file(site).read_text(encoding="utf-8"),
        "OpenWhisk's keys": {name: key for name, key in platform.keys.items() if name != "namenode"},  # new in 0.10.0
        "actions": sorted(platform.actions()),
    }


def volumes(site: Site) -> set[str]:
    """The claims that hold data. etcd stores none in its own, which is removed with the scheduler."""
    claims = [claim["metadata"] for claim in Platform(site).kubectl("get", "pvc")["items"]]
    return {claim["uid"] for claim in claims if claim["name"] != "owdev-etcd-pvc"}


def assert_serves_files(site: Site) -> None:
    """The file system lists the old files and accepts a new one."""
    listed = on_driver(site, "hdfs dfs -touchz /kept/new && hdfs dfs -ls /kept /kept/deeper")
    assert [path for path in (*FILES, "/kept/new") if path not in listed] == []
