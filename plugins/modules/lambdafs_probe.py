#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: lambdafs_probe
version_added: 0.1.0
short_description: Test connectivity between the λFS client and its servers
description:
  - Runs on the λFS driver. Addresses, accounts and counts are read from the client's configuration files, so a wrong
    value in those files is detected.
  - Tests each ZooKeeper server and the znodes of every deployment, each NDB management server, and the SQL node with
    the configured account and database.
  - Invokes every NameNode deployment as an OpenWhisk web action with the operation C(prewarm), and listens on the
    driver's TCP port to test that the NameNodes can connect back.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - kazoo
options:
  conf_dir: {}
  address:
    description:
      - The driver's address in the cluster.
      - As with λFS's client, NameNodes connect to the source address of the route to 8.8.8.8, UDP port 10002, where
        nothing is sent. If they cannot, and the two addresses differ, the error says so.
    type: str
    required: true
  deployments:
    description: Number of NameNode deployments that the cluster has.
    type: int
    required: true
  ca_file:
    description: PEM file with the CA certificates used to verify OpenWhisk's certificate if the endpoint uses TLS.
    type: path
  sql_ca: {}
  timeout:
    description: Seconds to wait for each server, and for the NameNodes to connect back after the last response.
  invocation_timeout:
    description: Seconds within which all NameNodes must respond. The first invocation includes a cold start.
    type: float
    default: 180
  parallel:
    description: Number of NameNodes to invoke in parallel.
    type: int
    default: 10
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._driver_links
"""

EXAMPLES = r"""
- name: Test all connections
  lambdafs.cluster.lambdafs_probe:
    conf_dir: /opt/hadoop-lambdafs/etc/hadoop
    address: 10.0.1.20
    deployments: 20
"""

RETURN = r"""
faults:
  description: One line per broken connection.
  returned: always
  type: list
  elements: str
tcp_port:
  description: >-
    Port on which the module listened for NameNodes. It is 0 if the client does not use TCP, and in check mode.
  returned: always
  type: int
connections:
  description: Number of connections received from NameNodes.
  returned: always
  type: int
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.sql_connection import require_pymysql
from ..module_utils.status.lambdafs_probe import Wanted, probe
from ..module_utils.zookeeper.kazoo import require_kazoo


@reports_errors
def main() -> None:
    """Probe and report."""
    module = AnsibleModule(
        argument_spec={
            "conf_dir": {"type": "path", "required": True},
            "address": {"type": "str", "required": True},
            "deployments": {"type": "int", "required": True},
            "ca_file": {"type": "path"},
            "sql_ca": {"type": "path"},
            "timeout": {"type": "float", "default": 15},
            "invocation_timeout": {"type": "float", "default": 180},
            "parallel": {"type": "int", "default": 10},
        },
        supports_check_mode=True,
    )
    values = module.params
    for name in ("deployments", "parallel"):
        if values[name] < 1:
            module.fail_json(msg=f"{name} is {values[name]}, expected 1 or more: correct it")
    if module.check_mode:
        module.exit_json(changed=False, faults=[], tcp_port=0, connections=0)
    require_kazoo(module)
    require_pymysql(module)
    seen = probe(
        Wanted(
            Path(values["conf_dir"]),
            values["address"],
            values["deployments"],
            values["ca_file"],
            values["sql_ca"] or "",
            values["timeout"],
            values["invocation_timeout"],
            values["parallel"],
        )
    )
    faults = [str(fault) for fault in seen.faults]
    result = {"faults": faults, "tcp_port": seen.tcp_port, "connections": seen.connections}
    if faults:
        module.fail_json(msg="; ".join(faults), **result)
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
