# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option that selects the backup store."""

from __future__ import annotations


class ModuleDocFragment:
    """The backups of one deployment."""

    DOCUMENTATION = r"""
options:
  store:
    description: Where the backups are stored.
    type: dict
    required: true
    suboptions:
      location:
        description: A directory on the control node, or C(s3://BUCKET/PREFIX).
        type: str
        required: true
      cluster:
        description: Name of the deployment. Each deployment has its own directory under the location.
        type: str
        required: true
      staging_dir:
        description: Directory on the control node in which the small files of a new S3 backup are staged.
        type: str
        required: true
      region:
        description: AWS Region that is queried first for the bucket.
        type: str
        required: true
      origin:
        description:
          - Distinguishes deployments of the same name that share the location, for example by account and region.
          - A new backup records it. Backups of another origin are not removed.
        type: str
        default: ""
        version_added: 0.3.0
"""
