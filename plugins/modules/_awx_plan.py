#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

# There is no code here: the action plugin of the same name does the work

from __future__ import annotations

DOCUMENTATION = r"""
module: _awx_plan
short_description: Internal. Plan the objects of a deployment in AWX
description:
  - Collects the settings and credentials for the jobs, and compares them with AWX. The result contains secrets.
options:
  organization:
    description: Name of the organization.
    type: str
    required: true
  name:
    description: Prefix of the object names.
    type: str
    required: true
  project_url:
    description: URL of the repository.
    type: str
    required: true
  image:
    description: Image of the execution environment.
    type: str
    required: true
  access_key:
    description: Access key for AWS.
    type: str
    required: true
  secret_key:
    description: Its secret key.
    type: str
    required: true
  private_file:
    description: Path of the private SSH key.
    type: str
    required: true
  public_file:
    description: Path of the public SSH key.
    type: str
    required: true
  overrides:
    description: Settings that only the jobs get.
    type: dict
    required: true
  named_credentials:
    description: Names of existing credentials, by purpose.
    type: dict
    required: true
  schedules:
    description: Recurrence rules, by job template.
    type: dict
    required: true
  templates:
    description: The job templates.
    type: list
    elements: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: A message for each reason why the jobs could not work.
