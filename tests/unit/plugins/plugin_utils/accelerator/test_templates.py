"""Cached templates give the same results, and only those of this collection's files reach the disk."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from ansible._internal._datatag._tags import Origin
from ansible._internal._templating import _jinja_bits as bits
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator import scope, templates
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.switch import _apply

TEMPLATES = (
    "{{ numbers | map('int') | sum }}",
    "a {{ name }}\n",
    "{{ 'back\\slash' ~ name }}",
    "{%- for one in numbers -%}{{ one }},{%- endfor -%}",
    "{{ nested }}",
    "{{ missing }}",
    "{{ two words }}",
)
CONDITIONS = ("name == 'x'", "numbers | length > 3", "missing == 1", "name is match('\\w+$')", "two words")


def results(file: Path) -> list[Any]:
    """What each template and condition comes to, or why it has no value."""
    variables = {"numbers": [1, 2], "name": "x", "nested": trust_as_template("{{ name }}{{ numbers[1] }}")}
    templar = Templar(loader=DataLoader(), variables=variables)
    found: list[Any] = []
    calls = [(templar.template, text) for text in TEMPLATES]
    calls += [(templar.evaluate_conditional, text) for text in CONDITIONS]
    calls.append((lambda text: templar.template(text, escape_backslashes=False), TEMPLATES[2]))
    for work, text in calls:
        try:
            found.append(work(Origin(path=str(file)).tag(trust_as_template(text))))
        except AnsibleError as error:
            found.append(str(error))
    return found


@pytest.fixture
def own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A role's file that has all templates, in a collection of its own."""
    monkeypatch.setattr(scope, "COLLECTION", tmp_path)
    monkeypatch.setattr("sys.dont_write_bytecode", False)
    file = tmp_path / "roles" / "main.yml"
    file.parent.mkdir()
    file.write_text("\n".join([*TEMPLATES, *CONDITIONS]), encoding="utf-8")
    yield file
    scope.is_own_file.cache_clear()


def cached_results(file: Path, directory: Path) -> list[Any]:
    """The results in a process that has the cache's files and nothing in memory."""
    with patch.object(templates, "cache_directory", return_value=directory), _apply([templates.patch()]):
        return results(file)


def test_results_are_the_same_from_compiler_and_cache(
    own: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    plain = results(own)
    assert cached_results(own, tmp_path) == plain
    generate, compiled = bits.AnsibleEnvironment._generate, []
    monkeypatch.setattr(
        bits.AnsibleEnvironment, "_generate", lambda *given, **more: compiled.append(1) or generate(*given, **more)
    )
    assert cached_results(own, tmp_path) == plain
    assert len(compiled) == 1  # the variable `nested`, which is from no file


@pytest.mark.parametrize("kept", [0, 20, -9])
def test_a_damaged_file_is_compiled_again(own: Path, tmp_path: Path, kept: int) -> None:
    plain = cached_results(own, tmp_path)
    for path in tmp_path.glob("template-*"):
        path.write_bytes(path.read_bytes()[:kept])
    assert cached_results(own, tmp_path) == plain


def test_a_cache_that_was_removed_meanwhile_does_no_harm(own: Path, tmp_path: Path) -> None:
    assert cached_results(own, tmp_path / "gone") == results(own)


@pytest.mark.parametrize("place", ["group_vars/all.yml", "playbooks/group_vars/all.yml", "mine.yml"])
def test_a_users_templates_stay_off_the_disk(own: Path, tmp_path: Path, place: str) -> None:
    file = tmp_path / place
    file.parent.mkdir(parents=True, exist_ok=True)
    own.rename(file)
    assert cached_results(file, tmp_path) == results(file)
    assert not list(tmp_path.glob("template-*"))


def test_text_that_is_not_in_the_file_stays_off_the_disk(own: Path, tmp_path: Path) -> None:
    own.write_text("$ANSIBLE_VAULT;1.1;AES256\n6162\n", encoding="ascii")
    assert cached_results(own, tmp_path) == results(own)
    assert not list(tmp_path.glob("template-*"))
