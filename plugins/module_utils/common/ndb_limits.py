# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The sizes that an NDB cluster can have."""

from __future__ import annotations

MAX_DATA_NODES = 142
"""Their IDs end at 144, and the management servers have the first two."""
REPLICAS = (1, 2, 3, 4)
