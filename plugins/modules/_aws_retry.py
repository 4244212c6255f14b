#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _aws_retry
short_description: Internal. Run an AWS module, and repeat it while AWS does not know a new resource
description:
  - AWS is eventually consistent, so a module can fail on a resource that it or an earlier task has just created. This
    action repeats the module for two minutes.
  - Before it repeats the creation of a route table or an instance, it looks for the first one by the tags C(Cluster),
    C(Project) and C(Name).
  - A VPC or an internet gateway without an ID, and an Elastic IP, are created by C(lambdafs.cluster._ec2_create). The
    result for a new gateway or address has only its ID.
  - All other options, the result, and the support for check mode and diff mode, are those of the module.
options:
  module:
    description: Fully qualified name of the module.
    type: str
    required: true
  arguments:
    description: Further options of the module, for a task that gets them from a plan.
    type: dict
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

RETURN = ""
