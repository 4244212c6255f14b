# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of _experiment_info, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _experiment_info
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
  build_label:
    description: A name for those of O(builds) that the experiment has not named yet.
    type: str
    default: ""
  variants:
    description: The result of the same name of an earlier call in this run. Without it, the variants' files are read.
    type: dict
    default: {}
  property_names:
    description: The C(names) that M(lambdafs.cluster._hadoop_property_info) returns, for each of O(builds) to check.
    type: dict
    default: {}
  software_tags:
    description: The deployment's record of its software, with which the variants' bundles are compared.
    type: dict
    default: {}
  versions:
    description:
      - The live versions of C(collection), C(ndb) and C(zookeeper), and OpenWhisk's C(images).
      - With them, a file that has the key C(original) is rejected if its builds differ from the original's.
    type: dict
    default: {}
  write_only_deployments:
    description: Number of λFS's write-only deployments, for an experiment that varies the number of deployments.
    type: int
    default: 2
  clients:
    description: Number of clients that C(lambdafs) and C(hopsfs) have now, and C(hopsfs_namenode), for the estimate.
    type: dict
    default: {}
  hourly_prices:
    description: US$ an hour for one VM of each group of O(clients), for the estimate.
    type: dict
    default: {}
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   file: `file`.
#   figure_problem: Why no figure can be drawn, or an empty string.
#   definition: The experiment with a value for every key, `deployment`, and all `builds` that it has measured.
#   variants (with `builds`): The files of each variant, as `identified` describes them.
#   wanted_names: By file system, the properties of the file to search its jars for.
#   folder: The experiment's own directory.
#   earlier_format: Whether the directory has results of a version that measured with other settings. They do not count
#     as done, and the directory has to be moved before the experiment runs.
#   earlier_folder: An unused directory to move those results to.
#   earlier_tables: Where to keep the stored definition and its report, because some of its valid runs no longer match.
#     Empty if all do.
#   notices: Messages that name the valid runs which no longer match, and the points that a baseline lacks.
#   plan: `systems`, with the remaining runs of each point, and the counts `total`, `done`, `left`, `warmups`,
#     `preparations`, `failed`.
#   estimate: The estimated `seconds` of the remaining runs, the `client_hours` and `client_usd` of the VMs that are
#     launched for them, the most `inodes` that they add at one time, and whether the estimate is based on `measured`
#     runs.
#   paths: By system, the paths files that its preparations wrote.
#   defaults: The defaults of the benchmark settings.
