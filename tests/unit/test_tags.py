"""Every playbook that users run declares its tags, and rejects others before it contacts AWS or a VM."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.scope import Declaration, Run, scope_problems

from tests.repository import ROOT, playbook_file
from tests.unit.playbook_tasks import ENTRY_POINTS
from tests.unit.static_hosts import play, write_inventory

# status.yml reads the tags of the tiers from ansible_skip_tags
_NOT_ON_TASKS = {"status": {"zookeeper", "ndb", "openwhisk"}}


def entries(name: str) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = yaml.safe_load(playbook_file(name).read_text(encoding="utf-8"))
    return found


def declaration(name: str) -> Declaration:
    first = entries(name)[0]
    assert first.get("ansible.builtin.import_playbook") == "plays/scope.yml", f"{name}.yml must import scope.yml first"
    return Declaration(**first["vars"]["__scope"])


@pytest.mark.parametrize("name", ENTRY_POINTS)
def test_the_declared_tags_are_the_real_ones(name: str) -> None:
    command = ["ansible-playbook", "-i", "other,", f"playbooks/{name}.yml", "--list-tags", "--tags", "all,never"]
    listed = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout
    real = {tag for tags in re.findall(r"TASK TAGS: \[(.*)\]", listed) for tag in re.findall(r"\w+", tags)}
    declared = declaration(name)
    assert declared.playbook == name
    assert declared.tags - _NOT_ON_TASKS.get(name, set()) == real - {"always", "never"}


@pytest.mark.parametrize("name", ENTRY_POINTS)
def test_only_the_outer_declaration_counts(name: str) -> None:
    for entry in entries(name)[1:]:
        imported = Path(entry.get("ansible.builtin.import_playbook", "")).stem
        if imported and "__scope" in entries(imported)[0].get("vars", {}):
            assert entry["vars"]["__scope_nested"], imported


def test_documented_commands_are_accepted() -> None:
    files = [ROOT / "README.md", *ROOT.glob("docs/*.md"), *ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("bench/*.sh")]
    text = "\n".join(path.read_text(encoding="utf-8") for path in files)
    commands = set(re.findall(r"(\w+)\.yml --(tags|skip-tags) ([a-z]+(?:,[a-z]+)*)", text))
    templates = yaml.safe_load((ROOT / "roles/awx/vars/main.yml").read_text(encoding="utf-8"))["__awx_templates"]
    commands |= {(Path(one["playbook"]).stem, "tags", one["tags"]) for one in templates if "tags" in one}
    assert ("site", "skip-tags", "verify") in commands
    for name, option, given in commands:
        tags = frozenset(given.split(","))
        if name in ENTRY_POINTS:
            assert scope_problems(declaration(name), Run(tags) if option == "tags" else Run(skipped=tags)) == []


@pytest.mark.parametrize(
    ("playbook", "arguments", "message"),
    [
        ("site.yml", "--tags zookeper", "did you mean zookeeper?"),
        ("site.yml", "--limit localhost,other -e lambdafs_namenode_prune=true", "--limit excludes node,"),
        ("lambdafs.cluster.rolling_restart", "--tags nbd", "did you mean ndb?"),
        ("playbooks/restore.yml", "--tags dril", "did you mean drill?"),
        ("playbooks/backup.yml", "--tags ndb", "--tags ndb is not a tag of backup.yml"),
        ("playbooks/backup.yml", "--limit localhost,other", "--limit excludes node,"),
        ("playbooks/stop.yml", "--limit localhost,other", "--limit excludes node,"),
        ("playbooks/upgrade.yml", "--skip-tags openwhisk", "would leave the job of upgrade.yml incomplete"),
        ("playbooks/renew.yml", "--tags ndb", "--tags ndb is not a tag of renew.yml, expected none"),
    ],
)
def test_a_run_is_rejected_by_its_first_task(tmp_path: Path, playbook: str, arguments: str, message: str) -> None:
    code, output = play(playbook, write_inventory(tmp_path, {"ndb_datanode": ["node", "other"]}), *arguments.split())
    assert code != 0, output
    assert message in output, output
    assert "localhost : ok=1 changed=0 " in output, "only the search for templates in connection variables precedes it"


def test_the_directory_shows_only_the_playbooks_that_the_readme_lists() -> None:
    assert sorted(path.stem for path in ROOT.glob("playbooks/*.yml")) == ENTRY_POINTS
