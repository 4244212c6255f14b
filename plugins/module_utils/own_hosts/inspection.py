# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads what the playbooks need to know about one of the user's own machines. Runs there, as the login user."""

from __future__ import annotations

import grp
import os
import pwd
import re
import shutil
import socket
import struct
import sys
from collections.abc import Iterator, Sequence
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any

from ..vms.edits import holds_no_file, is_directory
from ..vms.installed import OWNER_FILE
from ..vms.processes import listening_ports
from ..vms.state import read_text
from .firewall_table import TABLE_FILE, Table
from .units import SIGNATURES, UNIT_DIR

MINIMUM_PYTHON = (3, 10)
_LOCAL_ADDRESS = re.compile(r"\|-- (\S+)\n(?: +/.*\n)*? +/32 host LOCAL")
# Reserved for documentation. A UDP socket only looks its route up, and sends nothing
_ELSEWHERE = ("192.0.2.1", 9)
_NONE = socket.inet_ntoa(bytes(4))


def has_usable_python(root: Path = Path("/")) -> bool:
    """Whether the modules can run in this interpreter. Earlier releases could deploy most tiers with 3.9."""
    return sys.version_info >= ((3, 9) if read_text(root / OWNER_FILE[1:]) else MINIMUM_PYTHON)


def inspect_host(paths: Sequence[str], storage: str = "", root: Path = Path("/")) -> dict[str, Any]:
    """The result of the module _own_host_info."""
    user = pwd.getpwuid(os.getuid())
    release = dict(re.findall(r'^(\w+)="?(.*?)"?$', read_text(root / "etc/os-release") or "", re.MULTILINE))
    addresses = set(_LOCAL_ADDRESS.findall(read_text(root / "proc/net/fib_trie") or ""))
    connected = os.environ.get("SSH_CONNECTION", "").split()[2:4]
    memory = re.findall(r"MemTotal:\s*(\d+)", read_text(root / "proc/meminfo") or "")
    return {
        "system": release.get("PRETTY_NAME", "an unknown system"),
        "is_debian": "debian" in f"{release.get('ID')} {release.get('ID_LIKE')}".split(),
        "has_systemd": (root / "run/systemd/system").is_dir(),
        "user": user.pw_name,
        "group": grp.getgrgid(user.pw_gid).gr_name,
        "home": user.pw_dir,
        "memory_mb": int(memory[0]) // 1024 if memory else 0,
        "cpus": os.cpu_count() or 1,
        "addresses": sorted(one for one in addresses if not one.startswith("127.")),
        "likely_addresses": [*connected[:1], *_routed_address()],
        "networks": sorted(set(_attached_networks(read_text(root / "proc/net/route") or ""))),
        "ssh_port": int(connected[1]) if connected[1:] else 22,
        "host_keys": [
            " ".join((read_text(path) or "").split()[:2]) for path in sorted(root.glob("etc/ssh/ssh_host_*_key.pub"))
        ],
        "owner": (read_text(root / OWNER_FILE[1:]) or "").strip(),
        "ports": sorted(set(listening_ports(root / "proc").values())),
        "occupied": [path for path in paths if _is_occupied(Path(path).expanduser())],
        "own_units": [name for name, text in SIGNATURES.items() if text in _readable_text(root / UNIT_DIR[1:] / name)],
        "firewall": Table.parse(_readable_text(root / TABLE_FILE[1:])).trusted,
        "storage_mb": _storage_bytes(Path(storage), root) // 2**20 if storage else None,
    }


def _attached_networks(routes: str) -> Iterator[str]:
    """The destinations in /proc/net/route that need no gateway."""
    for row in (line.split() for line in routes.splitlines()[1:]):
        destination, gateway, mask = (socket.inet_ntoa(struct.pack("=I", int(row[place], 16))) for place in (1, 2, 7))
        if gateway == _NONE and mask != _NONE:
            yield str(IPv4Network(f"{destination}/{mask}"))


def _readable_text(file: Path) -> str:
    try:
        return read_text(file) or ""
    except (PermissionError, UnicodeDecodeError):
        return ""


def _storage_bytes(path: Path, root: Path) -> int:
    """The size of a block device, or the free space where a directory is or would be."""
    if sectors := path.is_relative_to("/dev") and read_text(root / "sys/class/block" / path.resolve().name / "size"):
        return int(sectors) * 512
    return shutil.disk_usage(next(one for one in (path, *path.parents) if os.access(one, os.F_OK))).free


def _routed_address() -> list[str]:
    """The source address of the default route, if there is one."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        return [] if probe.connect_ex(_ELSEWHERE) else [probe.getsockname()[0]]


def _is_occupied(path: Path) -> bool:
    """An empty file system that the user has mounted there is not in the way, and neither are empty directories."""
    try:
        if not path.is_dir():
            return path.exists()
        entries = (entry for entry in path.iterdir() if entry.name != "lost+found")
        # Any directory in its file system counts as the data of a data node
        return not all(is_directory(one) and holds_no_file(one) for one in entries) or any(path.glob("ndb_*_fs/*"))
    except PermissionError:
        return True
