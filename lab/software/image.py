"""The VM images: each built once, cached under the hash of its recipe, and known to podman by that hash."""

from __future__ import annotations

import hashlib
import tempfile
from pathlib import Path

from lab.files import exclusive
from lab.machines import podman
from lab.report import Report
from lab.settings import SUITES, cache_root
from lab.software import mmdebstrap

REPOSITORY = "localhost/lambdafs-lab/vm"
_RECIPE = Path(__file__).resolve().parents[1] / "vm"


def recipe_hash(recipe: Path, suite: str) -> str:
    """16 hex digits over the suite and every file of the recipe (path, permission bits, content)."""
    digest = hashlib.sha256(suite.encode())
    for path in sorted(item for item in recipe.rglob("*") if item.is_file()):
        digest.update(f"\0{path.relative_to(recipe)}\0{path.stat().st_mode & 0o111:o}\0".encode())
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


def name(system: str) -> str:
    """The name and tag that podman has for the image of a system in `SUITES`."""
    return f"{REPOSITORY}:{recipe_hash(_RECIPE, SUITES[system])}"


def cached_tar(system: str) -> Path:
    """The path of the image's cached root file system."""
    return cache_root() / f"image-{recipe_hash(_RECIPE, SUITES[system])}.tar"


def packages(suite: str) -> list[str]:
    """The packages of the image: those of every suite, and those of this one."""
    files = [_RECIPE / "packages.txt", _RECIPE / f"packages-{suite}.txt"]
    return [package for file in files if file.exists() for package in file.read_text(encoding="utf-8").split()]


def ensure(system: str, report: Report) -> str:
    """Build the image of a system if podman does not have it; returns its name.

    Args:
        system: a key of `SUITES`.
        report: called with one line for each step, and whether it is a detail.

    Raises:
        LabError: the build or the import failed.
    """
    if podman.image_exists(name(system)):
        return name(system)
    with exclusive(cache_root()):
        if not podman.image_exists(name(system)):
            if not cached_tar(system).exists():
                _build(SUITES[system], cached_tar(system), report)
            report(f"importing {cached_tar(system).name} into podman")
            podman.import_image(cached_tar(system), name(system))
    return name(system)


def purge() -> None:
    """Remove every image of the lab from podman and from the cache."""
    podman.remove_images(REPOSITORY)
    for path in cache_root().glob("image-*.tar*"):
        path.unlink()


def _build(suite: str, target: Path, report: Report) -> None:
    """Write the root file system next to `target`, then move it there."""
    report(f"building the VM image of Debian {suite}")
    with tempfile.TemporaryDirectory(prefix=".image-", dir=target.parent) as directory:
        scratch = Path(directory)

        def show(line: str) -> None:
            if step := mmdebstrap.step(line):
                report(*step)

        mmdebstrap.create(
            suite,
            scratch / "root.tar",
            packages(suite),
            show,
            "--variant=minbase",
            "--format=tar",
            "--dpkgopt=path-exclude=/usr/share/locale/*",
            "--skip=cleanup/apt/lists",
            f"--customize-hook=copy-in {' '.join(str(item) for item in sorted((_RECIPE / 'rootfs').iterdir()))} /",
            f"--customize-hook={_RECIPE / 'customize.sh'}",
            scratch=scratch,
        )
        (scratch / "root.tar").replace(target)
