"""The user's properties, as the module hadoop_config adds and removes them."""

from __future__ import annotations

import json
import random
import re

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files import edit, parse
from ansible_collections.lambdafs.cluster.plugins.modules import _hadoop_config_info, hadoop_config

from tests.unit.plugins.modules.running import run

MANAGED = {"managed": "1"}
ARCHIVE = {
    "xml": "<configuration>\n  <property><name>theirs</name><value>2</value></property>\n</configuration>\n",
    "properties": "# Theirs\ntheirs = 2\n",
}


class File:
    def __init__(self, path, file_format, capsys):
        self.path, self.format, self.capsys = path, file_format, capsys
        self.options = {"path": str(path), "format": file_format, "properties": MANAGED}
        self.text = ARCHIVE[file_format]

    @property
    def text(self):
        return self.path.read_text(encoding="utf-8")

    @text.setter
    def text(self, text):
        self.path.write_text(text, encoding="utf-8")

    @property
    def values(self):
        return parse(self.text, self.format)

    def write(self, overrides, **more):
        return run(hadoop_config, self.capsys, **self.options, overrides=overrides, **more)

    def edit(self, properties):
        self.text = edit(self.text, self.format, properties)


@pytest.fixture(params=ARCHIVE)
def file(request, tmp_path, capsys):
    return File(tmp_path / "site", request.param, capsys)


@pytest.fixture
def xml(tmp_path, capsys):
    return File(tmp_path / "site", "xml", capsys)


def test_any_sequence_of_overrides_ends_with_the_original_text(file):
    chance = random.Random(1)  # noqa: S311
    names, parts = ["theirs", "managed", "new", "a b=c", "λ"], ["2", "-->", "<&", " ", "\\", "\n", "#", "λ"]
    file.write({})
    original = file.text
    for _ in range(40):
        chosen = chance.sample(names, chance.randint(0, 3))
        overrides = {name: "".join(chance.choices(parts, k=chance.randint(0, 3))) for name in chosen}
        file.write(overrides)
        assert file.values == {"theirs": "2", **MANAGED, **overrides}
        assert not file.write(overrides)["changed"]
    file.write({})
    assert file.text == original


def test_a_removal_is_reported_without_the_value(file):
    file.write({"theirs": "from-vault", "new": "from-vault"})
    written = file.text
    assert run(_hadoop_config_info, file.capsys, files=[{**file.options, "overrides": {}}])["differing"]
    planned = file.write({}, _ansible_check_mode=True)
    assert (planned["changed"], planned["properties"], file.text) == (True, ["new", "theirs"], written)
    assert "from-vault" not in json.dumps(file.write({})) + file.text


def test_an_override_with_a_secret_name_is_hidden(file):
    assert "hunter2" not in json.dumps(file.write({"my.password": "hunter2hunter2"}))


def test_a_property_that_the_user_appends_stays_and_is_no_change(file):
    file.write({"new": "3"})
    file.edit({"own": "4"})
    assert not file.write({"new": "3"})["changed"]
    file.write({})
    assert file.values == {"theirs": "2", "own": "4", **MANAGED}


@pytest.mark.parametrize("is_deployed", [False, True])
def test_the_users_definition_stays_if_the_override_has_the_same_value(file, is_deployed):
    if is_deployed:
        file.write({})
    file.edit({"own": "4"})
    file.write({"own": "4"})
    file.write({})
    assert file.values["own"] == "4"


def test_a_call_without_overrides_keeps_them(file):
    file.write({"new": "3"})
    assert not file.write(None)["changed"]


def test_what_an_earlier_release_appended_is_taken_over(file):
    file.edit({**MANAGED, "new": "3", "forgotten": "5"})
    before = file.values
    file.write({"new": "3", "theirs": "2"})
    assert file.values == before
    file.write({})
    assert file.values == {"theirs": "2", "forgotten": "5", **MANAGED}


def test_a_mark_whose_override_was_deleted_does_not_take_the_next_line(tmp_path, capsys):
    file = File(tmp_path / "site", "properties", capsys)
    file.write({"new": "3"})
    file.text = file.text.replace("new=3", "own=4")
    file.write({})
    assert file.values["own"] == "4"


@pytest.mark.parametrize("end", ["", "\n", "\r\n"])
def test_a_last_line_with_a_backslash_does_not_continue_into_an_override(tmp_path, capsys, end):
    file = File(tmp_path / "site", "properties", capsys)
    file.write({})
    file.text += f"own=4\\{end}"
    file.write({"new": "3"})
    file.write({})
    assert file.values == {"theirs": "2", "own": "4", **MANAGED}
    assert not file.write({})["changed"]


def test_a_deleted_override_does_not_take_the_property_before_it(xml):
    xml.write({"new": "3"})
    xml.edit({"own": "4"})
    xml.write({"new": "5"})
    xml.text = re.sub("<property[^>]*><name>new<.*?</property>", "", xml.text)
    xml.write({})
    assert xml.values == {"theirs": "2", "own": "4", **MANAGED}


def test_a_property_directly_after_a_reformatted_override_stays(xml):
    xml.write({"new": "3"})
    head, end, tail = xml.text.replace("><", ">\n<").rpartition("</property>")
    xml.text = f"{head}{end}\n<property><name>own</name><value>4</value></property>\n{tail}"
    xml.write({})
    assert xml.values == {"theirs": "2", "own": "4", **MANAGED}


def test_a_final_property_is_final_again_afterwards(xml):
    xml.text = xml.text.replace("</value>", "</value><final>true</final>")
    xml.write({})
    original = xml.text
    xml.write({"theirs": "3"})
    assert ">true</final>" not in xml.text
    xml.write({})
    assert xml.text == original


def test_an_experiment_returns_to_the_override(xml):
    xml.write({"theirs": "3"})
    original = xml.text
    for overrides in (None, {"theirs": "3"}):
        xml.write(overrides, temporary_properties={"theirs": "4"})
        assert xml.values["theirs"] == "4"
        xml.write(overrides)
        assert xml.text == original
