"""The names of properties in jars."""

from __future__ import annotations

import re

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.jar_properties import (
    PROPERTY_NAME,
    names_in,
    nearest_names,
)
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from lab.hadoop import packing
from lab.hadoop.config_keys import keys_class

DEFAULTS = b"""<configuration>
  <property><name> fs.listed </name><description>See fs.mentioned</description></property>
  <!-- <property>
    <name>fs.commented</name></property> -->
</configuration>"""


@pytest.fixture(scope="module")
def jar(tmp_path_factory):
    def write(members):
        path.write_bytes(packing.jar(members))
        return path

    path = tmp_path_factory.mktemp("jars") / "one.jar"
    return write


def test_only_whole_constants_and_default_entries_are_names(jar):
    constants = keys_class(["dfs.whole", "dfs.prefix.", "dfs.message is wrong", "see dfs.other", "dfs.recipe.\x01"])
    found = names_in(jar(constants | {"core-default.xml": DEFAULTS, "core-site.xml": b"<name>fs.site</name>"}))
    assert sorted(found) == ["dfs.whole", "fs.listed"]


@seed(1)
@settings(max_examples=200, deadline=None)
@given(st.lists(st.text("aZ0._- \nλ", max_size=8) | st.integers(1, 250).map(lambda size: "a." + "b" * size)))
def test_the_names_among_any_constants_are_found(jar, constants):
    assert list(names_in(jar(keys_class(constants)))) == [one for one in constants if re.fullmatch(PROPERTY_NAME, one)]


def test_a_missing_name_gives_the_nearest_one_of_any_readable_jar(jar, tmp_path):
    (tmp_path / "damaged.jar").write_bytes(b"PK")
    jars = [tmp_path / "damaged.jar", tmp_path / "missing.jar", jar(keys_class(["a.batch-size", "a.port", "a.other"]))]
    assert nearest_names(["a.batchsize", "a.port", "x.y"], jars) == ["a.batch-size", "a.port"]
