# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes a deployment from one of the user's own machines. Runs there, as root.

Each proof of ownership is deleted after what it proves, and the host's mark last. So any run finishes an earlier one.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..benchmark.run_directory import RUN_DIR, run_paths
from ..common.advice import abridged
from ..common.mounts import mount_rows
from ..file_system.hadoop_vm import configured_home
from ..file_system.staged_files import STAGE, staged_paths
from ..own_hosts.firewall_table import TABLE
from ..own_hosts.units import FIREWALL_UNIT, UNIT_DIR
from ..vms.installed import OWNER_FILE, RECORD_FILE, read_installed, real_path, remember_unpacked
from . import names, unrecorded
from .host import Host, entries, text_of
from .remover import Remover
from .replaced import find_replaced
from .servers import Content, Servers, find_servers
from .software import find_software

SETTINGS = unrecorded.SETTINGS | {"driver_vm_kubectl_checksum", "file_system_log_dir"}
"""The settings that `tear_down` reads."""
APPARMOR_MARKER = "of what Ansible manages for ndb-sql.service"
VOLUME_LABEL, VOLUME_OPTIONS = "ndb-data", "defaults,noatime,nofail"
_VOLUME = re.compile(rf"^LABEL={VOLUME_LABEL}[ \t]+/\S+[ \t]+\S+[ \t]+{VOLUME_OPTIONS}\s.*\n?", re.MULTILINE)
_APPARMOR_BLOCK = re.compile(rf"# BEGIN {APPARMOR_MARKER}\r?\n.*?# END {APPARMOR_MARKER}\r?\n?", re.DOTALL)
_BENCHMARK_UNITS = tuple(f"lambdafs-benchmark-{name}.service" for name in ("leader", "follower", "cpu", "pause"))
_HADOOP = re.compile(r"hadoop-(lambdafs|hopsfs)-[0-9a-f]{12}")
# Modules create these when they first need them
_LOG_DIR, _MARKS_DIR = "/var/log/lambdafs", "/var/lib/lambdafs"


