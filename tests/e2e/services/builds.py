"""Builds of the fake λFS that behave differently, and the command that deploys one."""

from __future__ import annotations

import hashlib
from pathlib import Path

from lab.hadoop import archives
from tests.e2e.harness.result import Result
from tests.e2e.harness.site import Site


def write_bundle(directory: Path, client_ms: int = 0, namenode_ms: int = 0) -> Path:
    """Write a bundle whose λFS client and NameNode jar each add this time to every request."""
    directory.mkdir(parents=True, exist_ok=True)
    lines = []
    for name, content in archives.contents(client_ms=client_ms, namenode_ms=namenode_ms).items():
        (directory / name).write_bytes(content)
        lines.append(f"{hashlib.sha256(content).hexdigest()}  {name}\n")
    (directory / "SHA256SUMS").write_text("".join(lines), encoding="ascii")
    return directory


def deploy(site: Site, bundle: Path, *arguments: str) -> Result:
    """Deploy a bundle everywhere, with the documented command."""
    return site.shell(
        "ansible-playbook site.yml --tags driver,namenodes -e lambdafs_software=~/my-build",
        *("-e", f"lambdafs_software={bundle}", *arguments),
    )
