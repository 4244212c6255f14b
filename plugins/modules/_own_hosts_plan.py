#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_hosts_plan
short_description: Internal. Derive addresses, IDs and settings from the user's own machines
version_added: 0.6.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - Changes nothing. A host that was not reached keeps what the state directory records about it.
options:
  cluster_name:
    description: Name of the deployment.
    type: str
    required: true
  playbook:
    description: Name of the playbook that the user runs.
    type: str
    required: true
  tags:
    description: The playbook's tags that the run selects.
    type: list
    elements: str
    default: []
  subnet:
    description: The network of the cluster, or an empty string.
    type: str
    default: ""
  confirm_new_hosts:
    description: The name of the deployment, if its recorded machines are gone.
    type: str
    default: ""
  confirm_new_login:
    description: The logins that may replace the recorded ones, separated by commas.
    type: str
    default: ""
  has_firewall:
    description: The value of C(lambdafs_firewall).
    type: bool
    default: true
  operator_cidrs:
    description: The value of C(lambdafs_operator_cidrs).
    type: list
    elements: str
    default: []
  directory:
    description: The state directory.
    type: path
    required: true
  settings:
    description: What M(lambdafs.cluster._own_hosts_check) returns under this name.
    type: dict
    required: true
  found:
    description: For each host of the play, the result of M(lambdafs.cluster._own_host_info) in the key C(found).
    type: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Derive addresses, IDs and settings
  lambdafs.cluster._own_hosts_plan:
    cluster_name: lambdafs
    playbook: site
    directory: ~/.local/state/lambdafs/lambdafs
    settings: "{{ checked.settings }}"
    found: "{{ ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {'found': 'inspected'}) }}"
"""

RETURN = r"""
hosts:
  description: The address, login, host keys and indexes of each host.
  returned: success
  type: dict
settings:
  description: The settings to apply to each host of the play.
  returned: success
  type: dict
listing:
  description: The hosts, as M(lambdafs.cluster.aws_deployment_info) lists instances.
  returned: success
  type: dict
problems:
  description: The reasons not to change any host.
  returned: success
  type: list
  elements: str
absent:
  description: The recorded hosts that the inventory does not list.
  returned: success
  type: list
  elements: str
connections:
  description: For each host, the ports to listen on and the targets to connect to before a new tier is installed.
  returned: success
  type: dict
firewall:
  description: The hosts' addresses and ports for their firewalls, and the addresses that those may not admit yet.
  returned: success
  type: dict
marks:
  description: The mark of each host that has one of the deployment.
  returned: success
  type: dict
missing:
  description: The recorded hosts that were not reached.
  returned: success
  type: list
  elements: str
origin:
  description: What tells the backups of this deployment from those of others with its name.
  returned: success
  type: str
undeployed:
  description: The hosts with a tier that C(site.yml) has not set up, and that the playbook needs.
  returned: success
  type: list
  elements: str
down:
  description: For each other host, the tiers that C(site.yml) has not set up. They count as down.
  returned: success
  type: dict
used:
  description: The hosts of the inventory's tiers, without those whose tiers all count as down.
  returned: success
  type: list
  elements: str
"""
