"""scripts/draw.py, run as a program without AWS, an inventory or a state directory."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info as experiment_info
from ansible_collections.lambdafs.cluster.plugins.action import experiment_report

from tests.repository import ROOT, load_program
from tests.unit.plugins.action.test_experiment import run
from tests.unit.plugins.module_utils.experiment.test_report import ONE_RUN, PRICES, measured
from tests.unit.raw_results import store_experiment
from tests.unit.scripts.record_results import DRAWN, unpack
from tests.unit.stored_experiments import column, measure, without_figures

RELEASES = sorted(Path(__file__).parent.glob("released/*.json"), key=lambda file: int(file.stem.split(".")[1]))
TABLES = ("results.csv", "ratios.txt", "ratios.csv")
draw = load_program("scripts/draw.py")


def shell(command: str, directory: Path, home: Path, **environment: str) -> subprocess.CompletedProcess[str]:
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.defpath}"
    return subprocess.run(
        ["bash", "-c", command],
        cwd=directory,
        env={"HOME": str(home), "PATH": path, **environment},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


def reported(directory: Path, *others: Path, prices: dict = PRICES) -> dict[str, bytes]:
    """The tables that the experiment writes."""
    run(experiment_report, {"folders": [*map(str, (directory, *others))], "path": str(directory), "prices": prices})
    return tables(directory)


def tables(directory: Path) -> dict[str, bytes]:
    return {name: (directory / name).read_bytes() for name in TABLES}


@pytest.fixture
def main(monkeypatch):
    """Run the command in this process, and without figures, which take seconds."""
    without_figures(monkeypatch)
    monkeypatch.setattr(sys, "path", list(sys.path))
    return lambda *arguments: draw.main([*map(str, arguments)])


@pytest.mark.slow
def test_the_documented_commands_draw_the_results(tmp_path):
    for name, builds in {"compare": ("baseline", "modified"), "again": ("baseline",)}.items():
        for build in builds:
            measure(tmp_path / "results" / name, f"systems: lambdafs\n{ONE_RUN}", build)
    for name in ("scripts", "docs"):
        (tmp_path / name).symlink_to(ROOT / name)
    commands = re.findall(r"^python scripts/.*", (ROOT / "docs/results.md").read_text(encoding="utf-8"), re.MULTILINE)
    done = shell(" && ".join(commands), tmp_path, tmp_path)
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "results/compare/ratios.txt").read_text(encoding="utf-8") in done.stdout
    assert (tmp_path / "results/compare/figure.png").read_bytes().startswith(b"\x89PNG")
    figure = (tmp_path / "paper/figure.svg").read_text(encoding="utf-8")
    assert "λFS with batching" in figure
    assert "λFS, baseline" in figure
    assert "modified" not in figure
    assert column(tmp_path / "both", "experiment") == ["compare", "compare", "again"]
    assert column(tmp_path / "published", "latency_p99_ms") == column(tmp_path / "drawn", "latency_p99_ms")
    assert set(column(tmp_path / "drawn", "missing")) == {""}


@pytest.mark.slow
def test_the_installed_collection_without_matplotlib_writes_the_tables_keeps_the_panels_and_fails(tmp_path):
    installed = tmp_path / "ansible_collections/lambdafs/cluster"
    for name in ("meta", "plugins", "roles", "scripts"):
        shutil.copytree(ROOT / name, installed / name)
    directory = unpack(RELEASES[-1], tmp_path / "my results") / "small"
    manifest = json.loads((directory / "manifest.json").read_text(encoding="utf-8")) | {"panels": ["panels/a.pdf"]}
    (directory / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    (directory / "panels").mkdir()
    (directory / "panels/a.pdf").touch()
    (tmp_path / "my results/matplotlib.py").write_text("raise ImportError", encoding="utf-8")
    environment = {"PYTHONPATH": str(tmp_path / "my results"), "PYTHONIOENCODING": "ascii"}
    done = shell(f"python {installed}/scripts/draw.py .", directory, tmp_path, **environment)
    assert done.returncode == 1, done.stderr
    assert str(installed / "requirements-figures.txt") in done.stderr, done.stderr
    assert "against HopsFS" in done.stdout
    assert (directory / "panels/a.pdf").exists()
    assert column(directory, "loaded_deployments") == ["2", "20", "", ""]


@pytest.mark.slow
def test_a_copy_without_logs_and_samples_gives_the_same_files_with_any_matplotlibrc(tmp_path):
    text = "clients: 1\nrepetitions: 2\noperations: {random_workload: {workload_duration_ms: 5000}, stat: }"
    original = store_experiment(tmp_path / "original/one", text)
    assert shell(f"python {ROOT}/scripts/draw.py .", original, tmp_path).returncode == 0
    ignored = shutil.ignore_patterns("*.log", "random_workload_data")
    copy = shutil.copytree(original, tmp_path / "copy/one", ignore=ignored)
    settings = "text.usetex: True\nlines.linewidth: 9\nlines.marker: x\nsavefig.bbox: tight\nfont.family: serif\n"
    (copy / "matplotlibrc").write_text(settings, encoding="utf-8")
    done = shell(f"python {ROOT}/scripts/draw.py . --output ../drawn", copy, tmp_path)
    assert done.returncode == 0, done.stderr
    names = [file.relative_to(copy.with_name("drawn")) for file in copy.with_name("drawn").rglob("*.*")]
    assert {"figure.png", "latency.svg", "timeline.csv", "distribution-read.pdf"} <= {name.name for name in names}
    assert [name for name in names if (copy / "../drawn" / name).read_bytes() != (original / name).read_bytes()] == []


def test_a_python_without_ansible_is_named(tmp_path):
    done = shell("python -S scripts/draw.py .", ROOT, tmp_path)
    assert done.returncode == 1
    assert "pip install ansible" in done.stderr
    assert "Traceback" not in done.stderr


def test_a_renamed_copy_has_the_tables_and_prices_of_the_experiment(tmp_path, main, monkeypatch, capsys):
    expected = reported(measured(tmp_path / "one", ONE_RUN))
    copy = (tmp_path / "one").rename(tmp_path / "a copy, {{ renamed }}")
    monkeypatch.setenv("HOME", str(tmp_path))
    for output in ("~/out", copy, copy):
        assert main(f"~/{copy.name}/", f"--output={output}") is None
        assert tables(Path(output).expanduser()) == expected
    assert column(copy, "servers_usd_per_hour") == ["2.6", "2.0"]
    assert expected["ratios.txt"].decode() in capsys.readouterr().out


def test_each_experiment_has_its_own_prices_unless_the_first_has_drawn_it(tmp_path, main):
    one, two = measured(tmp_path / "one", ONE_RUN), measured(tmp_path / "two", ONE_RUN)
    reported(one)
    reported(two, prices={**PRICES, "instances": {"m5.large": 1}})
    for _again in range(2):
        assert main(one, two) is None
        assert column(one, "servers_usd_per_hour") == ["2.6", "2.0", "5.1", "4.0"]
    expected = reported(one, two)
    assert (main(one, two), tables(one)) == (None, expected)


def test_an_interrupted_experiment_is_drawn(tmp_path, main):
    directory = measured(tmp_path / "one", "clients: [0, 1]\nrepetitions: 1\noperations: write\n")
    (directory / "runs/run-003/manifest.json").unlink()
    assert main(directory) is None
    assert column(directory, "run") == ["run-000", "run-001", "run-002"]


def test_copies_with_the_same_name_are_not_averaged_and_a_directory_counts_once(tmp_path, main):
    text = "clients: 0\nrepetitions: 1\nsystems: lambdafs\noperations: random_workload\n"
    monday, friday = (measured(tmp_path / day / "one", text) for day in ("monday", "friday"))
    assert main(monday, friday, friday / "runs/..") is None
    assert column(monday, "experiment") == ["one", "friday/one"]


def test_a_workload_without_its_samples_fails_every_time(tmp_path, main):
    text = "clients: 0\nrepetitions: 1\noperations: {random_workload: {workload_duration_ms: 2000}}"
    directory = store_experiment(tmp_path / "one", text)
    shutil.rmtree(min(directory.glob("runs/*/random_workload_data")))
    assert ["ratios.txt" in main(directory) for _again in range(2)] == [True, True]


def test_a_series_is_renamed_by_its_name_as_typed(tmp_path, main):
    directory = measure(tmp_path / "one", ONE_RUN)
    assert main("--rename", "lambdafs", " $ours$ ", directory, "--rename", "HopsFS", "λFS") is None
    assert (directory / "ratios.txt").read_text(encoding="utf-8").startswith("$ours$ against λFS, by")


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["one", "--rename", "Hops", "x"], "'λFS' or 'HopsFS'"),
        (["one", "--rename", "HopsFS", "λFS"], "Several series"),
        (["one", "--rename", "HopsFS", " "], "empty"),
        (["."], "name the directory of an experiment"),
        (["one/experiment.json"], "name the directory of an experiment"),
        (["other"], "lacks name, systems"),
        (["one", "--output", "other"], "results.csv but no report"),
        (["one", "--output", "other/results.csv"], "--output"),
    ],
)
def test_a_mistake_is_named_and_nothing_is_written(tmp_path, main, monkeypatch, arguments, expected):
    measure(tmp_path / "one", ONE_RUN)
    (tmp_path / "other").mkdir()
    for name in ("experiment.json", "results.csv"):
        (tmp_path / "other" / name).write_text("[]", encoding="utf-8")
    before = set(tmp_path.rglob("*"))
    monkeypatch.chdir(tmp_path)
    assert expected in main(*arguments)
    assert set(tmp_path.rglob("*")) == before


@pytest.mark.parametrize("release", RELEASES, ids=lambda file: file.stem)
def test_the_results_of_each_release_keep_their_runs_and_numbers(tmp_path, main, release):
    directory = unpack(release, tmp_path) / "small"
    names = ("run", "operation", "throughput_ops_per_s", "servers_usd_per_hour", "usd_per_million_ops")
    before = [column(directory, name) for name in names]
    assert len(before[0]) == 4
    assert all(before[-1])
    assert main(directory) is None
    assert [column(directory, name) for name in names] == before
    # In the first format, HopsFS ran with its cache
    baseline = "hopsfs_cache" if release == RELEASES[0] else "hopsfs"
    assert column(directory, "system") == ["lambdafs"] * 2 + [baseline] * 2
    assert (directory / "ratios.txt").read_text(encoding="utf-8").count(" 4.00 ") == 2


@pytest.mark.parametrize("release", RELEASES, ids=lambda file: file.stem)
def test_each_release_has_the_numbers_that_0_10_0_drew_also_after_its_raw_files_are_deleted(tmp_path, main, release):
    directory = unpack(release, tmp_path) / "small"
    expected = json.loads(DRAWN.read_text(encoding="utf-8"))[release.stem]
    assert (len(expected), expected["latency.csv"].count("\n"), expected["timeline.csv"].count("\n")) == (4, 11, 5)
    for _again in range(2):
        assert main(directory) is None
        for name, table in expected.items():
            drawn = (directory / name).read_text(encoding="utf-8").splitlines()
            lines = zip(
                table.splitlines(),
                [one for one in drawn if ",latency_p99_ms," not in one or one is drawn[0]],
                strict=True,
            )
            assert [before for before, now in lines if not f"{now},".startswith(f"{before},")] == []
        for file in (*directory.rglob("*.log"), *directory.glob("runs/*/*/*/*")):
            file.unlink()


@pytest.mark.parametrize("has_logs", [True, False])
def test_the_first_drawing_of_0_9_0_claims_lost_numbers_only_if_there_are_some(tmp_path, main, capsys, has_logs):
    directory = unpack(RELEASES[8], tmp_path) / "small"
    if not has_logs:
        shutil.rmtree(min(directory.glob("runs/*/random_workload_data")))
    main(directory)
    assert ("earlier" in capsys.readouterr().out.replace(str(tmp_path), "")) != has_logs


@pytest.mark.slow
def test_the_comparison_of_the_manual_has_the_ratios_that_it_shows(tmp_path):
    manual = (ROOT / "docs/comparison.md").read_text(encoding="utf-8")
    ((command, shown),) = re.findall(r"(python scripts/draw.py .*)\n```[^`]*`ratios.txt`.*\n\n```text\n([^`]*)", manual)
    done = shell(command, ROOT, tmp_path)
    assert done.returncode == 0, done.stderr
    drawn = (tmp_path / "cache/ratios.txt").read_text(encoding="utf-8")
    assert [line for line in shown.splitlines() if line not in drawn] == []


@pytest.mark.slow
def test_the_results_of_all_releases_share_the_figures(tmp_path):
    for release in RELEASES:
        unpack(release, tmp_path / release.stem)
    done = shell(f"python {ROOT}/scripts/draw.py */small --output all", tmp_path, tmp_path)
    assert done.returncode == 0, done.stderr
    assert len(set(column(tmp_path / "all", "experiment"))) == len(RELEASES) >= 9
    assert {file.name for file in tmp_path.glob("all/*.png")} == {"figure.png", "latency.png", "timeline.png"}


def test_an_included_experiment_names_the_runs_of_an_earlier_release_that_shared_their_namenodes(tmp_path, main):
    directory = unpack(RELEASES[6], tmp_path) / "autoscaling-paper"
    stored = json.loads((directory / "experiment.json").read_text(encoding="utf-8"))
    file = ROOT / "roles/experiment/files/autoscaling-paper.yml"
    plan = run(experiment_info, {"file": str(file), "folder": str(tmp_path), "deployment": stored["deployment"]})
    assert "6 whose repetitions shared their NameNodes" in plan["notices"][0]
    assert plan["earlier_tables"] == str(directory / "earlier/1")
    assert (main(directory), column(directory, "axis_value")) == (None, ["20", "20", "30", "30", "40", "40"])