def tear_down(host: Host, options: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    """The result of the module _own_teardown for its options."""
    mark = host.path(OWNER_FILE)
    owner = text_of(mark).strip()
    if not owner or owner != options["mark"].strip():
        return {"changed": False, "owner": owner, "is_ours": False, "removed": [], "remaining": []}
    settings, installed = options["settings"], read_installed(host.root)
    hadoop_home = options["hadoop_home"] or configured_home(host.path("/etc/profile.d/lambdafs.sh"))
    servers = find_servers(host, installed)
    earlier = unrecorded.Unrecorded(set(), [])
    if not installed.is_complete:
        earlier = unrecorded.find_unrecorded(host, servers, settings, hadoop_home)
    archives = [path for path in earlier.archives if path not in installed.paths]
    created = (installed.paths | earlier.paths) - servers.foreign_units
    replaced = find_replaced(host, created, installed, [settings["driver_vm_kubectl_checksum"], *options["checksums"]])
    software = find_software(host, created - replaced)
    in_use = [Path(hadoop_home).resolve()] if hadoop_home else []
    parents = {above for path in installed.paths for above in path.parents}
    homes = _hadoop_homes({*archives, *in_use, *parents})
    staying = [*servers.staying, *software.staying, *_other_passwords(homes), *_unreachable(servers.data)]
    staying += [f"{path}, because an earlier release has unpacked it without a record" for path in archives]
    if hadoop_home and not _HADOOP.fullmatch(Path(hadoop_home).resolve().name) and Path(hadoop_home).exists():
        staying.append(f"the configuration in {hadoop_home}/etc/hadoop, which can hold the NDB password")

    remover = Remover(host, check_mode)
    remover.stop([*_BENCHMARK_UNITS, *software.units, *servers.units])
    if options["state"] == "absent":
        # Mark the archives as incomplete, so that site.yml unpacks them again after an interrupted teardown.
        # All parent directories are marked, because 0.8.0 did not record an archive's top directory
        if not check_mode:
            remember_unpacked({*installed.unpacked, *parents}, False, host.root)
        written = [
            *(Content(home, names.HADOOP_HOME, is_dedicated=False) for home in homes),
            *(
                Content(path, names.LOGS, is_dedicated=False)
                for path in (host.path(_LOG_DIR), Path(settings["file_system_log_dir"]))
            ),
            Content(host.path(_MARKS_DIR), names.BACKUP_MARKS, is_dedicated=False),
            Content(host.path("/run"), names.RUNTIME, is_dedicated=False),
        ]
        for content in (*servers.data, *written):
            remover.clear(content)
        remover.delete_all(run_paths(real_path(host.path(RUN_DIR))))
        for path in staged_paths(real_path(host.path(STAGE))):
            remover.delete(path)
        remover.delete_all(servers.sql_directories)
        for content in servers.data:
            remover.open_if_empty(content.directory)
        # These paths go before zoo.cfg, whose digest proves that an unrecorded password file is the deployment's
        remover.delete_all(earlier.paths & software.paths)
        for content in servers.configuration:
            remover.clear(content)
        staying += _remove_firewall(host, remover, servers)
        staying += _remove_units(host, remover, servers)
        remover.delete_all(software.paths)
        staying += _remove_volume(host, remover)
        remover.delete_all(software.paths)  # again, for the mount point that is now free
        staying += _replacements({path for path in replaced if not remover.is_gone(path)})
        for path in (host.path(_LOG_DIR), host.path(_MARKS_DIR), host.path(RECORD_FILE), mark, mark.parent):
            if path == mark or not path.is_symlink():
                remover.delete(real_path(path))
    removed = [*remover.removed, *remover.deleted()]
    return {
        "changed": bool(removed),
        "owner": owner,
        "is_ours": True,
        "hadoop_home": hadoop_home,
        "removed": removed,
        "remaining": [*staying, *remover.staying()],
    }


def _hadoop_homes(directories: Iterable[Path]) -> list[Path]:
    return sorted({path for path in directories if _HADOOP.fullmatch(path.name)})


def _other_passwords(homes: Sequence[Path]) -> Iterator[str]:
    """Yield a phrase for the NDB password file of each unrecorded Hadoop beside these homes.

    Releases that kept no record of installed files left such a directory behind at each upgrade.
    """
    for other in _hadoop_homes({path for home in homes for path in entries(home.parent)} - {*homes}):
        if (file := other / "etc/hadoop/ndb-config.properties").exists():
            yield f"{file}, which can hold the NDB password, because the deployment has not recorded that Hadoop"


def _unreachable(data: Iterable[Content]) -> Iterator[str]:
    paths = {path for content in data for path in (content.directory, *content.directory.parents)}
    for link in sorted(path for path in paths if path.is_symlink() and not path.exists()):
        yield f"the data behind {link}, because its target {link.resolve()} is missing, as on an unmounted disk"


def _replacements(paths: set[Path]) -> Iterator[str]:
    if outermost := sorted(str(path) for path in paths if path.parent not in paths):
        yield f"{abridged(outermost, 10)}, because of a change, a move or a replacement since the installation"


def _remove_volume(host: Host, remover: Remover) -> Iterator[str]:
    """Unmount the data node's device once it is empty. Its file system stays, for the next deployment too."""
    fstab = host.path("/etc/fstab")
    text = text_of(fstab)
    if not (entry := _VOLUME.search(text)):
        return
    directory = Path(mount_rows(entry[0])[0][1])
    if remover.left_in(directory):
        yield f"the mount of {directory} and its line in {fstab}, because it is not empty"
        return
    was_mounted = directory.resolve() in host.mount_points()
    remover.unmount(directory)
    remover.rewrite(fstab, text.replace(entry[0], ""), f"the mount of {directory} and its line in {fstab}")
    remover.run("systemctl", "daemon-reload")
    state = "now empty" if was_mounted else "which was not mounted and may hold data"
    yield f"the file system with the label {VOLUME_LABEL}, {state}"


def _remove_firewall(host: Host, remover: Remover, servers: Servers) -> Iterator[str]:
    """The table outlives its unit."""
    if FIREWALL_UNIT in servers.units and host.path("/usr/sbin/nft").exists():
        remover.run("/usr/sbin/nft", f"table {TABLE}; delete table {TABLE}")  # the first lets the second succeed
    if f"table {TABLE} " in text_of(saved := host.path("/etc/nftables.conf")):
        yield f"the copy of the table {TABLE} in {saved}, which the deployment did not write"


def _remove_units(host: Host, remover: Remover, servers: Servers) -> Iterator[str]:
    for file in entries(host.path("/etc/apparmor.d/local")):
        if _APPARMOR_BLOCK.search(text := text_of(file)):
            remover.rewrite(file, _APPARMOR_BLOCK.sub("", text), f"the SQL node's rules in {file}")
    for name in servers.units:
        remover.delete(host.path(UNIT_DIR) / name)
        if (overrides := host.path(UNIT_DIR) / f"{name}.d").exists():
            yield f"{overrides}, which the deployment did not write"
    remover.run("systemctl", "daemon-reload")
