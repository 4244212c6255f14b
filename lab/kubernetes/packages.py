"""Kubernetes' programs, etcd and Helm, out of pinned packages of conda-forge."""

from __future__ import annotations

import bz2
import hashlib
import io
import os
import shutil
import tarfile
import tempfile
import zipfile
from dataclasses import dataclass, field
from pathlib import Path

import requests
import zstandard
from requests.adapters import HTTPAdapter
from urllib3.util import Retry

from lab.errors import LabError
from lab.files import exclusive
from lab.report import Report
from lab.settings import cache_root

VERSION = "1.34.3"
_CHANNEL = "conda-forge/linux-64"
_RETRIES = 4
_TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class Package:
    """One file of the channel.

    Attributes:
        programs: names of files in its `directory`.
    """

    file: str
    sha256: str
    programs: tuple[str, ...]
    directory: str = field(default="bin", repr=False)


KUBECTL = Package(
    f"kubernetes-client-{VERSION}-h6950dcc_0.conda",
    "1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e",
    ("kubectl",),
)
HELM_4 = Package(
    "kubernetes-helm-4.2.0-h519d9b9_0.conda",
    "3ffe57d53a8e727ac8c896efad0c2cd334bda2aa9d79332a0b63beccbbff693b",
    ("helm",),
)
SERVER = Package(
    f"kubernetes-server-{VERSION}-h6950dcc_0.conda",
    "631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907",
    ("kube-apiserver", "kube-controller-manager"),
)
PACKAGES = (
    SERVER,
    KUBECTL,
    # Helm 3, because earlier versions of the collection run against the lab too
    Package(
        "kubernetes-helm-3.19.0-h519d9b9_0.conda",
        "fe3c66055645592d83f85603ad03392cb1df5fa205786f6b3dd5e8548009a899",
        ("helm",),
    ),
    Package(
        "etcd-3.4.16-ha8f183a_0.tar.bz2",
        "0ecaf7feef2caa0eb0d9f7fb5054c40a54d269167020ec870f8697617361e8a4",
        ("etcd",),
    ),
)


def directory(*packages: Package) -> Path:
    """Where the programs of these packages are cached; by default those that a lab needs."""
    pinned = hashlib.sha256(repr(packages or PACKAGES).encode()).hexdigest()[:12]
    return _root() / f"programs-{pinned}"


def _root() -> Path:
    return cache_root() / "kubernetes"


def ensure(report: Report, *packages: Package) -> Path:
    """Fetch the programs if the cache does not have them; returns their directory.

    Args:
        report: called with one line for each step.
        packages: by default those that a lab needs.

    Raises:
        LabError: a package could not be had, or is not the pinned one.
    """
    cached = directory(*packages)
    if not cached.is_dir():
        with exclusive(_root()):
            if not cached.is_dir():
                _fetch(report, packages or PACKAGES)
    return cached


def purge() -> None:
    """Remove everything of Kubernetes from the cache."""
    shutil.rmtree(_root(), ignore_errors=True)


def _fetch(report: Report, packages: tuple[Package, ...]) -> None:
    with tempfile.TemporaryDirectory(prefix=".programs-", dir=_root()) as temporary, requests.Session() as session:
        session.mount("https://", HTTPAdapter(max_retries=Retry(_RETRIES, backoff_factor=1)))
        target = Path(temporary) / "bin"
        target.mkdir()
        for package in packages:
            report(f"fetching {', '.join(package.programs)} ({package.file})")
            unpack(package, _download(session, package), target)
        target.replace(directory(*packages))


def _download(session: requests.Session, package: Package) -> bytes:
    """The package, its checksum checked. A mirror is named as conda has it named."""
    channels = os.environ.get("CONDA_CHANNEL_ALIAS", "https://conda.anaconda.org").rstrip("/")
    url = f"{channels}/{_CHANNEL}/{package.file}"
    try:
        response = session.get(url, timeout=_TIMEOUT_SECONDS)
        response.raise_for_status()
    except requests.RequestException as error:
        raise LabError(
            f"{url} could not be fetched: {error}; let this machine reach it, or name a mirror in CONDA_CHANNEL_ALIAS"
        ) from error
    if (found := hashlib.sha256(response.content).hexdigest()) != package.sha256:
        raise LabError(f"{url} has the SHA-256 {found}, expected {package.sha256}; ask whoever runs that mirror")
    return response.content


def unpack(package: Package, content: bytes, target: Path) -> None:
    """Write a package's programs to the directory `target`."""
    with tarfile.open(fileobj=io.BytesIO(_archive(package.file, content))) as archive:
        for program in package.programs:
            path = f"{package.directory}/{program}"
            member = archive.extractfile(path)
            if member is None:
                raise LabError(f"{path} in {package.file} is no file, expected a program; choose another")
            (target / program).write_bytes(member.read())
            (target / program).chmod(0o755)


def _archive(name: str, content: bytes) -> bytes:
    """The tar archive in a package of either of conda's formats."""
    if name.endswith(".tar.bz2"):
        return bz2.decompress(content)
    with zipfile.ZipFile(io.BytesIO(content)) as outer:
        inner = next(entry for entry in outer.namelist() if entry.startswith("pkg-"))
        return zstandard.ZstdDecompressor().decompressobj().decompress(outer.read(inner))
