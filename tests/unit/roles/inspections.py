"""What the modules that plans call report about a host on which everything is installed and runs."""

from __future__ import annotations

from importlib import import_module
from typing import Any

import yaml

SETTLED = {"loaded": True, "running": True, "settled": True, "command": "", "restart_reasons": []}


def _ndb(options: dict[str, Any]) -> dict[str, Any]:
    return {
        "method": "archive" if options["archive_home"] else "package",
        "base_dir": "/usr",
        "plugin_dir": "/usr/lib/mysql/plugin",
        "paths": {program: f"/usr/sbin/{program}" for program in options["programs"]},
        "unit_binaries": {program: f"/usr/sbin/{program}" for program in options["programs"]},
        "replaced": [],
        "preinstalled_version": "",
        "apparmor_profiles": dict.fromkeys(options["programs"], ""),
        "units": dict.fromkeys(options["units"], SETTLED),
        "data_node": {"known_ids": [3, 4], "has_data": True, "device": "", "mount": [], "volume_missing": False},
        "package_version": "8.4.7",
        "server_packages": {"mysql-cluster-community-data-node": "8.4.7"},
        "held_version": "8.4.7",
        "sql_data_dir": options.get("sql_data_dir"),
        "sql_has_data": True,
        "apt_key": "",
        "architecture": "amd64",
        "memory_mb": 8000,
        "cpus": 2,
        **{key: [] for key in ("missing", "conflicts", "missing_libraries", "unfit", "processes")},
        **dict.fromkeys(("apt", "user_exists", "pymysql"), True),
    }


def _zookeeper(options: dict[str, Any]) -> dict[str, Any]:
    return {
        "method": "archive" if options["method"] == "archive" else "package",
        "version": "3.8.0",
        "java": "/usr/bin/java",
        "classpath": "/usr/share/java/zookeeper.jar",
        "memory_mb": 2000,
        "data": {"blank": False, "logs_alone": False},
        "configuration": {"member_ids": [0, 1, 2]},
        "prometheus_provider": False,
        "foreign_unit": "",
        "foreign_pids": [],
        "exporter_restart_reasons": [],
        **dict.fromkeys(("installed", "apt", "kazoo", "user_exists", "exporter_settled", "exporter_loaded"), True),
        **({"configured": True} if "expected" in options else {}),
        **SETTLED,
    }


def _hadoop(options: dict[str, Any]) -> dict[str, Any]:
    return {
        "method": "archive",
        "hadoop_home": options["archive_home"],
        "configured_home": options["archive_home"],
        "jdk": "archive",
        "java_home": "/usr/lib/jvm/java 8",
        "java_offered": None,
        "architecture": "x86_64",
        "time_service": "chrony.service",
        "units": dict.fromkeys(options["units"], SETTLED),
        "announced_address": "10.0.1.7",
        "routed_address": "",
        **{key: [] for key in ("unlinked", "outdated_files", "missing_packages", "java_options", "library_dirs")},
        **dict.fromkeys(("installed", "java_installed", "apt", "own_clock"), True),
    }


_RESULTS = {
    "_ndb_server_info": _ndb,
    "_zookeeper_server_info": _zookeeper,
    "_hadoop_vm_info": _hadoop,
    "ndb_cluster_info": lambda _options: {"nodes": []},
}


def inspection(module: str, options: dict[str, Any]) -> dict[str, Any]:
    """The result, without fingerprints. Like the module, it rejects an option that is not documented."""
    module = module.removeprefix("lambdafs.cluster.")
    documentation = import_module(f"ansible_collections.lambdafs.cluster.plugins.modules.{module}").DOCUMENTATION
    documented = {*yaml.load(documentation, Loader=yaml.CSafeLoader)["options"], "files", "restart_asked_ago"}
    assert options.keys() <= documented
    return {"fingerprints": {}, **_RESULTS[module](options)} if module in _RESULTS else {}
