# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared documentation of the modules that test a driver's connectivity."""

from __future__ import annotations


class ModuleDocFragment:
    """Options and failure reporting of the probe modules."""

    DOCUMENTATION = r"""
options:
  conf_dir:
    description: Directory that contains C(hdfs-site.xml).
    type: path
    required: true
  sql_ca:
    description: CA certificate file used to verify the SQL node's certificate.
    type: path
  timeout:
    description: Seconds to wait for each server.
    type: float
    default: 15
requirements:
  - PyMySQL
notes:
  - Every connection is tested. The module fails with one line per broken connection, which states what was found, what
    was expected and what to do.
  - No requests are sent in check mode.
"""
