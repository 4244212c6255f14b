# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: _databases
short_description: Internal filters for NDB and ZooKeeper
description: These filters are internal to the collection's roles and may change in any release.
author: lambdafs.cluster developers (@lambdafs)
"""

from collections.abc import Callable
from importlib import import_module
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._apparmor import apparmor_rules, sql_paths
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._datanode_plan import datanode_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._disk_fit import data_node_disks
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._memory_checks import stopped_resize_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._mgmd_plan import mgmd_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._package_plan import package_plan, version_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._role_checks import (
    install_problems,
    method_problems,
    sql_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_plan import sql_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._verification import node_problems, schema_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file import _api_slots
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._checks import (
    ensemble_problems,
    host_problems,
    join_problems,
    settings_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper._plan import zookeeper_plan


def _mysql_module(name: str) -> str:
    """The full name of a MySQL module. Ansible 12 has only community.mysql, which later versions deprecate."""
    try:
        import_module("ansible_collections.ansible.mysql")
    except ImportError:
        return f"community.mysql.{name}"
    return f"ansible.mysql.{name}"


class FilterModule:
    """Registers the filters."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "_mysql_module": _mysql_module,
            "_ndb_api_slots": _api_slots,
            "_ndb_apparmor_rules": apparmor_rules,
            "_ndb_data_node_disks": data_node_disks,
            "_ndb_datanode_plan": datanode_plan,
            "_ndb_install_problems": install_problems,
            "_ndb_method_problems": method_problems,
            "_ndb_mgmd_plan": mgmd_plan,
            "_ndb_node_problems": node_problems,
            "_ndb_package_plan": package_plan,
            "_ndb_schema_problems": schema_problems,
            "_ndb_sql_paths": sql_paths,
            "_ndb_sql_plan": sql_plan,
            "_ndb_sql_problems": sql_problems,
            "_ndb_stopped_resize_problems": stopped_resize_problems,
            "_ndb_version_problems": version_problems,
            "_zookeeper_ensemble_problems": ensemble_problems,
            "_zookeeper_host_problems": host_problems,
            "_zookeeper_join_problems": join_problems,
            "_zookeeper_plan": zookeeper_plan,
            "_zookeeper_settings_problems": settings_problems,
        }
