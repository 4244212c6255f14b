"""Rules that hold for the repository as a whole."""

from __future__ import annotations

import ast
import re
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader

from tests.repository import BINARY, ROOT, project_content, project_files
from tools.group_vars import GROUP_VARS, render_from_role

THIS = Path(__file__).relative_to(ROOT)
# Written apart, so that a search for them finds no file of this repository
REGISTRIES = [
    rf"\b{domain}\.{top}\b"
    for domain, top in [
        ("pypi", "org"),
        ("pythonhosted", "org"),
        ("npmjs", "org"),
        ("debian", "org/debian"),
        ("ubuntu", "com/ubuntu"),
        ("galaxy.ansible", "com"),
        ("proxy.golang", "org"),
        ("docker", "io"),
        ("quay", "io"),
    ]
]
FORBIDDEN = {
    "registry host": "|".join(REGISTRIES),
    "path of one machine": (
        r"(?:^|[\s\"'=:])/(?:work|root|home/(?!ubuntu\b)\w+|farm)/|\.\./shared/(?:\w+\.md|facts|hooks)|/tmp/w/"
    ),
    "host key check switched off": (
        r"StrictHostKeyChecking[= ]+(?:no|off)\b|UserKnownHostsFile[= ]+/dev/null"
        r"|host_key_checking\s*[=:]\s*(?i:false|no)\b"
    ),
    "certificate check switched off": r"validate_certs:\s*(?:false|no)\b|verify\s*=\s*False",
    "secret": r"\bAKIA[0-9A-Z]{16}\b|^\s*-+BEGIN [A-Z ]*PRIVATE KEY",
    "unfinished": r"\b(?:TODO|FIXME|XXX)\b",
    "error passed over": r"ignore_errors:|\|\| true\b",
    "filter that deep-copies all variables with its input": r"ansible\.utils\.(?:keep|remove|replace)_keys",
    "pause of a play": r"ansible\.builtin\.pause\b",
    "sleep in disguise": r"Event\(\)\.wait\([^)]",
}
# The lab's fakes take time as the real programs do, and in these tests the time that passes is the subject
MAY_SLEEP_ONCE = ("lab/", "tests/e2e/test_night.py", "tests/unit/plugins/module_utils/test_detached_job.py")
PICTURES = Path("docs/pictures")
MOST_BYTES_OF_A_PICTURE = 200_000
LOCKS = [Path(f"requirements{part}.txt") for part in ("", "-dev", "-figures")]
LICENCE_AND_LOCKS = {Path("COPYING"), *LOCKS}

# What may know of the lab; everything else runs against AWS as it is
KNOWS_THE_LAB = re.compile(
    r"(?:lab|inventory/lab|molecule|tests|tools|bench|docs|changelogs)/|\.(?:ci|config|github)/|\.git\w+$"
    r"|\.(?:ansible-|yaml)lint$"
    r"|(?:Makefile|README\.md|CONTRIBUTING\.md|CHANGELOG\.rst|galaxy\.yml|pyproject\.toml|requirements-dev\.(?:in|txt))$"
)
# Modules that run on the control node alone, where Python is newer
ON_THE_CONTROL_NODE = re.compile(
    r"_?(?:aws|ec2|eks|experiment|helm|iam|openwhisk|scaling)_|(?:_?deployment_[a-z]+|_deadline|_validate_settings)\b"
)
OLDEST_ON_VMS = "3.9"
# M(...) is a link in a plugin's documentation, not a use
COLLECTION_NAME = re.compile(
    r"(?<!M\()\b(?P<collection>(?:amazon|ansible|awx|community|kubernetes)\."
    r"(?!_internal|builtin|cfg|executor|legacy|module_utils|parsing|plugins|vars)\w+)\.\w+"
)

# Used by one playbook alone, by those who have AWX
OPTIONAL = {"awx.awx"}


def text_of(path: Path) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def findings(pattern: str, files: list[Path]) -> list[str]:
    """Return `path:line: text` for every line of `files` that `pattern` is found in."""
    return [
        f"{path}:{number}: {line.strip()}"
        for path in files
        for number, line in enumerate(text_of(path).splitlines(), start=1)
        if re.search(pattern, line)
    ]


def with_imports(files: list[Path]) -> set[Path]:
    """Return the files with all of our module_utils that they import, directly or through others."""
    found: set[Path] = set()
    pending = list(files)
    while pending:
        path = pending.pop()
        if path not in found:
            found.add(path)
            pending += [
                module
                for node in ast.walk(ast.parse(text_of(path)))
                if isinstance(node, ast.ImportFrom) and node.level
                for module in modules_of(path, node)
            ]
    return found


def modules_of(importer: Path, imported: ast.ImportFrom) -> list[Path]:
    """Return the file of our module_utils that names are imported from, or those that are imported themselves."""
    path = importer.parents[imported.level - 1].joinpath(*(imported.module or "").split("."))
    if (ROOT / path).is_dir():
        return [path / f"{alias.name}.py" for alias in imported.names]
    return [path.with_suffix(".py")]


def load(path: str) -> Any:
    return yaml.safe_load(text_of(Path(path)))


