"""Checks that the files, headings, playbooks, tags, variables and make targets in the documentation exist."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.repository import PLAYBOOK_FILES, ROOT, project_files
from tools import settings_reference

PAGES = [*ROOT.glob("*.md"), *ROOT.glob("docs/*.md"), *ROOT.glob("roles/*/README.md")]
LINK = re.compile(r"\]\((?!https?://)([^)#]*)(?:#([^)]*))?\)")
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
CODE = re.compile(r"```.*?```|`[^`\n]+`", re.DOTALL)
# Directories that contain a role's own files have other names; `*`, `<` and `…` stand for parts of a name
DIRECTORIES = {path.parts[0] for path in project_files() if path.parent.name} - {"meta"}
PATH = re.compile(rf"(?<![\w./<>$~:-])(?:{'|'.join(map(re.escape, sorted(DIRECTORIES)))})/(?:[\w.-]+/?)*+(?![*<…{{])")
TAGS = re.compile(r"--(?:skip-)?tags[ =]([\w,]+)")
VARIABLE = re.compile(r"(?<![\w./<-])(?:[a-z]+_)+[a-z\d]+\b(?![\w/(<*…-]|\.\w)")
TARGET = re.compile(r"\bmake ([a-z][a-z\d-]*)")
USERS_FILES = {
    "group_vars/all/settings.yml",
    "group_vars/all/vault.yml",
    "inventory/own/hosts.yml",
    "inventory/own/group_vars/",
    "inventory/own2",
    "playbooks/group_vars",
}
SOURCES = ("roles", "plugins", "playbooks", "inventory", "group_vars", "lab", "tools", "sql_scripts", "ansible.cfg")


def anchors(page: Path) -> set[str]:
    """The names under which a page's headings can be linked to."""
    kept = (re.sub(r"[^\w\- ]", "", heading.lower()) for heading in HEADING.findall(page.read_text(encoding="utf-8")))
    return {heading.strip().replace(" ", "-") for heading in kept}


def text_of(page: Path) -> str:
    return page.read_text(encoding="utf-8")


@pytest.fixture(scope="module")
def words() -> set[str]:
    """Every word in the sources."""
    files = [path for path in project_files() if path.parts[0] in SOURCES]
    return {word for path in files for word in re.findall(r"\w+", (ROOT / path).read_text(encoding="utf-8"))}


def tags_of(content: Any) -> set[str]:
    """All tags in a playbook."""
    if isinstance(content, list):
        return {tag for item in content for tag in tags_of(item)}
    if not isinstance(content, dict):
        return set()
    given = content.get("tags", [])
    return {*([given] if isinstance(given, str) else given), *tags_of(list(content.values()))}


@cache
def tags_of_playbooks() -> set[str]:
    """All tags that `--tags` may name."""
    tags = tags_of([yaml.safe_load(path.read_text(encoding="utf-8")) for path in PLAYBOOK_FILES])
    return {tag for tag in tags if "{{" not in tag}


def test_the_page_of_tags_lists_them_all() -> None:
    first_section = text_of(ROOT / "docs" / "tags.md").partition("\n## ")[0]
    cells = re.findall(r"^\|[^|]*\|([^|]*)\|", first_section, re.MULTILINE)
    assert {tag for cell in cells for tag in re.findall(r"`(\w+)`", cell)} == tags_of_playbooks() - {"always", "never"}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_link_targets_exist(page: Path) -> None:
    missing = []
    for target, anchor in LINK.findall(text_of(page)):
        path = (page.parent / target).resolve() if target else page
        if not path.exists() or (anchor and anchor not in anchors(path)):
            missing.append(f"{target}#{anchor}")
    assert missing == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_names_in_code_spans_exist(page: Path, words: set[str]) -> None:
    code = "\n".join(CODE.findall(text_of(page)))
    missing = {name for name in PATH.findall(code) if not (ROOT / name).exists()} - USERS_FILES
    missing |= {tag for given in TAGS.findall(code) for tag in given.split(",")} - tags_of_playbooks()
    missing |= set(TARGET.findall(code)) - set(re.findall(r"^([a-z\d-]+):", text_of(ROOT / "Makefile"), re.MULTILINE))
    missing |= set(VARIABLE.findall(code)) - words
    assert missing == set()


def test_documented_messages_exist_in_the_sources() -> None:
    page = text_of(ROOT / "docs" / "troubleshooting.md")
    explained = re.findall(r"^\| `([^`]+)` \|", page.partition("From SSH itself")[0], re.MULTILINE)
    assert len(explained) > 5
    files = [path for path in project_files() if path.parts[0] in ("plugins", "roles", "playbooks")]
    sources = " ".join((ROOT / path).read_text(encoding="utf-8") for path in files)
    parts = [part.strip("; ") for message in explained for part in message.split("…")]
    assert [part for part in parts if part not in sources] == []


def test_the_settings_reference_is_current():
    assert text_of(settings_reference.PAGE) == settings_reference.render(), "run make settings"


def test_the_index_links_to_every_page():
    linked = {target for target, _anchor in LINK.findall(text_of(ROOT / "docs/README.md"))}
    assert {page.name for page in ROOT.glob("docs/*.md")} - linked == {"README.md"}
