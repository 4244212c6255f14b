# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of _experiment_repeat, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _experiment_repeat
short_description: Internal. Write the directory that repeats an experiment
description:
  - C(repeat/) gets the experiment's file, the settings, the user's jars, a record of the builds and versions, and a
    README with the commands.
  - It deletes nothing, and keeps a README that the user has edited.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  folder:
    description: The experiment's own directory.
    type: path
    required: true
  definition:
    description: The result of that name of M(lambdafs.cluster._experiment_info).
    type: dict
    required: true
  variants:
    description: The result of that name of M(lambdafs.cluster._experiment_info).
    type: dict
    default: {}
  settings:
    description: The text of C(settings.yml). Without it, that file stays as it is.
    type: str
  software_tags:
    description: The deployment's record of its software.
    type: dict
    default: {}
  versions:
    description: The live versions of C(collection), C(ndb) and C(zookeeper), and OpenWhisk's C(images).
    type: dict
    default: {}
  clients:
    description: Number of clients that C(lambdafs) and C(hopsfs) have anyway, and C(hopsfs_namenode), for the estimate.
    type: dict
    default: {}
  hourly_prices:
    description: US$ an hour for the C(deployment), and for one VM of each group of O(clients).
    type: dict
    default: {}
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"
