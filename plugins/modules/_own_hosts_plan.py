#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_hosts_plan
short_description: Internal. Derive addresses, IDs and settings from the user's own machines
description:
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
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   hosts: The address, login, host keys and indexes of each host.
#   settings: The settings to apply to each host of the play.
#   listing: The hosts, as `aws_deployment_info` lists instances.
#   problems: The reasons not to change any host.
#   absent: The recorded hosts that the inventory does not list.
#   connections: For each host, the ports to listen on and the targets to connect to before a new tier is installed.
#   firewall: The hosts' addresses, ports and servers for their firewalls, and the addresses that those may not admit.
#   invoker_label: The value of `eks_openwhisk_invoker_label`, whose role has not loaded its defaults yet.
#   marks: The mark of each host that has one of the deployment.
#   missing: The recorded hosts that were not reached.
#   origin: What tells the backups of this deployment from those of others with its name.
#   undeployed: The hosts with a tier that `site.yml` has not set up, and that the playbook needs.
#   down: For each other host, the tiers that `site.yml` has not set up. They count as down.
#   used: The hosts of the inventory's tiers, without those whose tiers all count as down.
