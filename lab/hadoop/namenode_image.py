"""What the image of λFS's NameNodes holds, laid out in a directory, from somebody's own build of λFS.

The image's program comes from `LAMBDAFS_LAB_RUNTIME`, a jar with all that it needs (javaAction-all.jar of upstream's
runtime), else from `runtime/ActionProxy.java`.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
import zipfile
from collections.abc import Mapping
from pathlib import Path

from lab.errors import LabError
from lab.files import write_atomically
from lab.hadoop.own_builds import HADOOP, JDK, Build
from lab.settings import CHECKOUT

RUNTIME_VARIABLE = "LAMBDAFS_LAB_RUNTIME"
MAIN_CLASS = "org.apache.hadoop.hdfs.serverless.OpenWhiskHandler"
_SOURCE = CHECKOUT / "lab" / "hadoop" / "runtime" / "ActionProxy.java"
_JARS = ("common/lib", "common", "hdfs/lib", "hdfs")
_MANIFEST = "META-INF/MANIFEST.MF"


def action_jar(home: Path) -> Path:
    """The distribution's jar with the class that OpenWhisk runs.

    Raises:
        LabError: there is none.
    """
    member = f"{MAIN_CLASS.replace('.', '/')}.class"
    for path in sorted((home / "share/hadoop/hdfs").glob("*.jar")):
        with zipfile.ZipFile(path) as jar:
            if member in jar.namelist():
                return path
    raise LabError(f"no jar in {home}/share/hadoop/hdfs has {MAIN_CLASS}, expected a distribution of λFS")


def lay_out(builds: Mapping[str, Build], target: Path) -> None:
    """Write the image's content, or remove it where λFS is a stand-in.

    Raises:
        LabError: a part is missing in the builds, or the image's program cannot be compiled.
    """
    if HADOOP not in builds:
        shutil.rmtree(target, ignore_errors=True)
        return
    named = os.environ.get(RUNTIME_VARIABLE, "")
    program = Path(named) if named else _SOURCE
    if not program.is_file():
        raise LabError(f"{RUNTIME_VARIABLE} is {named}, which is no file, expected a jar: correct it")
    signature = "\n".join([*(build.signature for build in builds.values()), str(program), str(program.stat())])
    if (target / "signature").exists() and (target / "signature").read_text(encoding="utf-8") == signature:
        return
    shutil.rmtree(target, ignore_errors=True)
    home, jdk = builds[HADOOP].directory(), builds[JDK].directory()
    for name in ("libs", "native"):
        (target / name).mkdir(parents=True)
    own = action_jar(home)
    for jar in (path for part in _JARS for path in (home / "share/hadoop" / part).glob("*.jar") if path != own):
        shutil.copyfile(jar, target / "libs" / jar.name)
    client = builds["ndb-client.tar.gz"].directory() / "lib" if "ndb-client.tar.gz" in builds else None
    for directory in filter(None, (home / "lib/native", client)):
        for library in directory.glob("*.so*") if directory.is_dir() else ():
            shutil.copyfile(library, target / "native" / library.name)
    shutil.copytree(home / "etc/hadoop", target / "conf")
    shutil.copytree(jdk, target / "jdk", ignore_dangling_symlinks=True)
    if named:
        shutil.copyfile(program, target / "runtime.jar")
    else:
        _compile(target / "libs", jdk, target / "runtime.jar")
    write_atomically(target / "signature", signature)


def _runs(compiler: Path) -> bool:
    """Whether this machine can run a compiler, which may be made for newer VMs."""
    return (
        compiler.exists() and subprocess.run([compiler, "-version"], capture_output=True, check=False).returncode == 0
    )


def _compile(libraries: Path, jdk: Path, jar: Path) -> None:
    """Compile the stand-in for the image's program and pack it with Gson, which it shares with the action."""
    gson = next(iter(sorted(libraries.glob("gson-*.jar"))), None)
    if gson is None:
        raise LabError("λFS's distribution has no gson-*.jar in share/hadoop, expected the one that its NameNodes use")
    compiler = jdk / "bin/javac"
    program = [str(compiler)] if _runs(compiler) else ["javac", "--release", "8"]
    with tempfile.TemporaryDirectory() as directory:
        command = [*program, "-nowarn", "-cp", str(gson), "-d", directory, str(_SOURCE)]
        try:
            ended = subprocess.run(command, capture_output=True, text=True, check=False)
        except FileNotFoundError as error:
            raise LabError(
                f"no javac that runs here in {jdk}/bin or on PATH, expected one: install default-jdk-headless"
            ) from error
        if ended.returncode:
            raise LabError(f"{_SOURCE} cannot be compiled: {ended.stderr.strip()}")
        with zipfile.ZipFile(gson) as library, zipfile.ZipFile(jar, "w", zipfile.ZIP_DEFLATED) as packed:
            packed.writestr(_MANIFEST, "Manifest-Version: 1.0\r\nMain-Class: ActionProxy\r\n\r\n")
            for compiled in Path(directory).glob("*.class"):
                packed.write(compiled, compiled.name)
            for name in library.namelist():
                if name.endswith(".class") and not name.endswith("module-info.class"):
                    packed.writestr(name, library.read(name))
