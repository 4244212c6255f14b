# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options that identify a benchmark."""

from __future__ import annotations


class ModuleDocFragment:
    """Input and options of filters that take one benchmark."""

    DOCUMENTATION = r"""
options:
  _input:
    description: Name of the benchmark.
    type: str
    required: true
  system:
    description: The file system to run it on, V(lambdafs) or V(hopsfs).
    type: str
    required: true
  settings:
    description: Settings of the role C(benchmark) by their names without its prefix.
    type: dict
    required: true
"""
