"""The results of the status role's tasks, as the report needs them."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.answers import status_schema

SETTINGS = {"database": "hops", "deployments": 4, "file_systems": {"λFS": "hops", "HopsFS": "hops"}, "drivers": {}}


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


@pytest.mark.parametrize(
    ("drivers", "is_formatted", "listed"),
    [
        ({"λFS": ["a"], "HopsFS": []}, False, ["one"]),
        ({"λFS": ["a"], "HopsFS": []}, True, ["one", "two"]),
        ({"λFS": ["a"], "HopsFS": ["b"]}, False, ["one", "two"]),
        ({"λFS": [], "HopsFS": []}, False, ["one", "two"]),
    ],
)
def test_the_empty_database_of_an_omitted_file_system_is_not_listed(drivers, is_formatted, listed):
    schema = {"version": 3, "tables": [], "missing": [], "drift": {}}
    found = [{"item": name, "formatted": is_formatted, "inodes": 0, "unfinished": False} for name in ("one", "two")]
    settings = SETTINGS | {"file_systems": {"λFS": "one", "HopsFS": "two"}, "drivers": drivers}
    assert [one["database"] for one in status_schema(schema, found, settings)["file_systems"]] == listed
