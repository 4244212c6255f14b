"""Releases to upgrade to or from: ZooKeeper and NDB as settings, and the collection as a checkout."""

from __future__ import annotations

import hashlib
import os
import subprocess
import sys
import sysconfig
import venv
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from lab.software import zookeeper_distribution
from tests.e2e.harness.site import CHECKOUT, Site

LAST = "c6f01049"
"""The commit of the last release, 0.10.0."""
_NEED_ANSIBLE_12 = ("8a8a99d", "991f2bb")
"""The releases from before Ansible 15. The first one's inventory cannot read the tags with a newer amazon.aws."""
_ANSIBLE_12 = ("ansible==12.3.0", "ansible-core==2.19.14")
_EARLIER_LIBRARIES = ("kubernetes==36.0.3", "urllib3==2.3.0")
"""Up to 0.10.0, preflight on AWS rejects a newer urllib3, which a newer Kubernetes client requires."""


@dataclass(frozen=True)
class Archive:
    """The top directory of an archive, and the role's settings that select the archive."""

    home: str
    settings: list[str]


def zookeeper(directory: Path) -> Archive:
    """Debian 13's ZooKeeper in the layout of Apache's archive; VMs of Debian 12 have an older one."""
    home = zookeeper_distribution.assemble("trixie", directory, lambda *_, **__: None)
    return _packed(home, "zookeeper", "sha512")


def ndb(directory: Path, present: Path) -> Archive:
    """The lab's NDB under another name, which makes it another build for the roles."""
    subprocess.run(["tar", f"--directory={directory}", "-xzf", str(present)], check=True)
    home = directory / present.name.removesuffix(".tar.gz")
    return _packed(home.rename(f"{home}-rebuilt"), "ndb_common", "sha256")


def _packed(home: Path, role: str, digest: str) -> Archive:
    archive = home.with_name(f"{home.name}.tar.gz")
    command = ["tar", f"--directory={home.parent}", "--use-compress-program=gzip -1", "-cf", str(archive), home.name]
    subprocess.run(command, check=True)
    with archive.open("rb") as stream:
        checksum = hashlib.file_digest(stream, digest).hexdigest()
    return Archive(home.name, [f"{role}_archive={archive}", f"{role}_archive_checksum={checksum}"])


def extract_release(commit: str, directory: Path) -> Path:
    """Write the files of a release to a directory, and return it."""
    directory.mkdir(exist_ok=True)
    archive = subprocess.run(["git", "archive", commit], cwd=CHECKOUT, capture_output=True, check=False)
    assert archive.returncode == 0, f"expected a clone with the full history: {archive.stderr.decode()}"
    subprocess.run(["tar", "-x", "-C", str(directory)], input=archive.stdout, check=True)
    return directory


def _with_ansible_12(released: Site) -> Site:
    """The same checkout, run by Ansible 12 with today's other packages."""
    programs = released.checkout / ".venv" / "bin"
    venv.create(programs.parent, symlinks=True, with_pip=True)
    subprocess.run([programs / "pip", "install", "--quiet", "--no-compile", "--no-deps", *_ANSIBLE_12], check=True)
    packages = Path(sysconfig.get_path("purelib", vars={"base": str(programs.parent)}))
    (packages / "today.pth").write_text(sysconfig.get_path("purelib"), encoding="utf-8")
    environment = released.environment | {"PATH": f"{programs}{os.pathsep}{released.environment['PATH']}"}
    return replace(released, environment=environment, ansible_playbook=str(programs / "ansible-playbook"))


def release_environment(checkout: Path, environment: Mapping[str, str]) -> dict[str, str]:
    """The environment for a release's files, with the libraries that its preflight accepts in front of today's."""
    target = checkout / ".cache" / "libraries"
    install = [sys.executable, "-m", "pip", "install", "--quiet", "--no-compile", "--no-deps", f"--target={target}"]
    subprocess.run([*install, *_EARLIER_LIBRARIES], check=True)
    own = {**environment, "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"), "PYTHONPATH": str(target)}
    own.pop("ANSIBLE_CALLBACK_PLUGINS", None)  # its tasks have the names of today's
    return own


def checked_out(site: Site, commit: str, directory: Path) -> Site:
    """The same lab, used from a checkout of the release with its own inventory and chart."""
    released = site.of_checkout(extract_release(commit, directory))
    released.environment = release_environment(directory, released.environment)
    released.environment["LAMBDAFS_LAB_CHARTS"] = str(directory / "lab" / "charts")
    if commit in _NEED_ANSIBLE_12:
        released = _with_ansible_12(released)
    # Up to 0.9.0, Hadoop did not find NDB's client library where the AMIs have it
    return replace(released, settings=(*released.settings, '{"driver_vm_library_path": ["/usr/lib"]}'))
