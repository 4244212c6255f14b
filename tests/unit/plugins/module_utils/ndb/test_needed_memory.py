# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import InvalidParameter, needed_memory_mib


def test_more_data_memory_needs_more() -> None:
    small, large = (needed_memory_mib({"DataMemory": size, "RedoBuffer": ""}, 20) for size in ("1G", "8G"))
    assert large - small == 7 * 1024


def test_a_value_out_of_range_is_reported() -> None:
    with pytest.raises(InvalidParameter, match="DataMemory is '8X', expected"):
        needed_memory_mib({"DataMemory": "8X"}, 20)
