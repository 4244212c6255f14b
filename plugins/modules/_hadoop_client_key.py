# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hadoop_client_key
short_description: Internal. Give a λFS client the key that the NameNodes require
description:
  - Run it as root. It sets C(serverless.openwhisk.auth) in the C(hdfs-site.xml) of the Hadoop that the host uses, and
    gives that file the permissions of C(ndb-config.properties). A host that was never configured is left unchanged.
options:
  key:
    description: The key.
    type: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.client_key import write_key
from ..module_utils.file_system.hadoop_config import ConfigError
from ..module_utils.file_system.hadoop_vm import configured_home


@reports_errors
def main() -> None:
    """Run the module."""
    spec = {"key": {"type": "str", "required": True, "no_log": True}}
    module = AnsibleModule(argument_spec=spec, supports_check_mode=True)
    try:
        result = write_key(module, configured_home(), module.params["key"])
    except ConfigError as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
