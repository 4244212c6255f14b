#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_start_wait
short_description: Internal. Wait for NDB data nodes to start as long as they make progress
description:
  - Prints each start phase that a node reaches, and fails when none has advanced for O(timeout) seconds.
  - Returns the result of M(lambdafs.cluster.ndb_cluster_info) with C(generations) enabled. Does not wait in check mode.
options:
  connectstring:
    description: The management servers.
    type: str
    required: true
  node_ids:
    description: The data nodes to wait for; all if empty.
    type: list
    elements: int
    default: []
  timeout:
    description: Seconds to wait without progress.
    type: int
    default: 600
  data_mib:
    description: >-
      Maximum amount of data on a node, in MiB. While a node loads its data, O(timeout) is extended by 1 second per 50
      MiB.
    type: int
    default: 0
  unit:
    description:
      - The systemd unit of a data node on the target host. The task fails when its process has exited three times.
      - The message of a failure then includes the node's last error.
    type: str
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   nodes: The nodes of the cluster.
