# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hadoop's three configuration files, as the module hadoop_config takes them and reports on them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..common.java_value import as_text
from .hadoop_properties import NDB_CONFIG, hadoop_properties

NAMES = {"hdfs_site": "hdfs-site.xml", "core_site": "core-site.xml", "ndb_config": NDB_CONFIG}


def hadoop_files(
    facts: dict[str, Any], role: str, directory: str, extra: Mapping[str, Any], group: str = "", only_user: str = ""
) -> list[dict[str, Any]]:
    """Return the `path`, `format`, `properties` and `overrides` of each file.

    Args:
        facts: as for `hadoop_properties`. Only the facts that the role needs are read, since Ansible computes each
            on first use.
        role: as for `hadoop_properties`.
        directory: where the files are stored.
        extra: the user's properties, by kind of file. One that is null is neither overridden nor managed.
        group: the group that may read the database password and λFS's key. With it, each file gets its permissions.
        only_user: the user that may read them in place of that group, which may have other members.
    """
    files = []
    # The basic test runs as root in a user namespace, where it reads another user's file only through the group root
    private = {"mode": "0640", **({"owner": only_user} if only_user else {"group": group})}
    for kind, name in NAMES.items():
        secret = kind == "ndb_config" or (kind == "hdfs_site" and role != "hopsfs")
        given = extra.get(kind) or {}
        unmanaged = {key for key in given if given[key] is None}
        managed = hadoop_properties(facts, kind, role)
        file: dict[str, Any] = {
            "path": f"{directory}/{name}",
            "format": "properties" if kind == "ndb_config" else "xml",
            "properties": {key: value for key, value in managed.items() if key not in unmanaged},
            "overrides": {key: as_text(given[key]) for key in sorted(given) if key not in unmanaged},
        }
        if group:
            file.update({"owner": "root", "group": "root", "mode": "0644", **(private if secret else {})})
        files.append(file)
    return files


def hadoop_drift(differing: Mapping[str, Sequence[str]]) -> list[str]:
    """Return one message for each file that has drifted, given the names of the differing properties by path."""
    return [f"{path} differs from the deployment in {', '.join(names)}" for path, names in differing.items() if names]
