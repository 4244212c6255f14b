# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared documentation of the private modules that compare a Kubernetes cluster with the state directory."""

from __future__ import annotations


class ModuleDocFragment:
    """The options that identify the deployment."""

    DOCUMENTATION = r"""
options:
  directory:
    description: OpenWhisk's part of the state directory.
    type: path
    required: true
  certificate:
    description: Path of the API's certificate.
    type: path
    required: true
  confirmed:
    description: The UID of a cluster that may replace the recorded one.
    type: str
    default: ""
"""
