"""The results of the status role's tasks, as the report needs them."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.status.answers import status_schema

SETTINGS = {"database": "hops", "deployments": 4, "file_systems": {"λFS": "hops", "HopsFS": "hops"}}


def test_a_schema_that_was_not_queried_is_empty():
    assert status_schema({"skipped": True}, [], SETTINGS) == {}


def test_a_schema_lists_its_problems_and_file_systems():
    schema = {"version": 3, "tables": ["a", "b"], "missing": ["c"], "drift": {"b": ["a column"]}}
    state = {"formatted": True, "inodes": 7, "unfinished": False}
    assert status_schema(schema, [{"item": "hops", **state}, {"item": "other", "failed": True}], SETTINGS) == {
        "database": "hops",
        "version": 3,
        "tables": 2,
        "deployments": 4,
        "problems": ["c is missing", "b differs"],
        "file_systems": [{"database": "hops", "systems": ["λFS", "HopsFS"], **state}],
    }
