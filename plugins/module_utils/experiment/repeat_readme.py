# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The README in `repeat/`: the commands that repeat an experiment, what they need, and their time and cost."""

from __future__ import annotations

import json
import math
import shlex
import textwrap
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..software.bundle import CHECKSUMS, NAMES
from ..software.selection import JAR, NONE
from .directory import DEFINITION
from .file import NAME, ORIGINAL, REPEAT, REPEATED_FILE
from .forecast import estimated_usd
from .repeat_record import RECORD, VERSIONS, Build, Record

README, SETTINGS_FILE = "README.md", "settings.yml"
# Where the reader has the copy's directory `repeat`, and where the repeat's results go
_COPY, _RESULTS = f"copy/{REPEAT}", "~/repeat"
_WIDTH = 120

# The checksum of each file, by its name
Bundle = Mapping[str, str]


def jar_path(checksum: str) -> str:
    """Where `repeat/` has a jar."""
    return f"jars/{checksum[:12]}.jar"


def bundle_of(software: Mapping[str, str] | None) -> Bundle:
    """The files of a build's `software` that are in a bundle."""
    return {name: checksum for name, checksum in (software or {}).items() if name in NAMES}


def bundle_path(bundle: Bundle, bundles: Sequence[Bundle]) -> str:
    """Where the reader puts one of the bundles. That is outside the copy, which may be read-only."""
    return f"~/bundle-{index + 1}" if (index := bundles.index(bundle)) else "~/bundle"


@dataclass(frozen=True)
class Readme:
    """What the README describes.

    Attributes:
        name: of the experiment.
        bundles: those of the deployed builds and of the variants, each once.
        estimate: of all runs of one deployed build.
        hourly_prices: of the `deployment` and of a VM of each group; empty without AWS.
    """

    name: str
    record: Record
    bundles: Sequence[Bundle]
    estimate: Mapping[str, Any]
    hourly_prices: Mapping[str, Any]

    def text(self) -> str:
        """The content of the file. Its last command compares the repeat with the original."""
        blocks = [
            f"# Repeat the experiment {self.name}",
            self._versions(),
            self._effort(),
            *self._prerequisites(),
            "Copy the directory that contains this one to `copy` in the collection's checkout, and run these commands"
            " there. The last one needs matplotlib, and prints the repeat's ratios beside the original's.",
            "\n".join(["```console", *self._commands(), "```"]),
            f"The experiment rejects builds other than those in `{RECORD}`, and reports other versions. To measure"
            f" another build on purpose, remove the key `{ORIGINAL}` from `{REPEATED_FILE}`.",
            f"Comments in `{REPEATED_FILE}` and `{SETTINGS_FILE}` name the values that were omitted. Region, networks"
            " and keys come from your own settings.",
        ]
        wrapped = (one if one.startswith(("#", "```")) else _wrapped(one) for one in blocks)
        return "\n\n".join(wrapped) + "\n"

    def _deployments(self) -> list[Build]:
        """One build for each deployment of software. Of those that were deployed together, it is the latest."""
        known = (one for one in self.record.builds.values() if one.software is not None)
        return list({json.dumps(one.software, sort_keys=True): one for one in known}.values())

    def _versions(self) -> str:
        known = self.record.versions
        versions = [f"{title} {' and '.join(known[name])}" for name, title in VERSIONS.items() if known.get(name)]
        measured = f"It was measured with {', '.join(versions)}. " if versions else ""
        return f"{measured}`{RECORD}` lists the images, and the checksums of the builds."

    def _effort(self) -> str:
        count = max(len(self._deployments()), 1)
        text = f"After the deployment, the runs take about {math.ceil(count * self.estimate['seconds'] / 60)} minutes"
        if not self.estimate["measured"]:
            text += " (a guess, because no run had finished)"
        if (hourly := self.hourly_prices.get("deployment")) is None:
            return f"{text}. The original ran on its author's own machines, so its cost is unknown."
        return (
            f"{text} and cost about ${count * estimated_usd(self.estimate, float(hourly)):.2f} on AWS. The deployment"
            f" costs ${float(hourly):.2f} an hour until you stop it or tear it down."
        )

    def _prerequisites(self) -> Iterator[str]:
        for bundle in self.bundles:
            path = bundle_path(bundle, self.bundles)
            yield f"The results have no bundle. Put one in `{path}` whose `{CHECKSUMS}` has these lines:"
            yield "\n".join(["```text", *(f"{bundle[name]}  {name}" for name in sorted(bundle)), "```"])
        single = {one for build in self._deployments() for one in (build.software or {}).items() if one[0] not in NAMES}
        for name, checksum in sorted(single):
            if name != JAR:
                yield f"Set `{name}` to the archive with SHA-256 `{checksum}`, and `{name}_checksum` to match."
            elif jar_path(checksum) not in self.record.files:
                yield f"The results lack the jar with SHA-256 `{checksum}`. Put it at `{_COPY}/{jar_path(checksum)}`."
        builds = self.record.builds
        if earlier := [one.label or build for build, one in builds.items() if one.software is None]:
            yield f"The commands omit {', '.join(earlier)}, whose bundle and jar an earlier release did not record."
        configured = {(one.platform, one.properties) for one in builds.values()}
        if len(configured) > len(dict(configured)):
            yield (
                f"The builds differ in Hadoop's properties, which `../{DEFINITION}` lists. `{SETTINGS_FILE}` has those"
                " of the last run."
            )

    def _commands(self) -> Iterator[str]:
        settings = f"-e @{_COPY}/{SETTINGS_FILE}"
        measure = f"-e experiment_file={_COPY}/{REPEATED_FILE} -e experiment_dir={_RESULTS}"
        for software, label in [(one.software or {}, one.label) for one in self._deployments()] or [({}, "")]:
            source = bundle_path(bundle, self.bundles) if (bundle := bundle_of(software)) else NONE
            jar = f" -e {JAR}={_COPY}/{jar_path(software[JAR])}" if JAR in software else ""
            yield f"ansible-playbook site.yml {settings} -e lambdafs_software={source}{jar}"
            yield f"ansible-playbook playbooks/experiment.yml {settings} {measure}{_label_option(label)}"
        yield f"python scripts/draw.py copy {_RESULTS}/{self.name} --output ~/comparison"


def _label_option(label: str) -> str:
    """Ansible splits NAME=VALUE at spaces."""
    if not label:
        return ""
    as_json = shlex.quote(json.dumps({"experiment_build": label}, ensure_ascii=False))
    return f" -e experiment_build={label}" if NAME.fullmatch(label) else f" -e {as_json}"


def _wrapped(paragraph: str) -> str:
    return textwrap.fill(paragraph, _WIDTH, break_long_words=False, break_on_hyphens=False)
