#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_namenodes_info
short_description: Internal. Count the NameNodes of each deployment
description:
  - Queries the Kubernetes API.
options:
  prefix:
    description: Name of the actions without the deployment number.
    type: str
    default: namenode
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   namenodes: By the name of each action that the queue limits, its `running` NameNodes and its `limit`.
#   has_cache: Whether the NameNodes' configuration turns their metadata cache on.
#   token_problem: A message if the Kubernetes token of an invoker has expired or expires soon; otherwise empty.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.inspection import has_namenode_cache
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release
from ..module_utils.openwhisk.restarts import token_problem
from ..module_utils.openwhisk.scaling import namenode_counts


@reports_errors
def main() -> None:
    """Run the module."""
    options = {"prefix": {"type": "str", "default": "namenode"}}
    module = AnsibleModule(argument_spec={**RELEASE_OPTIONS, **options}, supports_check_mode=True)
    given = module.params
    run_on_release(
        module,
        lambda release: {
            "namenodes": namenode_counts(release, given["prefix"]),
            "has_cache": has_namenode_cache(release),
            "token_problem": token_problem(release),
        },
    )


if __name__ == "__main__":
    main()
