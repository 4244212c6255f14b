# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes a deployment from one of the user's own machines. Runs there, as root.

Each proof of ownership is deleted after what it proves, and the host's mark last. So any run finishes an earlier one.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._mounts import mount_rows
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_vm import configured_home
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._inspection import OWNER_FILE
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._units import UNIT_DIR
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._host import (
    Host,
    entries,
    text_of,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._remover import Remover
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._servers import (
    DIRECTORY_SETTINGS,
    EVERYTHING,
    Content,
    Servers,
    find_servers,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._software import (
    Installation,
    find_software,
)

SETTINGS = frozenset(
    {
        *(name for names in DIRECTORY_SETTINGS.values() for name in names),
        *(f"{prefix}_{name}" for prefix in ("ndb_common", "zookeeper") for name in ("archive", "archive_dir")),
        "driver_vm_archive_dir",
        "file_system_log_dir",
        "ndb_common_preinstalled_base_dir",
        "ndb_common_preinstalled_bin_dir",
        "ndb_datanode_known_file",
        "zookeeper_preinstalled_home",
        "zookeeper_super_password_file",
    }
)
"""The settings that `tear_down` reads."""
APPARMOR_MARKER = "of what Ansible manages for ndb-sql.service"
VOLUME_LABEL, VOLUME_OPTIONS = "ndb-data", "defaults,noatime,nofail"
_VOLUME = re.compile(rf"^LABEL={VOLUME_LABEL}[ \t]+/\S+[ \t]+\S+[ \t]+{VOLUME_OPTIONS}\s.*\n?", re.MULTILINE)
_APPARMOR_BLOCK = re.compile(rf"# BEGIN {APPARMOR_MARKER}\n.*?# END {APPARMOR_MARKER}\n?", re.DOTALL)
_BENCHMARK_UNITS = tuple(f"lambdafs-benchmark-{name}.service" for name in ("leader", "follower", "cpu"))
_DIRECTORIES = ("/usr/local/lib/lambdafs", "/var/lib/lambdafs", "/var/log/lambdafs", "/var/tmp/lambdafs")  # noqa: S108
_NEEDRESTART = "/etc/needrestart/conf.d/lambdafs.conf"
# The task that writes the first file creates its directory a moment earlier
_PARENT_SECONDS = 10


def tear_down(host: Host, options: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    """The result of the module _own_teardown for its options."""
    mark, needrestart = host.path(OWNER_FILE), host.path(_NEEDRESTART)
    owner = text_of(mark).strip()
    if owner != options["mark"].strip():
        return {"changed": False, "owner": owner, "is_ours": False, "removed": [], "remaining": []}
    marked_at = mark.stat().st_mtime
    # Release 0.6.0 marks a host only after the installation, which begins with that file
    began = min(path.stat().st_mtime for path in (mark, needrestart) if path.exists())
    settings = options["settings"]
    hadoop_home = options["hadoop_home"] or configured_home(host.path("/etc/profile.d/lambdafs.sh"))
    servers = find_servers(host, settings, options["groups"], marked_at)
    software = find_software(host, servers, Installation(settings, began, hadoop_home, options["has_monitoring"]))
    staying = [*servers.staying, *software.staying]

    remover = Remover(host, check_mode)
    remover.stop([*_BENCHMARK_UNITS, *software.units, *servers.units])
    if options["state"] == "absent":
        remover.clear(servers.data, marked_at)
        staying += _remove_volume(host, remover, marked_at)
        for path in (*software.paths, *servers.files):
            remover.delete(path)
        remover.clear(servers.configuration, marked_at)
        staying += _remove_units(host, remover, servers)
        _remove_common_files(host, remover, settings, began)
        remover.delete_entries(Content(mark.parent, f"(?!{mark.name}$).+"), began)
        for file in (needrestart, mark):
            remover.delete(file)
            remover.prune(file.parent, began - _PARENT_SECONDS)
    removed = [*remover.removed, *remover.deleted]
    return {
        "changed": bool(removed),
        "owner": owner,
        "is_ours": True,
        "hadoop_home": hadoop_home,
        "removed": removed,
        "remaining": [*staying, *remover.staying()],
    }


def _remove_volume(host: Host, remover: Remover, marked_at: float) -> Iterator[str]:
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
    remover.prune(directory, marked_at)
    remover.rewrite(fstab, text.replace(entry[0], ""), f"the mount of {directory} and its line in {fstab}")
    remover.run("systemctl", "daemon-reload")
    state = "now empty" if was_mounted else "which was not mounted and may hold data"
    yield f"the file system with the label {VOLUME_LABEL}, {state}"


def _remove_units(host: Host, remover: Remover, servers: Servers) -> Iterator[str]:
    for file in entries(host.path("/etc/apparmor.d/local")):
        if _APPARMOR_BLOCK.search(text := text_of(file)):
            remover.rewrite(file, _APPARMOR_BLOCK.sub("", text), f"the SQL node's rules in {file}")
    for name in servers.units:
        remover.delete(host.path(UNIT_DIR) / name)
        if (overrides := host.path(UNIT_DIR) / f"{name}.d").exists():
            yield f"{overrides}, which the deployment did not write"
    remover.run("systemctl", "daemon-reload")


def _remove_common_files(host: Host, remover: Remover, settings: Mapping[str, str], began: float) -> None:
    known = Path(settings["ndb_datanode_known_file"])
    for content in (
        Content(known.parent, re.escape(known.name)),
        Content(Path(settings["file_system_log_dir"]), r"(basic-test|format)-\d{8}T\d{6}Z\.log"),
        Content(host.path("/run"), r"lambdafs-(job|znodes-.+\.gz|benchmark-cpu\.log)"),
    ):
        remover.delete_entries(content, began)
    remover.clear([Content(host.path(name), EVERYTHING) for name in _DIRECTORIES], began)
