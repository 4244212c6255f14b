# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record in `repeat/`: the software that an experiment has measured, and the files that were written for it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from ..common.advice import file_advice
from .file import ORIGINAL, ExperimentError
from .harmless import harmless_part
from .results import key_of

RECORD = "original.json"
# Release 0.10.0 wrote only the experiment's file and the settings, which counts as format 1
_FORMAT = 2
# The parts of a build that a repeat must have too, and their titles
REQUIRED_PARTS = {"namenode_jars": "NameNode jar", "hadoop": "Hadoop", "utility": "benchmark utility"}
# The versions whose differences a repeat only reports, and their titles
VERSIONS = {"collection": "lambdafs.cluster", "ndb": "NDB", "zookeeper": "ZooKeeper"}
ON_PURPOSE = f"remove the key {ORIGINAL} from the file"


@dataclass(frozen=True)
class Build:
    """A build that was deployed, without a variant's changes.

    Attributes:
        checksums: of its `REQUIRED_PARTS`.
        properties: a checksum of Hadoop's harmless properties, which are the same at every site.
        images: those of OpenWhisk and its runtimes, as far as they may be published.
        software: the checksum of each file that the deployment had, by its name in the bundle or by its setting.
            None if the build was last deployed with release 0.10.0 or earlier.
    """

    platform: str
    label: str
    checksums: Mapping[str, str]
    properties: str
    images: Sequence[str]
    software: Mapping[str, str] | None = None


@dataclass(frozen=True)
class Record:
    """What an experiment has measured.

    Attributes:
        builds: by ID.
        variants: the checksums of each variant's `jar` and `software`.
        versions: those of `VERSIONS` that its runs had.
        omitted: what the experiment's file in `repeat/` lacks.
        files: the checksums of the README and the jars, by their paths in `repeat/`.
    """

    builds: Mapping[str, Build] = field(default_factory=dict)
    variants: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    versions: Mapping[str, Sequence[str]] = field(default_factory=dict)
    omitted: Sequence[str] = ()
    files: Mapping[str, str] = field(default_factory=dict)

    def text(self) -> str:
        """The content of its file."""
        return json.dumps({"format": _FORMAT, **asdict(self)}, indent=4, ensure_ascii=False) + "\n"


def described_build(entry: Mapping[str, Any], images: Sequence[str] = ()) -> Build:
    """Describe an entry of a definition's `builds`, with the `images` of OpenWhisk if it is deployed."""
    parts = entry["parts"]
    found = {name: parts[name] for name in REQUIRED_PARTS if name in parts}
    checksums = {name: " ".join(part) if isinstance(part, list) else part for name, part in found.items()}
    properties = harmless_part({name: parts.get(name, {}) for name in ("properties", "namenode_properties")}).value
    own = sorted({*parts["namenode_images"], *images}) if "namenode_images" in parts else []
    return Build(
        entry["platform"],
        entry["label"],
        checksums,
        hashlib.sha256(key_of(properties).encode()).hexdigest(),
        harmless_part({"images": own}).value["images"],
    )


def read_record(file: Path) -> Record:
    """Read the record.

    Raises:
        ExperimentError: it is missing or damaged, or a later release wrote it.
    """
    advice = f"copy it from the results, or {ON_PURPOSE}"
    try:
        found = json.loads(file.read_text(encoding="utf-8-sig"))
        if (own := found.pop("format")) != _FORMAT:
            raise ExperimentError([f"{file} has format {own}, expected {_FORMAT}: upgrade the collection"])
        builds = {name: Build(**one) for name, one in found.pop("builds").items()}
        record = Record(builds, **found)
        mappings = (record.variants, record.versions, record.files, *(one.checksums for one in builds.values()))
        if all(isinstance(one, dict) for one in mappings):
            return record
    except OSError as error:
        expected = f"expected the checksums of the original's builds: {file_advice(error, advice)}"
        raise ExperimentError([f"{file} cannot be read ({error.strerror}), {expected}"]) from error
    except (AttributeError, KeyError, TypeError, ValueError):
        pass
    raise ExperimentError([f"{file} is damaged, expected JSON with the checksums of the original's builds: {advice}"])
