#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: zookeeper_server_info
version_added: 0.1.0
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
    version_added: 0.9.0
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
    description: The remaining options of M(lambdafs.cluster.zookeeper_config). If set, RV(configured) is returned.
    type: dict
    version_added: 0.2.0
    suboptions:
      settings:
        description: The settings of C(zoo.cfg).
        type: dict
        required: true
      prometheus_settings:
        description: Additional settings that apply if RV(prometheus_provider) is true.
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
  - lambdafs.cluster.vm.files
  - lambdafs.cluster.vm.restart
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Gather information about the server
  lambdafs.cluster.zookeeper_server_info:
    conf_dir: /etc/zookeeper/lambdafs
    data_dir: /data/zookeeper
    log_dir: /disk2/zookeeper/logs
    exporter: /usr/local/lib/lambdafs/zookeeper_exporter.py
  register: server
"""

RETURN = r"""
method:
  description: The installation method, never V(auto).
  returned: success
  type: str
drift:
  description: Drop-ins of the units, and binaries that changed after the server started. Each is also a warning.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
home:
  description: Directory of the installation.
  returned: success
  type: str
installed:
  description: Whether ZooKeeper is installed.
  returned: success
  type: bool
version:
  description:
    - The installed version, or otherwise the candidate in the VM's package index. Empty if there is neither.
  returned: success
  type: str
  sample: 3.9.1
  version_added: 0.2.0
classpath:
  description: The Java class path, without the configuration directory.
  returned: success
  type: str
prometheus_provider:
  description: Whether the installation can serve Prometheus metrics itself.
  returned: success
  type: bool
data:
  description:
    - The state of the data directories.
    - C(epoch) is the epoch of the last quorum that the server belonged to. C(blank) is true if it never belonged to
      one.
    - C(logs_alone) is true if there are transaction logs but no snapshot. ZooKeeper 3.5 and later do not start in that
      state.
  returned: success
  type: dict
  sample: {epoch: 3, blank: false, id: 0, logs_alone: false}
configuration:
  description: Whether C(zoo.cfg) exists, and the members that it points to.
  returned: success
  type: dict
  sample: {exists: true, members: ["server.0=10.0.8.233:2888:3888:participant;2181"], member_ids: [0]}
configured:
  description: Whether M(lambdafs.cluster.zookeeper_config) would make no changes for O(expected).
  returned: with O(expected)
  type: bool
  version_added: 0.2.0
running:
  description: Whether C(zookeeper.service) has a process.
  returned: success
  type: bool
command:
  description: The command that started that process, without Java's options. Empty if there is no process.
  returned: success
  type: str
  version_added: 0.2.0
started_at:
  description: When that process was started.
  returned: success
  type: str
restart_reasons:
  description:
    - Why the process must be restarted, for example because files have changed since it started.
  returned: success
  type: list
  elements: str
  sample: ["tickTime: 1000 -> 2000"]
unit_loaded:
  description: Whether systemd has loaded C(zookeeper.service).
  returned: success
  type: bool
settled:
  description: Whether C(zookeeper.service) is active, is enabled at boot, and needs no daemon reload.
  returned: success
  type: bool
  version_added: 0.2.0
exporter_restart_reasons:
  description: Like RV(restart_reasons), for C(zookeeper-exporter.service).
  returned: success
  type: list
  elements: str
exporter_loaded:
  description: Whether systemd has loaded C(zookeeper-exporter.service).
  returned: success
  type: bool
exporter_settled:
  description: Like RV(settled), for C(zookeeper-exporter.service).
  returned: success
  type: bool
  version_added: 0.2.0
foreign_unit:
  description: The file that defines C(zookeeper.service) if the role did not write it. Otherwise empty.
  returned: success
  type: str
  version_added: 0.7.0
foreign_pids:
  description: Process IDs of ZooKeeper servers that C(zookeeper.service) did not start.
  returned: success
  type: list
  elements: int
fingerprints:
  description: The fingerprint of each existing path in O(files), for P(lambdafs.cluster.differing_files#filter).
  returned: success
  type: dict
  sample: {/etc/example: {state: directory, sha256: "", owner: root, group: root, mode: "0755"}}
  version_added: 0.2.0
memory_mb:
  description: The VM's memory in MiB.
  returned: success
  type: int
java:
  description: Path of C(java). Empty if Java is not installed.
  returned: success
  type: str
kazoo:
  description: Whether the Python package C(kazoo) is installed.
  returned: success
  type: bool
user_exists:
  description: Whether the server's user exists.
  returned: success
  type: bool
apt:
  description: Whether the VM has C(apt-get).
  returned: success
  type: bool
"""

from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils._mixed_secrets import MixedSecretsModule, hide
from ansible_collections.lambdafs.cluster.plugins.module_utils.software._tree import is_unpacked
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import fingerprints
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.configuration import is_configured
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.server import Layout, describe_server
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.settings import secrets_of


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
