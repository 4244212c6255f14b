# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings whose omission does not restore their default: the deployment remembers them, or rejects the run."""

from __future__ import annotations

from collections.abc import Mapping

DATABASES: Mapping[str, str] = {"lambdafs": "lambdafs_ndb_database", "hopsfs": "lambdafs_hopsfs_database"}
"""The setting that names the database of each file system."""
