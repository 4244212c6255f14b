"""Records the runs of a deployment as AWX does, and searches everything that they leave for secrets."""

from __future__ import annotations

import base64
import json
import os
import re
import tarfile
from collections.abc import Iterable, Iterator, MutableMapping
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

from tests.e2e.harness.journals import journal_text
from tests.e2e.harness.planted_secrets import MARK, VAULT_KEY, secret

SUPER_USER_FILE = "/etc/zookeeper/super-password"
VERBOSE = ("-vvv", "--diff")
_SHARED = ("benchmarks", "experiments", "monitoring", "support", "status.*")
"""In the state directory."""


def encodings(value: str) -> set[str]:
    """The text itself, in a URL, and at each of the three alignments within longer Base64 text."""
    raw = value.encode()
    aligned = (
        encode(bytes(offset) + raw).decode()[start : (offset + len(raw)) * 4 // 3]
        for offset, start in enumerate((0, 2, 3))
        for encode in (base64.b64encode, base64.urlsafe_b64encode)
    )
    return {value, quote(value, safe=""), *aligned}


@dataclass
class Recording:
    """The events, the output and the fact cache of all runs with one environment."""

    directory: Path
    secrets: dict[str, str] = field(default_factory=lambda: {MARK: "planted"})
    """What each one is."""

    @classmethod
    def start(cls, directory: Path, environment: MutableMapping[str, str]) -> Recording:
        """Record every run with this environment, which also gets the Vault password."""
        directory.mkdir()
        password = directory.with_suffix(".password")
        password.write_text(VAULT_KEY, encoding="ascii")
        callbacks = (environment.get("ANSIBLE_CALLBACK_PLUGINS"), str(Path(__file__).with_name("callbacks")))
        environment.update(
            ANSIBLE_CACHE_PLUGIN="ansible.builtin.jsonfile",
            ANSIBLE_CACHE_PLUGIN_CONNECTION=str(directory / "facts"),
            ANSIBLE_CALLBACK_PLUGINS=os.pathsep.join(filter(None, callbacks)),
            ANSIBLE_LOG_PATH=str(directory / "output"),
            ANSIBLE_VAULT_PASSWORD_FILE=str(password),
            LAMBDAFS_TEST_EVENTS=str(directory / "events"),
        )
        return cls(directory)

    def add_generated(self, state_dir: Path, *of_hosts: str) -> None:
        """Search for the current secrets of a state directory too, also after they are rotated or deleted."""
        found = dict.fromkeys(map(str.strip, of_hosts), "of a host")
        for path in (*state_dir.glob("ndb_password"), *state_dir.glob("backup_passphrase")):
            found[path.read_text(encoding="ascii").strip()] = path.name
        # The first lines are alike in all keys, or have the public key
        for name, line in (("vm_ssh_key", 4), ("openwhisk/tls.key", -4)):
            found[(state_dir / name).read_text(encoding="ascii").splitlines()[line]] = name
        keys = json.loads((state_dir / "openwhisk/keys.json").read_bytes())
        found |= {key.rpartition(":")[2]: f"OpenWhisk's {name}" for name, key in keys.items()}
        assert min(map(len, found)) >= 16
        self.secrets |= found

    def leaks(self, state_dir: Path, lab_state: Path, *others: Path) -> list[str]:
        """Each secret in the records, in what users share, in the hosts' journals and in further files."""
        assert (self.directory / "events").stat().st_size and (self.directory / "output").stat().st_size
        assert [path for path in others if not path.exists()] == []
        shared = (path for pattern in _SHARED for path in state_dir.glob(pattern))
        texts = _texts([self.directory, *shared, *others])
        found = [leak for place, text in texts for leak in self.found_in(place, text)]
        # journald notes the command line of each process that logs; docs/security.md names this exception
        journals = re.sub(rf"(?m)^(_CMDLINE=.*){secret('zookeeper_jvm_options')}", r"\1", journal_text(lab_state))
        return sorted({*found, *self.found_in("journals", journals)})

    def found_in(self, place: str, text: str) -> Iterator[str]:
        """Each secret in a text, with the start of its line, which in an event is the task's name."""
        for value, name in self.secrets.items():
            for form in encodings(value):
                for found in re.finditer(rf"{re.escape(form)}\w*", text) if form in text else ():
                    start = text.rfind("\n", 0, found.start()) + 1
                    line = text[start : start + 120].partition("\n")[0]
                    yield f"{place}: {name} {found[0][:60]} in {line}"


def _texts(paths: Iterable[Path]) -> Iterator[tuple[str, str]]:
    for file in (file for path in paths for file in (path, *path.rglob("*")) if file.is_file()):
        if file.name.endswith(".tar.gz"):
            with tarfile.open(file) as archive:
                for member in filter(tarfile.TarInfo.isfile, archive):
                    yield member.name, archive.extractfile(member).read().decode(errors="replace")
        else:
            yield file.name, file.read_text(encoding="utf-8", errors="replace")
