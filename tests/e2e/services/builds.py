"""Builds of the fake λFS that behave differently, and the command that deploys one."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from pathlib import Path

from lab.hadoop import archives, behavior, namenode_image, packing
from tests.e2e.harness.result import Result
from tests.e2e.harness.site import Site
from tests.e2e.services.openwhisk import Platform

_ENVIRONMENT = "owdev-namenode-env"


def write_bundle(directory: Path, client_ms: int = 0, namenode_ms: int = 0, properties: Sequence[str] = ()) -> Path:
    """Write a bundle whose λFS client and NameNode jar each add this time to a request, with more properties."""
    directory.mkdir(parents=True, exist_ok=True)
    lines = []
    for name, content in archives.contents(client_ms=client_ms, namenode_ms=namenode_ms, properties=properties).items():
        (directory / name).write_bytes(content)
        lines.append(f"{hashlib.sha256(content).hexdigest()}  {name}\n")
    (directory / "SHA256SUMS").write_text("".join(lines), encoding="ascii")
    return directory


def write_jar(path: Path, delay_ms: int = 0, throws: str = "") -> Path:
    """Write a NameNode jar that adds this time to every request, or that throws this exception as it starts."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(packing.jar(behavior.class_file(namenode_image.MAIN_CLASS, delay_ms, throws=throws)))
    return path


def deploy(site: Site, bundle: Path, *arguments: str) -> Result:
    """Deploy a bundle everywhere, with the documented command."""
    return site.shell(
        "ansible-playbook site.yml --tags driver,namenodes -e lambdafs_software=~/my-build",
        *("-e", f"lambdafs_software={bundle}", *arguments),
    )


def software_tags(site: Site) -> list[dict[str, str]]:
    return site.client("ec2").describe_tags(Filters=[{"Name": "key", "Values": ["Software:*"]}])["Tags"]


def deployed_jar(site: Site) -> tuple[str, dict[str, str], str]:
    """The registered jar's checksum, the record, and the JVM options."""
    software = site.report()["software"]
    assert software["problems"] == []
    query = ("get", "secret", "-n", "openwhisk", _ENVIRONMENT, "--ignore-not-found", "-o", "jsonpath={.data}")
    secret = Platform(site).run("kubectl", *query)
    return software["builds"][-1]["checksum"], {tag["Key"]: tag["Value"] for tag in software_tags(site)}, secret
