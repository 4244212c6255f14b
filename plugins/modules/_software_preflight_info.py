# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that new instances will have their software."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _software_preflight_info
short_description: Internal. Check that new drivers, clients and HopsFS NameNodes will have their software
description:
  - Fails with one message that lists every missing or unusable archive and the possible fixes.
  - Official Ubuntu and Debian images need archives. Any other image may include the software, which is checked later on
    the instance.
  - Runs on the control node, where it verifies local archives. Tiers that get no new instance are not checked.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  region:
    description: The AWS region, used in the error message.
    type: str
    required: true
  tiers:
    description: The C(name) and C(count) of each tier, as passed to M(lambdafs.cluster._aws_preflight_info).
    type: list
    elements: dict
    required: true
  images:
    description: The AMI of each tier, as returned by M(lambdafs.cluster._aws_preflight_info).
    type: dict
    required: true
  instances:
    description: The deployment's existing instances, with their C(tags).
    type: list
    elements: dict
    default: []
  published_images:
    description: The IDs of the AMIs with the software that λFS's authors published in us-east-1.
    type: list
    elements: str
    default: []
  visible_images:
    description: Those of O(published_images) that the account sees, if that is known. Selects the fixes to suggest.
    type: list
    elements: str
  account_problems:
    description: The problems that C(_aws_preflight_info) has found. A failure lists them after its own.
    type: list
    elements: str
    default: []
  sources:
    description: The result of C(sources) in C(module_utils/software/sources.py) for each file system.
    type: dict
    required: true
  install_method:
    description: How Hadoop is installed.
    type: str
    default: auto
  jdk:
    description: How Java is installed.
    type: str
    default: auto
  jdk_package:
    description: Name of the Java package.
    type: str
    default: openjdk-8-jdk-headless
  library_path:
    description: Additional native library directories on the instances.
    type: list
    elements: str
    default: []
  finds_namenode_jar:
    description: Whether OpenWhisk gets the NameNode jar from the Hadoop distribution of the λFS driver.
    type: bool
    default: true
  runs_basic_test:
    description: Whether λFS's basic test is run.
    type: bool
    default: true
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.software import preflight
from ..module_utils.software.preflight import processor_problems
from ..module_utils.software.remedies import after_the_software, remedies_for

_WANTED = {
    "sources": {"type": "dict", "required": True},
    "install_method": {"type": "str", "default": "auto"},
    "jdk": {"type": "str", "default": "auto"},
    "jdk_package": {"type": "str", "default": "openjdk-8-jdk-headless"},
    "library_path": {"type": "list", "elements": "str", "default": []},
    "finds_namenode_jar": {"type": "bool", "default": True},
    "runs_basic_test": {"type": "bool", "default": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "region": {"type": "str", "required": True},
            "tiers": {"type": "list", "elements": "dict", "required": True},
            "images": {"type": "dict", "required": True},
            "instances": {"type": "list", "elements": "dict", "default": []},
            "published_images": {"type": "list", "elements": "str", "default": []},
            "visible_images": {"type": "list", "elements": "str"},
            "account_problems": {"type": "list", "elements": "str", "default": []},
            **_WANTED,
        },
        supports_check_mode=True,
    )
    given = module.params
    images = preflight.new_images(given["tiers"], given["images"], given["instances"])
    wanted = preflight.Wanted(**{name: given[name] for name in _WANTED})
    others = after_the_software(given["account_problems"])
    if problems := preflight.problems(wanted, images):
        module.fail_json(msg=preflight.message(problems, given["region"], remedies_for(given)) + others)
    if problems := processor_problems(wanted, {tier: given["images"][tier] for tier in images}):
        module.fail_json(msg="\n".join(problems) + others)
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
