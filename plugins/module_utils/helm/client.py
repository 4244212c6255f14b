# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The helm CLI, with one method per query or change. Uses no shell, and passes values on standard input."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

MAJOR_VERSION = 3
"""The oldest supported major version."""
NOT_FOUND = "release: not found"
HISTORY_MAX = 10
# Flags that apply a revision and wait for it, by major version. Helm 4 gets Helm 3's behavior: its default wait ignores
# load balancers, and server-side apply fails on fields that kubectl or a role has changed.
_APPLY_AND_WAIT = {MAJOR_VERSION: ["--wait"], 4: ["--wait=legacy", "--server-side=false"]}

Run = Callable[[Sequence[str], str], tuple[int, str, str]]
"""Runs a command with the given standard input, and returns its exit code, stdout and stderr."""


class HelmError(Exception):
    """Helm failed. The message is Helm's own error, on one line."""


@dataclass(frozen=True)
class Revision:
    """What Helm knows of one revision of a release."""

    number: int
    status: str
    values: Mapping[str, Any]
    manifest: str = field(repr=False)

    @property
    def pending(self) -> bool:
        """Whether an install, upgrade or rollback started and never finished."""
        return self.status.startswith("pending-")


@dataclass(frozen=True)
class Target:
    """A release and how long to wait for it, in seconds."""

    release: str
    namespace: str
    timeout: int


class Helm:
    """Runs the helm CLI for one release."""

    def __init__(self, run: Run, target: Target, run_rollout: Run | None = None) -> None:
        """`run_rollout` replaces `run` for the commands that wait for pods."""
        self._run = run
        self._run_rollout = run_rollout or run
        self._target = target
        self._major = MAJOR_VERSION

    def check_version(self) -> None:
        """Detect the version of helm, which decides the flags of later commands.

        Raises:
            HelmError: the version is not supported.
        """
        found = self._output("version", "--short").strip()
        major = re.match(r"v(\d+)\.", found)
        if not major or int(major[1]) not in _APPLY_AND_WAIT:
            supported = " or ".join(map(str, _APPLY_AND_WAIT))
            raise HelmError(f"helm is {found}; expected version {supported}; put a supported version first on PATH")
        self._major = int(major[1])

    def revision(self, number: int | None = None) -> Revision | None:
        """The latest revision or the one with this number, or None if the release does not exist."""
        chosen = [] if number is None else ["--revision", str(number)]
        code, out, error = self._run(["status", *self._release(), "--output", "json", *chosen], "")
        if code and NOT_FOUND in error:
            return None
        return _revision(_checked(code, out, error))

    def history(self) -> list[tuple[int, str]]:
        """Number and status of each revision, oldest first."""
        found = json.loads(self._output("history", *self._release(), "--output", "json", "--max", str(HISTORY_MAX)))
        return [(entry["revision"], entry["status"]) for entry in found]

    def upgrade(self, chart: Path, values: Mapping[str, Any], *, dry_run: bool = False) -> Revision:
        """Install or upgrade, and wait until every pod is ready and every Job has completed.

        Args:
            chart: the chart's directory.
            values: all values. None is reused from the previous revision.
            dry_run: only compute the revision with a server-side dry run.
        """
        waiting = ["--dry-run=server"] if dry_run else [*self._apply_and_wait(), "--wait-for-jobs"]
        command = ["upgrade", *self._release(), str(chart), "--install", "--reset-values", "--output", "json"]
        command += ["--history-max", str(HISTORY_MAX), "--values", "-", *waiting]
        run = self._run if dry_run else self._run_rollout
        return _revision(_checked(*run(command, json.dumps(values))))

    def template(self, chart: Path, values: Mapping[str, Any], kubernetes: str) -> str:
        """Render the release for a Kubernetes version, without contacting a cluster."""
        command = ["template", *self._release(), str(chart), "--kube-version", kubernetes, "--values", "-"]
        return _checked(*self._run(command, json.dumps(values)))

    def rollback(self, number: int) -> None:
        """Roll back to a revision, and wait for it."""
        release, *namespace = self._release()
        _checked(*self._run_rollout(["rollback", release, str(number), *namespace, *self._apply_and_wait()], ""))

    def uninstall(self) -> None:
        """Remove the release with its history, and wait until its objects are gone."""
        self._output("uninstall", *self._release(), "--wait", "--ignore-not-found", *self._timeout())

    def pull(self, chart: str, repository: str, version: str, folder: Path, *, unpack: bool = True) -> None:
        """Download a chart.

        Args:
            chart: its name in the repository, or its URL.
            repository: URL of the repository, or empty.
            version: its version, or empty for the latest.
            folder: the destination directory.
            unpack: whether to unpack the chart instead of saving its archive.
        """
        command = ["pull", chart, *(["--untar", "--untardir"] if unpack else ["--destination"]), str(folder)]
        command += ["--repo", repository] if repository else []
        command += ["--version", version] if version else []
        self._output(*command)

    def _output(self, *arguments: str) -> str:
        return _checked(*self._run(arguments, ""))

    def _release(self) -> list[str]:
        return [self._target.release, "--namespace", self._target.namespace]

    def _apply_and_wait(self) -> list[str]:
        return [*_APPLY_AND_WAIT[self._major], *self._timeout()]

    def _timeout(self) -> list[str]:
        return ["--timeout", f"{self._target.timeout}s"]


def _checked(code: int, out: str, error: str) -> str:
    if code:
        lines = [line.strip() for line in error.splitlines() if line.strip() and not line.startswith("WARNING:")]
        message = " ".join(lines).removeprefix("Error: ") or f"helm exited with code {code} and no error message"
        raise HelmError(message)
    return out


def _revision(text: str) -> Revision:
    found = json.loads(text)
    return Revision(
        number=found["version"],
        status=found["info"]["status"],
        values=found.get("config") or {},
        manifest=found.get("manifest") or "",
    )
