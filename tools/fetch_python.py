"""Installs Python from pinned conda-forge packages: `python3 tools/fetch_python.py LIST DIRECTORY`.

Runs before .venv exists, so it needs only the standard library of the distribution's Python, tar and zstd.
"""

from __future__ import annotations

import hashlib
import io
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import zipfile
from http.client import HTTPException
from pathlib import Path
from urllib.request import Request, urlopen

_TIMEOUT_SECONDS = 60


class FetchError(Exception):
    """Python could not be installed. The message is one line."""


def install(packages: str, prefix: Path) -> None:
    """Install the listed packages, unless the directory has them from a run that finished at the same path."""
    stamp, wanted = prefix / ".installed", f"{prefix}\n{packages}"
    if stamp.is_file() and stamp.read_text(encoding="utf-8") == wanted:
        return
    if shutil.which("zstd") is None:
        raise FetchError("zstd is not on PATH, expected it for unpacking Python; run: sudo apt-get install zstd")
    print(f"fetching Python from conda-forge into {prefix}", file=sys.stderr)
    shutil.rmtree(prefix, ignore_errors=True)
    prefix.mkdir(parents=True)
    for line in packages.splitlines():
        if not line.startswith("#"):
            sha256, file = line.split()
            _unpack(_download(file, sha256), prefix)
    _trust_system_authorities(prefix / "ssl")
    stamp.write_text(wanted, encoding="utf-8")


def _download(file: str, sha256: str) -> bytes:
    channels = os.environ.get("CONDA_CHANNEL_ALIAS", "https://conda.anaconda.org").rstrip("/")
    url = f"{channels}/conda-forge/{file}"
    try:
        request = Request(url, headers={"User-Agent": "lambdafs.cluster"})  # noqa: S310 # a mirror may be a directory
        with urlopen(request, timeout=_TIMEOUT_SECONDS) as response:  # noqa: S310
            content: bytes = response.read()
    except (HTTPException, OSError, ValueError) as error:
        raise FetchError(
            f"could not download {url} ({error}), expected a package of Python; run make again, or name a mirror in "
            "CONDA_CHANNEL_ALIAS"
        ) from error
    if (found := hashlib.sha256(content).hexdigest()) != sha256:
        raise FetchError(
            f"{url} has the SHA-256 {found}, expected {sha256}; name another mirror in CONDA_CHANNEL_ALIAS"
        )
    return content


def _unpack(package: bytes, prefix: Path) -> None:
    """Extract a package, which is a zip file with one archive of files and one of metadata."""
    with zipfile.ZipFile(io.BytesIO(package)) as outer:
        archives = {name.partition("-")[0]: outer.read(name) for name in outer.namelist()}
    _extract(archives["pkg"], "--no-same-owner", f"--directory={prefix}")
    for entry in json.loads(_extract(archives["info"], "--to-stdout", "info/paths.json"))["paths"]:
        if placeholder := entry.get("prefix_placeholder"):
            _relocate(prefix / entry["_path"], placeholder.encode(), bytes(prefix), entry["file_mode"] == "binary")


def _extract(archive: bytes, *arguments: str) -> bytes:
    command = ["tar", "--extract", "--zstd", "--file=-", *arguments]
    done = subprocess.run(command, input=archive, capture_output=True, check=False)
    if done.returncode:
        reason = " ".join(done.stderr.decode(errors="replace").split())
        raise FetchError(f"could not unpack Python ({reason}), expected 300 MB of free space; correct that, run make")
    return done.stdout


def _relocate(file: Path, placeholder: bytes, prefix: bytes, is_binary: bool) -> None:
    """Replace the path at which a file was built. A string in a binary is padded, so that no offset changes."""
    content = file.read_bytes()
    if not is_binary:
        file.write_bytes(content.replace(placeholder, prefix))
        return
    if len(prefix) > len(placeholder):
        raise FetchError(
            f"{prefix.decode()} has {len(prefix)} bytes, expected at most {len(placeholder)}; move the checkout"
        )

    def padded(string: re.Match[bytes]) -> bytes:
        return string[0].replace(placeholder, prefix).ljust(len(string[0]), b"\0")

    file.write_bytes(re.sub(re.escape(placeholder) + rb"[^\0]*", padded, content))


def _trust_system_authorities(directory: Path) -> None:
    """Link OpenSSL's directory to the system's CA certificates, which include those of a company's proxy."""
    system = ssl.get_default_verify_paths()
    shutil.rmtree(directory / "certs")  # OpenSSL's package has it, without certificates
    (directory / "cert.pem").symlink_to(system.openssl_cafile)
    (directory / "certs").symlink_to(system.openssl_capath)


if __name__ == "__main__":
    try:
        install(Path(sys.argv[1]).read_text(encoding="utf-8"), Path(sys.argv[2]).absolute())
    except FetchError as failure:
        sys.exit(f"venv: {failure}")
