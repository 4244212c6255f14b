"""The lab's NDB binaries as Debian packages, made with Oracle's packaging for Ubuntu from Debian's `mysql-source`.

The dependencies, maintainer scripts, units and AppArmor profile are Oracle's. Each version is packed once and cached.
"""

from __future__ import annotations

import re
import shutil
from pathlib import Path

from lab import commands
from lab.errors import LabError
from lab.files import exclusive
from lab.report import Report
from lab.settings import cache_root
from lab.software import mmdebstrap, ndb_archive, ndb_bundle, ndb_debian, ndb_programs

_TOOLS = ("cmake", "debhelper", "dh-apparmor", "make", "patchelf")
_PARTS = ("server", "server-core", "client", "client-core", "client-plugins", "data-node", "management-server")
_PACKAGES = ("mysql-common", "mysql-client", *(f"mysql-cluster-community-{part}" for part in _PARTS))
_SERVERS = ("ndbmtd", "ndb_mgmd", "mysqld")
_PRIVATE = "usr/lib/mysql/private"
# What Oracle's rules add to the installed tree
_FROM_RULES = re.compile(r"debian/|etc/apparmor\.d/|.*/mysql-(helpers|systemd-start)$")
# Oracle's rules skip a step whose file exists. The binaries are ready, and bring their own libraries
_SKIPPED_STEPS = ("auto_configure", "auto_build", "auto_test", "strip", "shlibdeps")
_PROJECT = "cmake_minimum_required(VERSION 3.16)\nproject(packages NONE)\nadd_subdirectory(packaging/deb-in)\n"
_ENVIRONMENT = {
    "PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
    "LC_ALL": "C.UTF-8",
    "DH_OPTIONS": " ".join(f"-p{name}" for name in _PACKAGES),
    "DPKG_DEB_COMPRESSOR_TYPE": "none",
}


def ensure(version: str, report: Report) -> list[Path]:
    """Pack the lab's binaries, unless that was done before.

    Args:
        version: what the packages are called, whatever the binaries report; empty for the version of the packaging.
        report: called with one line for each step, and whether it is a detail.

    Raises:
        LabError: the version is malformed, or the build failed.
    """
    if version and not re.fullmatch(r"\d+\.\d+\.\d+", version):
        raise LabError(f"the version is {version!r}, expected three numbers such as 9.7.5")
    archive = ndb_archive.ensure(report)
    if archive.parent != cache_root():
        raise LabError("LAMBDAFS_LAB_NDB names an archive of your own, expected the lab's build for packages: unset it")
    work = cache_root() / f"packages-of-{archive.name.removesuffix('.tar.gz')}"
    with exclusive(work):
        root = mmdebstrap.once(ndb_programs.SUITE, work / "tools", _TOOLS, report, *mmdebstrap.INSTALL)
        packaging = _packaging(root / "source", report)
        version = version or ndb_debian.source_version(packaging)
        target = work / version
        if not target.exists():
            report(f"packing NDB {version} with Oracle's packaging")
            _build(root, archive, version, report).rename(target)
            shutil.rmtree(root / "build")
    return sorted(target.glob("*.deb"))


def _packaging(target: Path, report: Report) -> Path:
    """A CMake project that has only the packaging of MySQL's sources."""
    if not (target / "CMakeLists.txt").exists():
        source = ndb_debian.source(target.with_name("mysql-source"), report)
        shutil.copytree(source / "packaging/deb-in", target / "packaging/deb-in", dirs_exist_ok=True)
        shutil.copy(source / "MYSQL_VERSION", target)
        (target / "CMakeLists.txt").write_text(_PROJECT, encoding="ascii")
        shutil.rmtree(source)
    return target


def _build(root: Path, archive: Path, version: str, report: Report) -> Path:
    """Run Oracle's rules in the root file system with the tools; returns the directory with the packages."""
    series = version.rpartition(".")[0]
    build = root / "build/packages/tree"
    shutil.rmtree(root / "build", ignore_errors=True)
    (build / "release").mkdir(parents=True)

    def run(*command: str) -> None:
        inside = ["chroot", str(root), "env", f"--chdir=/{build.relative_to(root)}", *command]
        commands.stream(inside, lambda line: report(line, detail=True), "run again", environment=_ENVIRONMENT)

    options = {"LINUX": 1, "WITH_NDB": 1, "DEB_ID": "ubuntu", "DEB_CODENAME": "noble", "DEB_RELEASE": "24.04"}
    options |= {"MYSQL_CLUSTER_VERSION": version, "MYSQL_BASE_VERSION": series}
    run("cmake", "-S", "/source", "-B", ".", *(f"-D{name}={value}" for name, value in options.items()))

    files = build / "release/files"
    _lay_out(archive, files, series)
    # AppArmor attaches to the ELF file, so the archive's wrappers would not do
    for path in ndb_bundle.BORROWED.values():
        paths = ("--set-interpreter", f"/{_PRIVATE}/loader", "--force-rpath", "--set-rpath", f"/{_PRIVATE}")
        run("patchelf", *paths, f"release/files/{path}")
    (build / "release/Makefile").write_text("install:\n\tcp -al files/. $(DESTDIR)\n", encoding="ascii")
    _trim_lists(build / "debian", files)
    for step in _SKIPPED_STEPS:
        (build / f"override_dh_{step}").touch()
    run("debian/rules", "binary")
    build.rename(root / "build/tree")
    return build.parent


def _lay_out(archive: Path, files: Path, series: str) -> None:
    """Unpack the archive to the paths that the packages have."""
    bundle = files.with_name("bundle")
    bundle.mkdir()
    commands.output("tar", "-xf", str(archive), "-C", str(bundle), "--strip-components=1")
    for link in (*(f"lib/private/{name}" for name in ndb_bundle.BORROWED), "share/mysql"):
        (bundle / link).unlink()
    # debhelper would take the execute permission from a file that is named like a library
    (bundle / "lib/private" / ndb_bundle.LOADER).rename(bundle / "lib/private/loader")
    moves = {f"bin/{name}": f"usr/{'sbin' if name in _SERVERS else 'bin'}/{name}" for name in ndb_programs.PROGRAMS}
    moves |= {f"libexec/{name}": path for name, path in ndb_bundle.BORROWED.items()}
    moves |= {"lib/private": _PRIVATE, "lib/plugin": "usr/lib/mysql/plugin", "share": f"usr/share/mysql-{series}"}
    for source, target in moves.items():
        (files / target).parent.mkdir(parents=True, exist_ok=True)
        (bundle / source).rename(files / target)
    # Where Debian's mysqld expects its messages
    (files / "usr/share/mysql").symlink_to(f"mysql-{series}")


def _trim_lists(debian: Path, files: Path) -> None:
    """Reduce each package's list to the files that exist. One that all others depend on gets the lab's additions."""
    for name in _PACKAGES:
        listing = debian / f"{name}.install"
        lines = [line for line in listing.read_text(encoding="utf-8").splitlines() if re.match(r"[\w/]", line)]
        kept = [
            line
            for line in lines
            if _FROM_RULES.match(line) or (_PRIVATE not in line and any(files.glob(line.split()[0].lstrip("/"))))
        ]
        added = [_PRIVATE, "usr/share/mysql"] if name.endswith("client-plugins") else []
        listing.write_text("".join(f"{line}\n" for line in kept + added), encoding="utf-8")
