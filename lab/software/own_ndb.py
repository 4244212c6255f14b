"""The user's own NDB archive, which is checked once and cached in the form that the roles install."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import subprocess
import tempfile
import urllib.request
from dataclasses import dataclass
from pathlib import Path

from lab.errors import LabError
from lab.files import exclusive, sha256_of, write_atomically
from lab.machines import containers_conf
from lab.report import Report
from lab.settings import cache_root
from lab.software import image

VARIABLE = "LAMBDAFS_LAB_NDB"
PROGRAMS = ("mysql", "mysqld", "ndb_mgm", "ndb_mgmd", "ndb_restore", "ndbmtd")
# The roles install the packages of these libraries
_INSTALLABLE = re.compile(r"\blib((aio|atomic|numa)\.so\.1|(ncurses|tinfo)\.so\.6)( => not found|: cannot open)")
_PROBE = 'ldd "$0" 2>&1 | grep "not found"; "$0" --no-defaults --version 2>&1 >/dev/null || echo "exit code $?"'


@dataclass(frozen=True)
class Source:
    """A path or a URL, and its SHA-256 if that is known."""

    location: str
    checksum: str = ""

    @property
    def is_url(self) -> bool:
        return self.location.startswith(("http://", "https://"))

    @property
    def digest(self) -> str:
        """The checksum, also from the output of sha256sum or with Ansible's prefix."""
        return "".join(self.checksum.lower().replace("sha256:", "").split()[:1])

    def directory(self) -> Path:
        """Its place in the cache.

        Raises:
            LabError: the file is missing, or a URL has no checksum.
        """
        if (self.is_url or self.digest) and not re.fullmatch("[0-9a-f]{64}", self.digest):
            raise LabError(
                f"the NDB archive's checksum is {self.checksum!r}, expected its SHA-256:"
                f" set {VARIABLE}_CHECKSUM or --checksum"
            )
        identity = self.digest
        if not self.is_url:
            path = Path(self.location).expanduser()
            if not path.is_file():
                raise LabError(f"{path} is not a file, expected an NDB archive: correct the path")
            identity += f"{path.resolve()} {path.stat().st_size} {path.stat().st_mtime_ns}"
        return cache_root() / "own-ndb" / hashlib.sha256(identity.encode()).hexdigest()[:16]

    def cached(self) -> Path | None:
        """The archive, if it has passed the checks."""
        return next(self.directory().glob("*.tar.gz"), None)


def configured() -> Source | None:
    """The archive that the environment names."""
    location = os.environ.get(VARIABLE, "").strip()
    return Source(location, os.environ.get(f"{VARIABLE}_CHECKSUM", "")) if location else None


def ensure(source: Source, vm: str, report: Report) -> Path:
    """Return the cached archive, which is named after its top directory and has its checksum beside it.

    Raises:
        LabError: it cannot be read, has another layout, or does not run on this kind of VM.
    """
    directory = source.directory()
    with exclusive(directory), tempfile.TemporaryDirectory(dir=directory) as scratch:
        if (found := source.cached()) and (directory / vm).exists():
            return found
        report("checking the NDB archive")
        home = _unpack(found or _fetch(source, Path(scratch)), Path(scratch, "unpacked"))
        _check_programs(home, image.ensure(vm, report), Path(scratch))
        target = directory / f"{home.name}.tar.gz"
        if not found:
            packed = Path(scratch, "packed")
            subprocess.run(
                ["tar", "-I", "gzip -1n", "-cf", packed, "-C", home.parent, f"--add-file={home.name}"], check=True
            )
            write_atomically(Path(f"{target}.sha256"), sha256_of(packed), mode=0o644)
            packed.replace(target)
        (directory / vm).touch()
        return target


def _fetch(source: Source, scratch: Path) -> Path:
    path = scratch / "download" if source.is_url else Path(source.location).expanduser().absolute()
    if source.is_url:
        try:
            with urllib.request.urlopen(source.location, timeout=60) as response, path.open("wb") as file:  # noqa: S310 # HTTP
                shutil.copyfileobj(response, file)
        except OSError as error:
            raise LabError(f"the download failed ({error}), expected an NDB archive: correct its URL") from error
    if source.digest and (found := sha256_of(path)) != source.digest:
        raise LabError(f"the NDB archive has the SHA-256 {found}, expected {source.digest}: check its source")
    return path


def _unpack(archive: Path, directory: Path) -> Path:
    directory.mkdir()
    done = subprocess.run(["tar", "-xf", archive, "-C", directory], capture_output=True, text=True, check=False)
    tops = list(directory.iterdir())
    if done.returncode:
        found = f"cannot be unpacked ({done.stderr.strip().splitlines()[0]})"
    elif len(tops) != 1:
        found = f"has {len(tops)} entries at its top"
    elif missing := [f"bin/{name}" for name in PROGRAMS if not (tops[0] / "bin" / name).is_file()]:
        found = f"lacks {', '.join(missing)}"
    else:
        return tops[0]
    raise LabError(
        f"the NDB archive {found}, expected one directory with bin/, lib/ and share/: use the generic Linux tarball of"
        " MySQL NDB Cluster"
    )


def _check_programs(home: Path, vm_image: str, scratch: Path) -> None:
    containers_conf.write(scratch / "containers.conf")
    environment = os.environ | {"CONTAINERS_CONF": str(scratch / "containers.conf")}
    run = ["podman", "run", "--rm", "--pull=never", "--network=none", f"--volume={home}:/ndb:ro", vm_image]
    for name in PROGRAMS:
        command = [*run, "sh", "-c", _PROBE, f"/ndb/bin/{name}"]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        lines = (done.stderr if done.returncode else done.stdout).strip().splitlines()
        others = [line.strip() for line in lines if not _INSTALLABLE.search(line)]
        lacks_only_packages = len(others) == 1 and len(lines) > 1
        if done.returncode or ("exit code" in done.stdout and not lacks_only_packages):
            raise LabError(
                f"bin/{name} of the NDB archive does not run on the lab's VMs ({'; '.join(others[:3])}), expected a"
                " build for Linux x86-64: choose one for an older glibc, or another LAMBDAFS_LAB_VM"
            )
