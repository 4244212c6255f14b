# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of experiment_info, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: experiment_info
version_added: 0.2.0
short_description: Internal. List the runs of an experiment that have no result yet
description:
  - Reads and validates an experiment file. Each error names its key.
  - Compares its runs with the manifests in the experiment's directory. A run is done when it has a result, with the
    same settings, deployment and build.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  file:
    description: The experiment's file, see C(docs/experiments.md).
    type: path
    required: true
  folder:
    description: Directory that holds a subdirectory for each experiment.
    type: path
    required: true
  deployment:
    description: Identifies the deployment, so that results of different deployments are not mixed.
    type: dict
    required: true
  builds:
    description: Identifies the deployed build of C(lambdafs) and of C(hopsfs). Without it, the build is unknown.
    type: dict
    default: {}
    version_added: 0.3.0
  build_label:
    description: A name for those of O(builds) that the experiment has not named yet.
    type: str
    default: ""
    version_added: 0.3.0
  write_only_deployments:
    description: Number of λFS's write-only deployments, for an experiment that varies the number of deployments.
    type: int
    default: 2
    version_added: 0.3.0
  clients:
    description: Number of clients that C(lambdafs) and C(hopsfs) have now, and C(hopsfs_namenode), for the estimate.
    type: dict
    default: {}
  hourly_prices:
    description: US$ an hour for one VM of each group of O(clients), for the estimate.
    type: dict
    default: {}
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: List the remaining runs of an experiment
  lambdafs.cluster.experiment_info:
    file: clients.yml
    folder: ~/experiments
    deployment: {size: trial}
  register: experiment
"""

RETURN = r"""
file:
  description: O(file).
  returned: success
  type: str
repeated_file:
  description: The content of O(file) as YAML with the key C(name), so that a copy may have any file name.
  returned: success
  type: str
  version_added: 0.10.0
figure_problem:
  description: Why no figure can be drawn, or an empty string.
  returned: success
  type: str
  sample: ""
definition:
  description: The experiment with a value for every key, O(deployment), and all C(builds) that it has measured.
  returned: success
  type: dict
folder:
  description: The experiment's own directory.
  returned: success
  type: str
earlier_format:
  description: >-
    Whether the directory has results of a version that measured with other settings. They do not count as done, and the
    directory has to be moved before the experiment runs.
  returned: success
  type: bool
earlier_folder:
  description: An unused directory to move those results to.
  returned: success
  type: str
  version_added: 0.6.0
earlier_tables:
  description: >-
    Where to keep the stored definition and its report, because some of its valid runs no longer match. Empty if all do.
  returned: success
  type: str
  version_added: 0.9.0
notices:
  description: Messages that name the valid runs which no longer match, and the points that a baseline lacks.
  returned: success
  type: list
  elements: str
  version_added: 0.9.0
plan:
  description: >-
    C(systems), with the remaining runs of each point, and the counts C(total), C(done), C(left),
    C(warmups), C(preparations), C(failed).
  returned: success
  type: dict
estimate:
  description: >-
    The estimated C(seconds) of the remaining runs, the C(client_hours) and C(client_usd) of the VMs that are launched
    for them, the most C(inodes) that they add at one time, and whether the estimate is based on C(measured) runs.
  returned: success
  type: dict
  sample: {seconds: 5400, client_hours: {lambdafs: 3.5}, client_usd: 3.53, measured: false}
paths:
  description: By system, the paths files that its preparations wrote.
  returned: success
  type: dict
defaults:
  description: The defaults of the benchmark settings.
  returned: success
  type: dict
"""
