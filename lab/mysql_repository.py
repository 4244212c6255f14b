"""MySQL's APT repository as a signed directory, with the one package that upstream's data nodes lack."""

from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
import tempfile
from email.utils import formatdate
from pathlib import Path

from lab.files import exclusive

_SUITES = ("bookworm", "trixie")
_COMPONENT = "mysql-cluster-8.4-lts"
_CONTROL = """\
Package: mysql-cluster-community-client
Version: 8.4.0-1lab
Architecture: amd64
Maintainer: lambdafs.cluster developers
Description: ndb_restore of the lab's NDB archive, whatever its version
"""


def ensure(ndb: Path, directory: Path) -> Path:
    """Create the repository from an NDB archive, with its `key.asc` and that key's `fingerprint`; returns its root."""
    root = directory / "root"
    with exclusive(directory), tempfile.TemporaryDirectory() as scratch:
        if not (root / "fingerprint").exists():
            (root / "debian").mkdir(parents=True, exist_ok=True)
            _write_package(ndb, Path(scratch, "package"), root / "debian/client.deb")
            try:
                _write_indexes(root, ["gpg", "--homedir", scratch, "--batch", "--yes"])
            finally:
                _run("gpgconf", "--homedir", scratch, "--kill", "gpg-agent")
    return root


def _run(*command: str | Path, text: str = "") -> str:
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


def _write_package(ndb: Path, content: Path, target: Path) -> None:
    unpacked = content.with_name("ndb")
    for directory in (unpacked, content / "DEBIAN", content / "usr/bin", content / "usr/lib/private"):
        directory.mkdir(parents=True)
    _run("tar", "-xf", ndb, "-C", unpacked, "--strip-components=1", "--exclude=mysqld*", "--exclude=mysql-test")
    for pattern in ("bin/ndb_restore", "lib/private/libssl*", "lib/private/libcrypto*"):
        for file in unpacked.glob(pattern):
            shutil.copy(file, content / "usr" / file.relative_to(unpacked))
    (content / "DEBIAN/control").write_text(_CONTROL, encoding="ascii")
    _run("chmod", "-R", "u=rwX,go=rX", content)
    _run("dpkg-deb", "--build", "--root-owner-group", "-Znone", content, target)


def _write_indexes(root: Path, gpg: list[str]) -> None:
    package = (root / "debian/client.deb").read_bytes()
    index = f"{_CONTROL}Filename: client.deb\nSize: {len(package)}\nSHA256: {hashlib.sha256(package).hexdigest()}\n"
    _run(*gpg, "--passphrase", "", "--quick-generate-key", "lambdafs-lab", "ed25519", "sign", "never")
    for suite in _SUITES:
        directory, name = root / "debian/dists" / suite, f"{_COMPONENT}/binary-amd64/Packages"
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(index, encoding="ascii")
        release = (
            f"Codename: {suite}\nDate: {formatdate(usegmt=True)}\nArchitectures: amd64\nComponents: {_COMPONENT}\n"
            f"SHA256:\n {hashlib.sha256(index.encode()).hexdigest()} {len(index)} {name}\n"
        )
        _run(*gpg, "--output", directory / "InRelease", "--clearsign", text=release)
    _run(*gpg, "--output", root / "key.asc", "--armor", "--export")
    fingerprint = re.findall(r"^fpr:+(\w+)", _run(*gpg, "--with-colons", "--list-keys"), re.MULTILINE)[0]
    (root / "fingerprint").write_text(fingerprint, encoding="ascii")
