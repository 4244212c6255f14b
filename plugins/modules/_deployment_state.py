#!/usr/bin/python
# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_state
short_description: Internal. Share a deployment's state between control nodes
description:
  - A deployment's passwords, keys, certificates and saved configurations are stored in a directory on the control node.
    With O(store=parameter_store), each file is also stored as an encrypted parameter in AWS Systems Manager Parameter
    Store, so that all control nodes have the same state.
  - If the directory and the store differ, the side that changed since the last sync wins. If both changed, the module
    fails and lists the files.
  - Files that a control node can regenerate (kubeconfig, host keys, the status report, benchmark results) are not
    shared.
  - M(community.aws.ssm_parameter) writes or deletes one parameter per task, and has no two-way sync, conflict detection
    or locking.
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.controller
  - ansible.builtin.action_common_attributes
  - ansible.builtin.action_common_attributes.conn
  - ansible.builtin.action_common_attributes.flow
options:
  state:
    description: V(synced) synchronizes the directory and the store. V(absent) deletes the state from the store.
    type: str
    choices: [synced, absent]
    default: synced
  directory:
    description: The deployment's state directory on the control node.
    type: path
    required: true
  store:
    description: >-
      Where to store the state. V(folder) uses only O(directory), and V(parameter_store) also uses Parameter Store.
    type: str
    choices: [folder, parameter_store]
    default: folder
  path:
    description: Path of the deployment's parameters, with a leading slash and no trailing slash.
    type: str
    required: true
  region:
    description: AWS region of the parameters.
    type: str
    required: true
  tags:
    description: Tags for new parameters.
    type: dict
    default: {}
  lock:
    description:
      - Whether to lock the deployment until this run ends, however it ends. Other runs that request the lock fail.
      - With either store, the lock covers runs on the same machine. With V(parameter_store), it also covers runs on
        other machines.
      - No lock is taken in check mode.
    type: bool
    default: false
attributes:
  check_mode:
    details: Files are still fetched from the store, because the rest of the run reads them.
  diff_mode:
    details: The files contain secrets.
  platform:
    support: full
    platforms: posix
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   sent (with `store=parameter_store` and `state=synced`): Files that were missing or outdated in the store.
#   fetched (with `store=parameter_store` and `state=synced`): Files that were missing or outdated in the directory.
#   removed (with `state=absent`): Parameters that were deleted.
