# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives a configured λFS client the NameNodes' key."""

from __future__ import annotations

import stat
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .hadoop_config import write_file
from .hadoop_properties import KEY_PROPERTY, NDB_CONFIG

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


def write_key(module: AnsibleModule, hadoop_home: str, key: str) -> dict[str, Any]:
    """Set the key in hdfs-site.xml, which gets the permissions of the file with the database password.

    Raises:
        ConfigError: the file cannot be read.
    """
    model = Path(hadoop_home, "etc/hadoop", NDB_CONFIG)
    if not (hadoop_home and model.is_file()):
        return {"changed": False}
    found = model.stat()
    file = {"path": str(model.with_name("hdfs-site.xml")), "format": "xml", "properties": {KEY_PROPERTY: key}}
    mode = stat.S_IMODE(found.st_mode) & ~stat.S_IRWXO
    result = write_file(module, {**file, "owner": str(found.st_uid), "group": str(found.st_gid), "mode": mode})
    # The other properties may hold secrets that this module does not know
    sides = {side: _key_line(result["diff"][side]) for side in ("before", "after")}
    return {"changed": result["changed"], "diff": {**result["diff"], **sides}}


def _key_line(text: str) -> str:
    return "".join(line for line in text.splitlines(keepends=True) if line.startswith(f"{KEY_PROPERTY}="))
