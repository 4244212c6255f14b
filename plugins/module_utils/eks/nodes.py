# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Identifies EKS nodes, which have the deployment's tags but are managed by their node groups."""

from __future__ import annotations

NODE_COMPONENTS = ("OpenWhiskCoreNode", "OpenWhiskInvokerNode")
"""The values of the tag Component on the nodes' instances and volumes."""
