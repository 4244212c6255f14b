#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: hopsfs_probe
version_added: 0.1.0
short_description: Test connectivity between the HopsFS client and its servers
description:
  - Runs on the HopsFS driver. Tests each NDB management server, the SQL node and each NameNode. The NDB addresses, the
    account and the database are read from the driver's configuration files.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  conf_dir: {}
  namenodes:
    description: The NameNodes, each as C(host:port).
    type: list
    elements: str
    default: []
  sql_ca: {}
  timeout: {}
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._driver_links
"""

EXAMPLES = r"""
- name: Test all connections
  lambdafs.cluster.hopsfs_probe:
    conf_dir: /opt/hadoop-hopsfs/etc/hadoop
    namenodes: ["10.0.1.30:8020"]
"""

RETURN = r"""
faults:
  description: One line per broken connection.
  returned: always
  type: list
  elements: str
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.sql_connection import require_pymysql
from ..module_utils.status.lambdafs_probe import probe_hopsfs


@reports_errors
def main() -> None:
    """Probe and report."""
    module = AnsibleModule(
        argument_spec={
            "conf_dir": {"type": "path", "required": True},
            "namenodes": {"type": "list", "elements": "str", "default": []},
            "sql_ca": {"type": "path"},
            "timeout": {"type": "float", "default": 15},
        },
        supports_check_mode=True,
    )
    values = module.params
    if module.check_mode:
        module.exit_json(changed=False, faults=[])
    require_pymysql(module)
    found = probe_hopsfs(Path(values["conf_dir"]), values["namenodes"], values["sql_ca"] or "", values["timeout"])
    faults = [str(fault) for fault in found]
    if faults:
        module.fail_json(msg="; ".join(faults), faults=faults)
    module.exit_json(changed=False, faults=[])


if __name__ == "__main__":
    main()
