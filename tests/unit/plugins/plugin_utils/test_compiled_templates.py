"""Templates that come compiled from Jinja's cache give what they give without it."""

from __future__ import annotations

import sys
import tempfile
from inspect import unwrap
from pathlib import Path
from typing import Any

import pytest
from ansible._internal._templating import _jinja_bits as bits
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.compiled_templates import keep_compiled_templates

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


def results() -> list[Any]:
    """What each template and condition comes to, or why it has no value."""
    variables = {"numbers": [1, 2], "name": "x", "nested": trust_as_template("{{ name }}{{ numbers[1] }}")}
    templar = Templar(loader=DataLoader(), variables=variables)
    found: list[Any] = []
    calls = [(templar.template, text) for text in TEMPLATES]
    calls += [(templar.evaluate_conditional, text) for text in CONDITIONS]
    calls.append((lambda text: templar.template(text, escape_backslashes=False), TEMPLATES[2]))
    for work, text in calls:
        try:
            found.append(work(trust_as_template(text)))
        except AnsibleError as error:
            found.append(str(error))
    return found


def forget(monkeypatch: pytest.MonkeyPatch) -> None:
    """Be as a new process, which has the files of the cache and nothing in memory."""
    for name in ("compile", "compile_expression"):
        monkeypatch.setattr(bits.AnsibleEnvironment, name, unwrap(getattr(bits.AnsibleEnvironment, name)))
    keep_compiled_templates.cache_clear()


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A place for the cache, which goes with everything that the test puts in place.

    Another test of this process may have read an inventory, and so have put a cache in place.
    """
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    forget(monkeypatch)
    return tmp_path


def test_results_are_the_same_from_compiler_and_cache(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plain = results()
    keep_compiled_templates()
    assert results() == plain
    kept = list(folder.glob("*/ansible_*.cache"))
    assert (
        len(kept) == len(TEMPLATES) + len(CONDITIONS) - 2 + 2
    )  # less what cannot be compiled; nested; other backslashes

    def refuse(*_arguments: Any) -> None:
        raise AssertionError("compiled again")

    monkeypatch.setattr(bits.AnsibleEnvironment, "_generate", refuse)
    assert results() == plain
    forget(monkeypatch)
    keep_compiled_templates()
    assert results() == plain


def test_a_process_that_reads_many_inventories_has_one_cache(folder: Path) -> None:
    plain = results()
    keep_compiled_templates()
    keep_compiled_templates()
    assert results() == plain


def test_a_damaged_file_is_compiled_again(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plain = results()
    keep_compiled_templates()
    results()
    for path in folder.glob("*/ansible_*.cache"):
        path.write_bytes(path.read_bytes()[:-9])
    forget(monkeypatch)
    keep_compiled_templates()
    assert results() == plain


def test_without_a_safe_place_nothing_is_kept(folder: Path) -> None:
    keep_compiled_templates()
    (place,) = folder.iterdir()
    place.rmdir()
    assert len(results()) == len(TEMPLATES) + len(CONDITIONS) + 1
