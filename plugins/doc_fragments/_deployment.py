# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options that identify a deployment."""

from __future__ import annotations


class ModuleDocFragment:
    """Options of modules that find a deployment's resources by their tags."""

    DOCUMENTATION = r"""
options:
  cluster_name:
    description: Value of the C(Cluster) tag.
    type: str
    required: true
  project:
    description: Value of the C(Project) tag.
    type: str
    default: LambdaFS
"""

    EKS_CLUSTER = r"""
options:
  eks_cluster_name:
    description:
      - Name of the deployment's EKS cluster. It identifies the AWS resources that Kubernetes created.
      - These resources are ignored if the name is empty, or if an EKS cluster with this name lacks the deployment's
        tags.
    type: str
    default: ''
"""

    _RECORDS = r"""
options:
  store:
    description: Where the deployment keeps its records.
    type: dict
    required: true
    suboptions:
      cluster_name:
        description: Value of the C(Cluster) tag.
        type: str
        required: true
      project:
        description: Value of the C(Project) tag.
        type: str
        default: LambdaFS
      group_name:
        description: Name of the security group whose tags hold them.
        type: str
        required: true
      file:
        description: On the user's own machines, the file that takes the place of those tags.
        type: str
        default: ''
"""
