"""What real nodes run: Debian's containerd, conda-forge's kubelet, and the images that the user provides."""

from __future__ import annotations

import hashlib
from dataclasses import replace
from pathlib import Path

from lab.errors import LabError
from lab.files import exclusive
from lab.kubernetes import packages
from lab.node import archives
from lab.report import Report
from lab.settings import LabFiles, path_variable
from lab.software import mmdebstrap

IDLE_IMAGE = "localhost/lambdafs-lab/pause:1"
"""The image of each pod's sandbox, and of the add-ons, whose work the lab does."""
_DEBIAN = (
    *("containerd", "runc", "containernetworking-plugins", "ca-certificates"),
    *("catatonit", "dnsmasq-base", "iproute2", "iptables", "jq", "mount"),
)
_KUBERNETES = (
    replace(packages.SERVER, programs=("kube-scheduler",)),
    packages.Package(
        f"kubernetes-node-{packages.VERSION}-h6950dcc_0.conda",
        "d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16",
        ("kubelet", "kube-proxy"),
    ),
)


def programs() -> Path:
    """The directory of kube-scheduler, kubelet and kube-proxy."""
    return packages.directory(*_KUBERNETES)


def root() -> Path:
    """The root file system of a node."""
    return programs().with_name(f"node-{hashlib.sha256(repr(_DEBIAN).encode()).hexdigest()[:12]}")


def own_images() -> Path | None:
    """The user's directory of OCI archives, if any.

    Raises:
        LabError: it has none, or one that cannot be read.
    """
    directory = path_variable("LAMBDAFS_LAB_IMAGES")
    if directory and not [archives.read(file) for file in directory.glob("*.tar")]:
        raise LabError(
            f"LAMBDAFS_LAB_IMAGES is {directory}, which has no *.tar, expected a directory of OCI archives; "
            "correct or unset it"
        )
    return directory


def ensure(files: LabFiles, report: Report) -> None:
    """Fetch what the cache lacks, and provide the lab's images."""
    files.images.mkdir(exist_ok=True)
    if own := own_images():
        (files.images / "own").unlink(missing_ok=True)
        (files.images / "own").symlink_to(own)
    packages.ensure(report, *_KUBERNETES)
    with exclusive(root().parent):
        mmdebstrap.once("bookworm", root(), _DEBIAN, report, *mmdebstrap.INSTALL)
    layer = archives.tar_of({"pause": (root() / "usr/bin/catatonit").read_bytes()})
    archives.write(files.images / "pause.tar", IDLE_IMAGE, layer, ["/pause", "-P"])
