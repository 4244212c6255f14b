# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs APT, and reports a failure in APT's own words."""

from __future__ import annotations

import fnmatch
import re
import shutil
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ..common.polling import poll
from .proxy import without_secrets

_LOCK_SECONDS = 300
_APT_GET = (
    *("apt-get", "--yes", "--quiet", f"-oDPkg::Lock::Timeout={_LOCK_SECONDS}", "-oAPT::Update::Error-Mode=any"),
    *("-oDPkg::Options::=--force-confdef", "-oDPkg::Options::=--force-confold"),
)
_LOCKED = "Could not get lock"
_SHOWN_LINES = 6
# The first that matches APT's words applies
_REMEDIES = {
    _LOCKED: "wait until that process has ended",
    "free space|No space left": "free some disk space",
    "dpkg was interrupted": "run `sudo dpkg --configure -a`",
    "dpkg returned an error": "correct what dpkg reports, run `sudo dpkg --configure -a`",
    "--fix-broken": "run `sudo apt-get --fix-broken install`",
    "remove is disabled|unmet dependencies": "resolve that conflict or use another host",
    "NO_PUBKEY|EXPKEYSIG|Missing key": "renew the key of that source, or remove it from /etc/apt/sources.list.d",
    "not valid yet": "correct the host's clock",
    "Failed to fetch|Err:": (
        "name a mirror that the host reaches in /etc/apt/sources.list or sources.list.d, or set its proxy as "
        "http_proxy and https_proxy in /etc/environment, or as Acquire::http::Proxy in /etc/apt/apt.conf.d"
    ),
    "": "correct the host's sources and settings in /etc/apt",
}
# What standard output adds to the errors
_DETAILS = re.compile(
    r"^(?:The following packages (?:have unmet|will be REMOVED)|dpkg: error|Err:).*(?:\n .*)*", re.MULTILINE
)


class AptError(Exception):
    """What APT has reported, and what to do."""

    def __init__(self, action: str, words: str) -> None:
        remedy = next(text for pattern, text in _REMEDIES.items() if re.search(pattern, words))
        super().__init__(f"APT cannot {action} ({words.strip()}), expected no error: {remedy}, and run again")


@dataclass
class Apt:
    """The APT of a host.

    Attributes:
        run: returns the exit code, the output and the error output of a command.
        may_remove: whether an installation may remove conflicting packages.
        update_errors: those of the last update. They matter only if a package then cannot be installed.
    """

    run: Callable[[Sequence[str]], tuple[int, str, str]]
    may_remove: bool = False
    update_errors: str = ""
    _options: list[str] = field(default_factory=list)

    def missing(self, packages: Sequence[str]) -> list[str]:
        """Those that are not installed. Each is a name, or NAME=VERSION with an optional asterisk at the end."""
        listing = self.run(["dpkg-query", "--show", r"--showformat=${db:Status-Status} ${Package}=${Version}\n"])[1]
        installed = re.findall("^installed (.+)", listing, re.MULTILINE)
        return [one for one in packages if not fnmatch.filter(installed, one if "=" in one else f"{one}=*")]

    def isolate(self, directory: Path) -> None:
        """Keep package lists and downloads in this directory from now on, and run no hooks, as check mode requires."""
        directory.chmod(0o755)  # APT downloads as the user _apt
        for name in ("lists", "archives"):
            (directory / name / "partial").mkdir(parents=True)
        lists = Path(self.run(["apt-config", "shell", "lists", "Dir::State::Lists/d"])[1].split("'")[1])
        for file in lists.glob("*_*"):
            shutil.copy2(file, directory / "lists")
        hooks = (f"#clear APT::Update::{name};\n" for name in ("Pre-Invoke", "Post-Invoke", "Post-Invoke-Success"))
        (directory / "apt.conf").write_text("".join(hooks), encoding="ascii")
        places = {"State::Lists": directory / "lists", "Cache": directory, "Cache::Archives": directory / "archives"}
        places["Log"] = directory  # a simulation writes its plan there
        self._options = [f"-c{directory}/apt.conf", *(f"-oDir::{name}={path}" for name, path in places.items())]

    def update(self) -> None:
        """Update the package lists, whatever their age: cloud-init touches them at the first boot."""
        # APT itself waits only for dpkg's lock
        self.update_errors = poll(lambda: self._errors("update"), lambda words: _LOCKED not in words, _LOCK_SECONDS, 4)

    def check(self, packages: Sequence[str]) -> None:
        """Raise AptError if the packages could not be installed. After a failed update, only a download shows that."""
        if words := self._errors("check"):
            raise AptError("install packages", words)
        self.install(packages, *(["--download-only", "-oAcquire::Retries=0"] if self.update_errors else ["--simulate"]))

    def install(self, packages: Sequence[str], *options: str) -> None:
        """Install the packages without those that they recommend, or raise AptError."""
        removal = [] if self.may_remove else ["--no-remove"]
        if words := self._errors("install", "--no-install-recommends", *removal, *options, "--", *packages):
            raise AptError(f"install {', '.join(packages)}", f"{self.update_errors} {words}")

    def _errors(self, *arguments: str) -> str:
        """Run apt-get. Returns its errors if it fails."""
        code, output, errors = self.run([*_APT_GET, *self._options, *arguments])
        return (_gist(output, errors) or f"exit code {code}") if code else ""


def _gist(output: str, errors: str) -> str:
    """APT's messages on one line. It repeats a cause for each file, and on both streams."""
    by_cause: dict[str, str] = {}
    for message in [*_DETAILS.findall(output), *errors.splitlines()]:
        cause = re.sub(r"^Err:.*|^.: Failed to fetch \S+|'\S+://[^']*'", "", message)
        if not message.startswith("N: "):
            by_cause.setdefault(" ".join(cause.split()), " ".join(message.split()))
    return without_secrets(" ".join(list(by_cause.values())[-_SHOWN_LINES:]))
