# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The database of each file system, which a deployment remembers in its records.

λFS and HopsFS take each other's subtree locks for those of a dead NameNode, so a new deployment has two databases.
Deployments up to release 0.10.0 have no record, and share one database unless a setting says otherwise.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..settings.omissions import DATABASES
from .records import records_of

Databases = Mapping[str, str]
"""The name of the database, by file system."""

TAG = "Databases:lambdafs.cluster"
_NEW_HOPSFS_DATABASE = "hopsfs_metadata"
_VALUE = re.compile(" ".join(rf"{system}=(?P<{system}>\w+)" for system in DATABASES))


def database_tags(databases: Databases) -> dict[str, str]:
    """The record of these databases."""
    return {TAG: " ".join(f"{system}={databases[system]}" for system in DATABASES)}


def recorded_databases(tags: Mapping[str, str]) -> dict[str, str]:
    """The databases in the records. A damaged record counts as none, so that NDB is compared with the settings."""
    found = _VALUE.fullmatch(tags.get(TAG, ""))
    return found.groupdict() if found else {}


def default_databases(tags: Mapping[str, str], is_new: bool) -> dict[str, str]:
    """The databases that take the place of the roles' defaults."""
    return recorded_databases(tags) or ({"hopsfs": _NEW_HOPSFS_DATABASE} if is_new else {})


def database_options(databases: Databases) -> str:
    """The command line options that select these databases."""
    return " ".join(f"-e {DATABASES[system]}={name}" for system, name in databases.items())


def record_databases(task: Any) -> dict[str, Any]:
    """The result of the module _deployment_databases.

    Raises:
        AnsibleAWSError: EC2 refuses a request, or the group has no room for the tag.
    """
    records, databases = records_of(task), task.params["databases"]
    if records is None or (before := recorded_databases(records.tags)) == databases:
        return {"changed": False}
    if len({*records.tags, TAG}) > records.room:
        raise AnsibleAWSError(
            f"{records.name} has {records.room} tags, expected room to record the databases: remove one of your own "
            "tags from it and from lambdafs_tags, and repeat this command"
        )
    if not task.check_mode:
        records.add(database_tags(databases))
    return {"changed": True, "diff": {"before": before, "after": databases}}
