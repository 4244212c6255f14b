"""The chart that the lab installs, its own or the real one, as a Git repository in the layout of upstream's."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import yaml

from lab.commands import output, require_success
from lab.errors import LabError
from lab.files import write_atomically
from lab.settings import CHECKOUT, LabFiles, LabSettings, path_variable

_CHART = "helm/openwhisk"
_DATE = "2026-01-01T00:00:00Z"
# The same chart is the same commit on every machine, whatever the user has configured
_ENVIRONMENT = {
    "GIT_CONFIG_GLOBAL": os.devnull,
    "GIT_CONFIG_NOSYSTEM": "1",
    **{
        f"GIT_{role}_{key}": value
        for role in ("AUTHOR", "COMMITTER")
        for key, value in (("NAME", "lab"), ("EMAIL", "lab@localhost"), ("DATE", _DATE))
    },
}


def write(lab: LabSettings) -> None:
    """Commit the chart that suits the lab's nodes.

    Raises:
        LabError: the real chart is not where the user says, or cannot be cloned.
    """
    if not lab.has_real_nodes:
        _commit(lab.files, CHECKOUT / "lab/charts/openwhisk")
    elif own := path_variable("LAMBDAFS_LAB_CHART"):
        _commit(lab.files, _chart_in(own))
    else:
        with tempfile.TemporaryDirectory() as directory:
            _clone_default(directory)
            _commit(lab.files, _chart_in(Path(directory)))


def _chart_in(directory: Path) -> Path:
    for chart in (directory / _CHART, directory):
        if (chart / "Chart.yaml").is_file():
            return chart
    raise LabError(
        f"{directory} has no Chart.yaml and no {_CHART}/Chart.yaml, expected a chart or a checkout of "
        "openwhisk-deploy-kube; correct LAMBDAFS_LAB_CHART"
    )


def _clone_default(directory: str) -> None:
    defaults = yaml.safe_load((CHECKOUT / "roles/eks_openwhisk/defaults/main.yml").read_text(encoding="utf-8"))
    try:
        output("git", "clone", "--quiet", defaults["eks_openwhisk_chart_git"], directory)
        output("git", "-C", directory, "checkout", "--quiet", defaults["eks_openwhisk_chart_git_version"])
    except LabError as error:
        raise LabError(f"{error}; set LAMBDAFS_LAB_CHART to a local checkout of the chart") from error


def _commit(files: LabFiles, chart: Path) -> None:
    """Commit a chart as it is, and record the commit's id."""
    repository = files.chart_repository

    def git(*arguments: str) -> str:
        environment = {"PATH": os.environ.get("PATH", os.defpath), **_ENVIRONMENT}
        done = subprocess.run(
            ["git", *arguments], cwd=repository, env=environment, capture_output=True, text=True, check=False
        )
        require_success(done, f"git {arguments[0]}")
        return done.stdout.strip()

    shutil.rmtree(repository / "helm", ignore_errors=True)
    shutil.copytree(chart, repository / _CHART, ignore=shutil.ignore_patterns(".git"))
    git("init", "--quiet", "--initial-branch=aws")
    git("add", "--all")
    if git("status", "--porcelain"):
        git("commit", "--quiet", "--message=Chart")
    write_atomically(files.chart_commit, git("rev-parse", "HEAD"))
