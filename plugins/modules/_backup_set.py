# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of _backup_set, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _backup_set
short_description: Internal. Start, seal and prune the backups of a deployment
description:
  - A backup is listed only when it is complete, and older backups are removed only after that.
  - A backup that was damaged later, or cannot be read, is never removed. O(state=started) warns about it.
  - M(amazon.aws.s3_object) handles individual objects, and has no concept of a backup set with a manifest and
    retention.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  state:
    description:
      - V(started) removes unfinished backups and assigns a name to the new one.
      - V(sealed) writes the manifest and the checksums, and publishes the backup. It fails if a file or a part is
        missing.
      - V(pruned) removes expired backups. If the new backup has lost more than half of the rows, it fails and removes
        none.
      - V(cleaned) removes unfinished backups and temporary files.
      - V(closed) removes the local copies that M(lambdafs.cluster.backup_info) created in this run, and does not
        change the store.
    type: str
    choices: [started, sealed, pruned, cleaned, closed]
    required: true
  name:
    description: Name of the new backup. If empty, the name is O(prefix) followed by a UTC timestamp.
    type: str
    default: ""
  prefix:
    description: Prefix of a generated name. A backup with an explicit name or a prefix never expires.
    type: str
    default: ""
  state_dir:
    description: The deployment's state directory, which contains the files of O(generated).
    type: path
    default: ""
  generated:
    description:
      - For each file name, whether the deployment uses that generated secret. O(state=started) fails if such a file is
        missing or empty.
      - C(backup_passphrase) is required only if a backup with secrets is subject to retention.
    type: dict
    default: {}
  new:
    description: C(new), for O(state=sealed) and O(state=pruned).
    type: dict
  znodes:
    description: Number of znodes in the backup.
    type: int
    default: 0
  ndb:
    description: The result of M(lambdafs.cluster.ndb_backup).
    type: dict
    default: {}
  parts:
    description: The key C(part) of each result of M(lambdafs.cluster._backup_transfer).
    type: list
    elements: dict
    default: []
  accepts_collapse:
    description: Whether the backup is expected to have far fewer rows than earlier ones.
    type: bool
    default: false
  keep:
    description:
      - Number of backups to keep. V(0) keeps all. A new backup records it.
      - If empty, the recorded number applies, but at least 7.
    type: str
    default: ""
  keep_days:
    description: Number of days to keep a backup. V(0) disables expiry by age.
    type: int
    default: 0
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._backup_store
attributes:
  idempotent:
    support: partial
    details:
      - Each O(state=started) begins a new backup.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   new (with `state=started`): The new backup. Write its small files to `directory`.
#   summary (with `state=sealed`, not in check mode): Location, time and content of the backup.
#   removed (with `state=pruned`, not in check mode): Names of the backups that were removed.
