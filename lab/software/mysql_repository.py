"""MySQL's APT repository: a signed directory, which the lab's server offers to the VMs."""

from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from email.utils import formatdate
from pathlib import Path

from lab.files import exclusive, sha256_of
from lab.settings import LabFiles

URL_PATH = "/lab/mysql-apt"
_SUITES = ("bookworm", "trixie")
_COMPONENT = "mysql-cluster-8.4-lts"
_CONTROL = """\
Package: mysql-cluster-community-client
Version: 8.4.0-1lab
Architecture: amd64
Maintainer: lambdafs.cluster developers
Description: ndb_restore of the lab's NDB archive, whatever its version
"""


def root_of(files: LabFiles) -> Path:
    """The directory that is served under `URL_PATH`."""
    return files.state_dir / "mysql-apt/root"


def offer_ndb_restore(ndb: Path, root: Path) -> None:
    """Unless the repository exists, create it with the one package that upstream's data nodes lack."""
    with exclusive(root.parent), tempfile.TemporaryDirectory() as scratch:
        if not (root / "fingerprint").exists():
            package = Path(scratch, "client.deb")
            _write_package(ndb, Path(scratch, "package"), package)
            _write(root, [package])


def publish(packages: Sequence[Path], root: Path) -> None:
    """Replace the repository's content, but not its key. The lab's inventory then prefers it to the archive."""
    with exclusive(root.parent):
        _write(root, packages)
        root.with_name("has-servers").touch()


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


def _write(root: Path, packages: Sequence[Path]) -> None:
    pool = root / "debian/pool"
    shutil.rmtree(pool.parent, ignore_errors=True)
    pool.mkdir(parents=True)
    index = "\n".join(
        f"{_run('dpkg-deb', '--field', file)}Filename: pool/{file.name}\nSize: {file.stat().st_size}\n"
        f"SHA256: {sha256_of(file)}\n"
        for file in packages
    ).encode()
    for file in packages:
        shutil.copyfile(file, pool / file.name)
    with tempfile.TemporaryDirectory() as home:
        try:
            _write_indexes(root, index, ["gpg", "--homedir", home, "--batch", "--yes", "--quiet"])
        finally:
            _run("gpgconf", "--homedir", home, "--kill", "gpg-agent")


def _write_indexes(root: Path, index: bytes, gpg: list[str]) -> None:
    secret = root.with_name("secret-key.asc")
    if secret.exists():
        _run(*gpg, "--import", secret)
    else:
        _run(*gpg, "--passphrase", "", "--quick-generate-key", "lambdafs-lab", "ed25519", "sign", "never")
        _run(*gpg, "--output", secret, "--armor", "--export-secret-keys")
    for suite in _SUITES:
        directory, name = root / "debian/dists" / suite, f"{_COMPONENT}/binary-amd64/Packages"
        (directory / name).parent.mkdir(parents=True)
        (directory / name).write_bytes(index)
        release = (
            f"Codename: {suite}\nDate: {formatdate(usegmt=True)}\nArchitectures: amd64\nComponents: {_COMPONENT}\n"
            f"SHA256:\n {hashlib.sha256(index).hexdigest()} {len(index)} {name}\n"
        )
        _run(*gpg, "--output", directory / "InRelease", "--clearsign", text=release)
    _run(*gpg, "--output", root / "key.asc", "--armor", "--export")
    fingerprint = re.findall(r"^fpr:+(\w+)", _run(*gpg, "--with-colons", "--list-keys"), re.MULTILINE)[0]
    (root / "fingerprint").write_text(fingerprint, encoding="ascii")
