# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of experiment_report, which runs as an action plugin on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: experiment_report
version_added: 0.2.0
short_description: Draw the results of experiments
description:
  - Writes a table with a row for each run that has a result, a manifest from which the experiments can be repeated, and
    a figure of throughput, latency, cost and the experiments' metrics.
  - C(ratios.txt) and C(ratios.csv) compare each system or build with its baseline, and with the λFS paper.
  - For runs of the Spotify workload, it also writes C(latency) and C(timeline), each as CSV, SVG and PNG.
  - For single operations with unbiased samples, it writes C(distribution) in these formats.
  - C(panels/) has each panel of the figures as a PDF of one column's width, and C(*-caption.txt) their captions.
  - Without O(prices), an experiment has those of its last report.
  - The same results produce identical files. It replaces only the files of an earlier report.
  - If that report has numbers that the new one lacks, or an edited file, it is first copied to a numbered directory in
    C(earlier/). An edited caption stays in place until the results change it.
  - A run without a C(summary.json) gets one, if its directory is writable.
  - Without matplotlib, it writes the table and the manifest, and reports what to install.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - matplotlib, for the figure
  - scipy, for the confidence intervals
options:
  folders:
    description: Directories of experiments, which share the figure.
    type: list
    elements: path
    required: true
  path:
    description: Directory for C(results.csv), C(manifest.json), C(figure.svg), C(figure.png) and the other files.
    type: path
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._prices
  - lambdafs.cluster._attributes
"""

EXAMPLES = r"""
- name: Draw two experiments together
  lambdafs.cluster.experiment_report:
    folders: [~/experiments/clients-trial, ~/experiments/clients-paper]
    path: ~/experiments/both
"""

RETURN = r"""
files:
  description: The files, whether they changed or not.
  returned: success
  type: list
  elements: str
invalid_runs:
  description: The runs that are in no table or figure because they are invalid, each with its first problem.
  returned: success
  type: list
  elements: str
  version_added: 0.5.0
problem:
  description: Why no figure was drawn, or an empty string.
  returned: success
  type: str
  sample: ""
ratios:
  description: The content of C(ratios.txt).
  returned: success
  type: str
  version_added: 0.6.0
runs:
  description: Number of runs with a result.
  returned: success
  type: int
  sample: 48
"""
