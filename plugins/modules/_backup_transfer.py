# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of _backup_transfer, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _backup_transfer
short_description: Internal. Transfer parts of a backup between a data node and its store
description:
  - If the store is a directory, the files are transferred in pieces over the task's connection.
  - If the store is S3, the data node transfers the files directly through presigned URLs, and needs no credentials.
  - M(amazon.aws.s3_object) and the C(s3_sync) module of community.aws need AWS credentials on the host that has
    the files, and cannot presign an upload for a given checksum.
  - Every piece is verified. After a lost connection, only the current piece is transferred again.
  - The task returns while the data node is still uploading, or downloading and unpacking, so that all data nodes work
    in parallel. Wait for O(job) with M(lambdafs.cluster._ndb_backup_part) or M(lambdafs.cluster._ndb_restore_part).
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  direction:
    description:
      - V(save) compresses the node's part and stores it. It reuses a job named C(JOB-pack) if one was started earlier.
        It fails if the host has the files of another data node.
      - V(restore) checks the node's free disk space and sends the node its share.
    type: str
    choices: [save, restore]
    required: true
  name:
    description: Name of the backup.
    type: str
    required: true
  id:
    description: NDB backup ID.
    type: int
    required: true
  node:
    description: >-
      The data node's C(id) and C(data_dir). For a restore, a share returned by M(lambdafs.cluster.backup_info).
    type: dict
    required: true
  checkpoint_bytes:
    description:
      - The size that the data node's checkpoints can reach, as returned by M(lambdafs.cluster._ndb_restore_info).
      - O(direction=restore) leaves room for that, and for the whole redo log.
    type: int
    default: 0
  job:
    description: A unique name for the work on the data node.
    type: str
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._backup_store
attributes:
  diff_mode:
    support: none
    details:
      - The files are binary.
  idempotent:
    support: partial
    details:
      - A restore does not resend what the node received in an interrupted run.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   part (with `direction=save`, not in check mode): What `_backup_set` needs to seal the backup.
