# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options that select an NDB database and its schema."""

from __future__ import annotations


class ModuleDocFragment:
    """DOCUMENTATION selects the database, SCHEMA defines its tables."""

    DOCUMENTATION = r"""
options:
  database:
    description: Name of the database. It may contain letters, digits, C($) and C(_).
    type: str
    required: true
"""

    SCHEMA = r"""
options:
  deployments:
    description: Number of NameNode deployments. Deployments are numbered from 0, and each has its own tables.
    type: int
    required: true
  scripts:
    description:
      - Directory on the control node that contains the migration scripts.
      - Defaults to the scripts included in the collection.
    type: path
"""
