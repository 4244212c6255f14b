"""ZooKeeper in the layout of Apache's archive, assembled from Debian's packages."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

from lab.files import exclusive
from lab.report import Report
from lab.settings import cache_root
from lab.software import mmdebstrap

_SUITE = "bookworm"
_LIBRARIES = (
    "commons-",
    "jackson-",
    "jetty9-",
    "metrics-core",
    "netty-",
    "servlet-api",
    "slf4j-api",
    "slf4j-simple",
    "snappy-",
)
"""The jars that a server needs besides its own."""
_SCRIPT = """\
#!/bin/sh
# Apache's script, reduced to one command: zkServer.sh start-foreground [CONFIGURATION]
set -eu
home=$(dirname -- "$(dirname -- "$(readlink -f -- "$0")")")
if [ "${1:-}" != start-foreground ]; then
  echo "Usage: $0 start-foreground [CONFIGURATION]" >&2
  exit 1
fi
exec java -cp "$home/conf:$home/lib/*" org.apache.zookeeper.server.quorum.QuorumPeerMain "${2:-$home/conf/zoo.cfg}"
"""


def assemble(suite: str, directory: Path, report: Report) -> Path:
    """Create `apache-zookeeper-VERSION-bin` in a directory from a Debian release; returns its path."""
    root = mmdebstrap.once(suite, directory / "debian", ["libzookeeper-java"], report, *mmdebstrap.EXTRACT)
    jars = list((root / "usr/share/java").glob("*.jar"))
    own = [path for path in jars if re.match(r"zookeeper-(jute-)?\d", path.name)]
    home = directory / f"apache-zookeeper-{min(own).stem.partition('-')[2]}-bin"
    for name in ("bin", "conf", "lib"):
        (home / name).mkdir(parents=True, exist_ok=True)
    for jar in own + [path for path in jars if path.name.startswith(_LIBRARIES) and not path.is_symlink()]:
        shutil.copy(jar, home / "lib")
    (home / "bin/zkServer.sh").write_text(_SCRIPT, encoding="ascii")
    (home / "bin/zkServer.sh").chmod(0o755)
    return home


def cached() -> Path:
    """The directory of the ZooKeeper that upstream's AMI has in the lab."""
    return cache_root() / f"zookeeper-{_SUITE}"


def ensure(report: Report) -> None:
    """Assemble it if it is missing."""
    work = cache_root() / "zookeeper-build"
    if not cached().exists():
        with exclusive(work):
            if not cached().exists():
                assemble(_SUITE, work, report).rename(cached())
            shutil.rmtree(work)
