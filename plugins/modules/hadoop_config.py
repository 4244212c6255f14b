#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: hadoop_config
version_added: 0.1.0
short_description: Set properties in a Hadoop configuration file
description:
  - Sets properties in C(hdfs-site.xml), C(core-site.xml), C(ndb-config.properties) or a file of the same format.
  - Other properties, comments and the order of entries are preserved. New properties are appended.
  - The value of a property whose name indicates a password or secret is hidden in diffs, logs and results.
  - M(community.general.xml) does not edit Java properties files, and cannot hide individual values.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  path:
    description: >-
      Path of the file. Its directory must exist. A new file is accessible only to its owner unless O(mode) is set.
    type: path
  format:
    description: Whether the file is Hadoop XML or a Java properties file.
    type: str
    choices: [xml, properties]
  properties:
    description: >-
      Maps property names to values. Booleans are written as V(true) or V(false), and lists as comma-separated values.
    type: dict
  overrides:
    description:
      - Properties that override the other definitions in the file, which are kept. They are appended with a mark.
      - A later call with O(overrides) removes those that it does not list. A call without it keeps them.
    type: dict
    version_added: 0.11.0
  temporary_properties:
    description:
      - Properties that override those of each XML file, as for a point of an experiment.
      - The next call for that file removes them, which restores the earlier values or their absence.
    type: dict
    version_added: 0.10.0
  files:
    description: Several files to edit in one call. Use instead of O(path) and the options for that file.
    type: list
    elements: dict
    version_added: 0.2.0
    suboptions:
      path:
        description: The same as O(path).
        type: path
        required: true
      format:
        description: The same as O(format).
        type: str
        choices: [xml, properties]
        required: true
      properties:
        description: The same as O(properties).
        type: dict
        required: true
      overrides:
        description: The same as O(overrides).
        type: dict
        version_added: 0.11.0
      owner:
        description: Owner of this file. Defaults to O(owner).
        type: str
      group:
        description: Group of this file. Defaults to O(group).
        type: str
      mode:
        description: Permissions of this file. Defaults to O(mode).
        type: raw
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - ansible.builtin.files
  - lambdafs.cluster._attributes
"""

EXAMPLES = r"""
- name: Set the default file system
  lambdafs.cluster.hadoop_config:
    path: /opt/hadoop-hopsfs/etc/hadoop/core-site.xml
    format: xml
    properties:
      fs.default.name: hdfs://10.0.1.8:8020
      hadoop.security.authentication: simple
    owner: root
    group: root
    mode: "0644"
"""

RETURN = r"""
properties:
  description: Names of the properties that were added, changed or removed.
  returned: with O(path)
  type: list
  elements: str
files:
  description: Maps each file to the names of the properties that were added, changed or removed.
  returned: with O(files)
  type: dict
  sample: {/opt/hadoop-hopsfs/etc/hadoop/core-site.xml: [fs.default.name]}
  version_added: 0.2.0
"""


from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.file_system.hadoop_config import ConfigError, hide_secrets_of, write_file
from ..module_utils.file_system.hadoop_files import FORMATS


@reports_errors
def main() -> None:
    """Write and report."""
    properties = {"type": "dict"}
    file_format = {"type": "str", "choices": list(FORMATS)}
    module = MixedSecretsModule(
        argument_spec={
            "path": {"type": "path"},
            "format": file_format,
            "properties": properties,
            "overrides": properties,
            "temporary_properties": properties,
            "files": {
                "type": "list",
                "elements": "dict",
                "options": {
                    "path": {"type": "path", "required": True},
                    "format": {**file_format, "required": True},
                    "properties": {**properties, "required": True},
                    "overrides": properties,
                    "owner": {"type": "str"},
                    "group": {"type": "str"},
                    "mode": {"type": "raw"},
                },
            },
        },
        required_one_of=[["path", "files"]],
        mutually_exclusive=[["path", "files"], ["overrides", "files"]],
        required_by={"path": ["format", "properties"]},
        add_file_common_args=True,
        supports_check_mode=True,
    )
    several = module.params["files"]
    wanted = [module.params] if several is None else several
    hide_secrets_of(module, [*wanted, {"properties": module.params["temporary_properties"] or {}}])
    try:
        results = {file["path"]: write_file(module, file) for file in wanted}
    except ConfigError as error:
        module.fail_json(msg=str(error))
    if several is None:
        module.exit_json(**results[module.params["path"]])
    module.exit_json(
        changed=any(result["changed"] for result in results.values()),
        files={path: result["properties"] for path, result in results.items()},
        diff=[result["diff"] for result in results.values() if result["changed"]],
    )


if __name__ == "__main__":
    main()
