# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared documentation of the private modules that work on the Kubernetes objects of an OpenWhisk release."""

from __future__ import annotations


class ModuleDocFragment:
    """The options that select the release."""

    DOCUMENTATION = r"""
requirements:
  - kubernetes
options:
  kubeconfig:
    description: Path of the kubeconfig file for the cluster.
    type: path
    required: true
  namespace:
    description: Namespace of the release.
    type: str
    required: true
  release:
    description: Name of the release.
    type: str
    required: true
  timeout:
    description: Seconds that each wait may take.
    type: float
    required: true
"""
