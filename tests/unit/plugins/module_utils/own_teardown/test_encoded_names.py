from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.host import _is_encoded_name

OBJECTS = [["données", "t", "InnoDB table"], ["lab", "größe", "InnoDB table"]]


@pytest.mark.parametrize(
    ("database", "name", "expected"),
    [("donn@0pes", "t", True), ("lab", "gr@1i@1je", True), ("lab", "gr@1i@1je_copy", False), ("lab", "größe", False)],
)
def test_the_file_of_a_table_with_other_letters_is_no_second_table(database, name, expected):
    assert _is_encoded_name([database, name, "table"], OBJECTS) is expected
