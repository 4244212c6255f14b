#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _zookeeper_server_info
short_description: Internal. Gather information about the ZooKeeper server on a VM
description:
  - Reports how ZooKeeper is installed, the state of its configuration and data, and whether the running server was
    started with the files that are currently on disk.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  method:
    description:
      - Installation method for ZooKeeper.
      - V(auto) uses the installation in O(preinstalled_home) if there is one, and otherwise the Debian package.
    type: str
    choices: [auto, package, archive, preinstalled]
    default: auto
  preinstalled_home:
    description: Location of ZooKeeper in the VM's image.
    type: path
    default: /opt/zookeeper
  archive_home:
    description: Directory of the unpacked Apache archive.
    type: path
    default: /opt/zookeeper
  require_record:
    description:
      - Whether the archive counts as installed only if C(/etc/lambdafs/installed) says so, as on your own machines.
    type: bool
    default: false
  conf_dir:
    description: Directory of C(zoo.cfg).
    type: path
    required: true
  data_dir:
    description: ZooKeeper's C(dataDir).
    type: path
    required: true
  log_dir:
    description: ZooKeeper's C(dataLogDir).
    type: path
    required: true
  exporter:
    description: Path of the metrics exporter script.
    type: path
    required: true
  user:
    description: The user that the server runs as.
    type: str
    default: zookeeper
  expected:
    description: The remaining options of M(lambdafs.cluster._zookeeper_config). If set, C(configured) is returned.
    type: dict
    suboptions:
      settings:
        description: The settings of C(zoo.cfg).
        type: dict
        required: true
      prometheus_settings:
        description: Additional settings that apply if C(prometheus_provider) is true.
        type: dict
        default: {}
      server_id:
        description: The server's ID.
        type: int
        required: true
      super_password_file:
        description: The file with the super user's password.
        type: path
        required: true
      group:
        description: The group of the server's files.
        type: str
        default: zookeeper
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._vm.files
  - lambdafs.cluster._vm.restart
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   method: The installation method, never `auto`.
#   drift: Drop-ins of the units, and binaries that changed after the server started. Each is also a warning.
#   home: Directory of the installation.
#   installed: Whether ZooKeeper is installed.
#   version: The installed version, or otherwise the candidate in the VM's package index. Empty if there is neither.
#   classpath: The Java class path, without the configuration directory.
#   prometheus_provider: Whether the installation can serve Prometheus metrics itself.
#   data: The state of the data directories. `epoch` is the epoch of the last quorum that the server belonged to.
#     `blank` is true if it never belonged to one. `logs_alone` is true if there are transaction logs but no snapshot.
#     ZooKeeper 3.5 and later do not start in that state.
#   configuration: Whether `zoo.cfg` exists, and the members that it points to.
#   configured (with `expected`): Whether `_zookeeper_config` would make no changes for `expected`.
#   running: Whether `zookeeper.service` has a process.
#   command: The command that started that process, without Java's options. Empty if there is no process.
#   started_at: When that process was started.
#   restart_reasons: Why the process must be restarted, for example because files have changed since it started.
#   unit_loaded: Whether systemd has loaded `zookeeper.service`.
#   settled: Whether `zookeeper.service` is active, is enabled at boot, and needs no daemon reload.
#   exporter_restart_reasons: Like `restart_reasons`, for `zookeeper-exporter.service`.
#   exporter_loaded: Whether systemd has loaded `zookeeper-exporter.service`.
#   exporter_settled: Like `settled`, for `zookeeper-exporter.service`.
#   foreign_unit: The file that defines `zookeeper.service` if the role did not write it. Otherwise empty.
#   foreign_pids: Process IDs of ZooKeeper servers that `zookeeper.service` did not start.
#   fingerprints: The fingerprint of each existing path in `files`, for `differing_files`.
#   memory_mb: The VM's memory in MiB.
#   java: Path of `java`. Empty if Java is not installed.
#   kazoo: Whether the Python package `kazoo` is installed.
#   user_exists: Whether the server's user exists.
#   apt: Whether the VM has `apt-get`.

from pathlib import Path

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule, hide
from ..module_utils.software.tree import is_unpacked
from ..module_utils.vms.fingerprints import fingerprints
from ..module_utils.zookeeper.configuration import is_configured
from ..module_utils.zookeeper.server import Layout, describe_server
from ..module_utils.zookeeper.settings import secrets_of


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "method": {
                "type": "str",
                "choices": ["auto", "package", "archive", "preinstalled"],
                "default": "auto",
            },
            "preinstalled_home": {"type": "path", "default": "/opt/zookeeper"},
            "archive_home": {"type": "path", "default": "/opt/zookeeper"},
            "require_record": {"type": "bool", "default": False},
            "conf_dir": {"type": "path", "required": True},
            "data_dir": {"type": "path", "required": True},
            "log_dir": {"type": "path", "required": True},
            "exporter": {"type": "path", "required": True},
            "user": {"type": "str", "default": "zookeeper"},
            "expected": {
                "type": "dict",
                "options": {
                    "settings": {"type": "dict", "required": True},
                    "prometheus_settings": {"type": "dict", "default": {}},
                    "server_id": {"type": "int", "required": True},
                    "super_password_file": {"type": "path", "required": True, "no_log": False},
                    "group": {"type": "str", "default": "zookeeper"},
                },
            },
            "files": {"type": "list", "elements": "str", "default": []},
            "restart_asked_ago": {"type": "float", "default": 0},
        },
        supports_check_mode=True,
    )
    values = dict(module.params)
    del values["hidden"]
    restart_asked_ago, files, expected = (values.pop(name) for name in ("restart_asked_ago", "files", "expected"))
    hide(module, secrets_of(expected["settings"] if expected else {}))  # hide only the secrets in results
    layout = Layout(
        method=values.pop("method"),
        user=values.pop("user"),
        is_unpacked=not values.pop("require_record") or is_unpacked(Path(values["archive_home"])),
        **{name: Path(value) for name, value in values.items()},
    )
    try:
        found = describe_server(
            layout, lambda command: module.run_command(command, check_rc=True)[1], restart_asked_ago
        )
    except ValueError as error:
        module.fail_json(msg=str(error))
    for line in found["drift"]:
        module.warn(line)
    if expected:
        settings = {**expected["settings"], **(expected["prometheus_settings"] if found["prometheus_provider"] else {})}
        places = {"path": layout.conf_dir / "zoo.cfg", "data_log_dir": layout.log_dir, "owner": layout.user}
        found["configured"] = is_configured(module, {**expected, **places, "settings": settings})
    module.exit_json(**found, fingerprints=fingerprints(files))


if __name__ == "__main__":
    main()