@pytest.mark.parametrize("pattern", FORBIDDEN.values(), ids=FORBIDDEN)
def test_nothing_forbidden_is_written_anywhere(pattern: str) -> None:
    assert findings(pattern, [path for path in project_files() if path not in {THIS, *LICENCE_AND_LOCKS}]) == []


def sleeps(tree: ast.AST) -> set[int]:
    """Return the lines that call `sleep`."""
    calls = (node for node in ast.walk(tree) if isinstance(node, ast.Call))
    return {call.lineno for call in calls if ast.unparse(call.func) in {"sleep", "time.sleep"}}


def test_python_sleeps_only_in_a_loop() -> None:
    """Wait for a condition, not for a guessed time."""
    files = [path for path in project_files() if path.suffix == ".py" and not str(path).startswith(MAY_SLEEP_ONCE)]
    found = []
    for path in (path for path in files if "sleep(" in text_of(path)):
        tree = ast.parse(text_of(path))
        loops = (node for node in ast.walk(tree) if isinstance(node, (ast.For, ast.While)))
        found += [f"{path}:{line}" for line in sleeps(tree).difference(*map(sleeps, loops))]
    assert found == []


def test_the_locks_name_no_host() -> None:
    assert findings(r"https?://|index-url", LOCKS) == []


def test_nothing_but_the_lab_and_the_tests_knows_of_the_lab() -> None:
    others = [path for path in project_files() if not KNOWS_THE_LAB.match(path.as_posix())]
    assert findings(r"(?i)\blab\b", [path for path in others if path not in LICENCE_AND_LOCKS]) == []


def test_symlinks_point_at_something_inside_the_repository() -> None:
    links = [ROOT / path for path in project_files() if (ROOT / path).is_symlink()]
    assert [link for link in links if not link.resolve().is_relative_to(ROOT) or link.readlink().is_absolute()] == []


def test_what_is_no_text_is_a_small_picture_of_the_documentation() -> None:
    binary = [path for path in project_content() if path.suffix in BINARY]
    assert [path for path in binary if path.parent != PICTURES] == []
    sizes = {path: (ROOT / path).stat().st_size for path in project_content() if path.parent == PICTURES}
    assert {path: size for path, size in sizes.items() if size > MOST_BYTES_OF_A_PICTURE} == {}


def test_group_vars_are_in_step_with_the_settings_role() -> None:
    present = GROUP_VARS.read_text(encoding="utf-8")
    assert present == render_from_role(present), "run `make settings`"


def test_galaxy_and_requirements_name_the_same_collections() -> None:
    listed = {entry["name"]: entry["version"] for entry in load("requirements.yml")["collections"]}
    assert listed == load("galaxy.yml")["dependencies"]


def test_every_collection_that_is_used_is_a_dependency_and_every_dependency_is_used() -> None:
    content = [path for path in project_files() if path.parts[0] in {"roles", "playbooks", "plugins", "inventory"}]
    used = {
        found["collection"]
        for path in content
        if path.suffix in {".yml", ".py", ".j2"}
        for found in COLLECTION_NAME.finditer(text_of(path))
    }
    assert used - OPTIONAL == set(load("galaxy.yml")["dependencies"])


def test_every_shell_script_stops_at_the_first_error() -> None:
    scripts = [path for path in project_files() if path.suffix == ".sh" or path == Path(".ci/run")]
    assert [path for path in scripts if not re.search(r"^set -e", text_of(path), re.MULTILINE)] == []


def test_no_file_of_a_role_or_playbook_makes_ansible_warn_of_a_key_that_stands_twice(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("ANSIBLE_DUPLICATE_YAML_DICT_KEY", "error")
    for path in project_files():
        if path.parts[0] in {"roles", "playbooks", "inventory"} and path.suffix == ".yml":
            DataLoader().load_from_file(str(ROOT / path))


@pytest.fixture(scope="module")
def on_vms() -> list[Path]:
    """What runs on VMs: modules with what they import, and programs of roles."""
    sources = [path for path in project_files() if path.suffix == ".py"]
    modules = [path for path in sources if path.parent == Path("plugins/modules")]
    programs = [path for path in sources if path.parts[0] == "roles"]
    found = with_imports([path for path in modules if not ON_THE_CONTROL_NODE.match(path.name)] + programs)
    assert {path.parts[0] for path in found} == {"plugins", "roles"}
    return sorted(found)


def test_what_runs_on_vms_keeps_to_the_oldest_python_that_ansible_takes_there(on_vms: list[Path]) -> None:
    vermin = [
        str(Path(sys.executable).with_name("vermin")),
        "--quiet",
        "--violations",
        "--no-tips",
        f"-t={OLDEST_ON_VMS}-",
    ]
    found = subprocess.run([*vermin, *map(str, on_vms)], cwd=ROOT, check=False, text=True, capture_output=True)
    code, shown = found.returncode, found.stdout + found.stderr
    assert code == 0, shown


def test_every_package_of_module_utils_has_a_layer():
    contracts = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["importlinter"]["contracts"]
    (contract,) = (one for one in contracts if one["name"] == "Layers of module_utils")
    packages = {path.parent.name for path in ROOT.glob("plugins/module_utils/*/*.py")}
    assert packages == {name for layer in contract["layers"] for name in layer.split(" | ")}
