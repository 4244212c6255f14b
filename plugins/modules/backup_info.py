# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of backup_info, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_info
version_added: 0.2.0
short_description: List, verify or open the backups of a deployment
description:
  - Does not require a database or a VM.
  - Fails if the backup is damaged or belongs to another deployment. Warns if other backups are damaged.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  query:
    description:
      - V(list) describes all backups.
      - V(verify) reads every file of one backup, and compares it with its checksum. It also checks that each data
        node's part has all files of that node.
      - V(open) verifies the small files of one backup, makes them available on the control node, and plans its restore.
    type: str
    choices: [list, verify, open]
    default: list
  name:
    description:
      - Name of the backup.
      - If empty, the newest backup is used, whatever its name. The task fails if that is a regular backup that has lost
        more than half of the rows.
      - With O(query=open) it also fails if the newest backup has no timestamp name, or has another origin although
        this origin has backups.
    type: str
    default: ""
  data_nodes:
    description: The data nodes that will load the parts. Used to compute RV(shares).
    type: list
    elements: dict
    default: []
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._backup_store
"""

EXAMPLES = r"""
- name: Verify the newest backup
  lambdafs.cluster.backup_info:
    query: verify
    store: {location: "s3://backups", cluster: lambdafs, staging_dir: /var/tmp/lambdafs-backups, region: us-east-1}
"""

RETURN = r"""
lines:
  description: A heading followed by one line per backup, newest last.
  returned: with O(query=list)
  type: list
  elements: str
newest:
  description: One line with the age of the deployment's newest complete backup, or that it has none.
  returned: with O(query=list)
  type: str
  version_added: 0.10.0
name:
  description: Name of the backup.
  returned: unless O(query=list)
  type: str
summary:
  description: Location, time and content of the backup.
  returned: unless O(query=list)
  type: str
directory:
  description: Directory on the control node that contains RV(files). For S3, it lasts until the end of the run.
  returned: with O(query=open)
  type: str
files:
  description: Names of the small files.
  returned: with O(query=open)
  type: list
  elements: str
format:
  description: Format of the backup.
  returned: with O(query=open)
  type: int
znodes:
  description: Number of znodes.
  returned: with O(query=open)
  type: int
ndb:
  description: The NDB section of the manifest. Empty if the backup has no database.
  returned: with O(query=open)
  type: dict
shares:
  description: The entries of O(data_nodes) that load parts, each with C(files) and C(unpacked_bytes).
  returned: with O(query=open)
  type: list
  elements: dict
"""
