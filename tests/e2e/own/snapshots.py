"""What a user's own machine has: its files, the home, and its units."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fnmatch import fnmatchcase

from lab.own_machines import HOME, USER

Snapshot = dict[str, str]

STAYING = (
    # Ansible's temporary directories
    "*/.ansible",
    "*/.ansible/tmp",
    # The results of benchmarks
    *(
        f"/opt/lambdafs-benchmark-{'?' * 12}{below}"
        for below in ("", "/output*", "/latencies*", "/random_workload_data*")
    ),
    # System users
    *(f"/etc/{name}*" for name in ("passwd", "group", "shadow", "gshadow")),
    # What packages generate when they are installed or run
    "/usr/*/__pycache__*",
    "/usr/lib/*.cache",
    *(f"/etc/{name}*" for name in ("alternatives/", "ld.so.cache", "networks", "rc?.d/")),
    "/etc/zookeeper/conf",
    *("/etc/*postgresql*", "/etc/ssl/*", "/var/lib/ucf/*"),  # of the SQL exporter's dependencies
    *("/etc/fonts/*", "/usr/local/share/fonts", "/etc/pam.d/common-*"),  # of ZooKeeper's dependencies on Debian 13
    "/tmp/hsperfdata_*",
    "/var/lib/systemd/deb-systemd-*",
    *(f"/var/log/{name}*" for name in ("alternatives.log", "apt", "dpkg.log", "fontconfig.log")),
)
"""What docs/teardown.md lists as staying on a host, apart from the files of packages."""

_SKIPPED = (
    "/dev /proc /run /sys /users /usr/share /var/cache /var/lib/apt /var/lib/dpkg /var/lib/mysql /var/log/journal "
    "/var/log/wtmp.db"
)
_DESCRIBE = r"-printf '%p\t%y %u:%g %m %l\n'"
_CHECKSUMS = r"-type f -exec sha256sum {} + | sed -E 's/(\S+)  (.*)/\2 content\t\1/'"
_SCRIPT = rf"""
set -eo pipefail
find / \( -false {" ".join(f"-o -path {path}" for path in _SKIPPED.split())} \) -prune -o {_DESCRIBE}
find /etc /opt /usr/local {_CHECKSUMS}
runuser --user {USER} -- find {HOME} {_DESCRIBE}
runuser --user {USER} -- find {HOME} {_CHECKSUMS}
systemctl list-unit-files --type=service --no-legend | awk '{{print "unit file " $1 "\t" $2}}'
systemctl list-units --type=service --state=running,failed --no-legend --plain | awk '{{print "unit " $1 "\t" $4}}'
ip rule | awk '{{$1=$1; print "rule " $0 "\t"}}'
"""


def snapshot(run: Callable[[str], str]) -> Snapshot:
    """A description of each thing by its name. `run` returns the output of a script that root runs."""
    return dict(line.split("\t") for line in run(_SCRIPT).splitlines())


def differences(before: Snapshot, run: Callable[[str], str], allowed: Sequence[str]) -> dict[str, tuple]:
    """What has changed since, except for the patterns that are `allowed` and the new files of packages."""
    after = snapshot(run)
    listed = run("cat /var/lib/dpkg/info/*.list").splitlines()
    packaged = {
        name
        for path in listed
        for name in (path, f"/usr{path}", f"{path} content", f"unit file {path.rpartition('/')[2]}")
        if name not in before
    }
    return {
        name: (before.get(name), after.get(name))
        for name in sorted((before.keys() | after.keys()) - packaged)
        if before.get(name) != after.get(name) and not any(fnmatchcase(name, pattern) for pattern in allowed)
    }
