"""One setting moves a port for its server and for everything that connects to it."""

from __future__ import annotations

import pytest

from tests.unit.roles.role_templates import Roles

GROUPS = {"zookeeper": ["server"], "ndb_mgmd": ["server"]}


@pytest.mark.parametrize(("role", "facts"), [("driver_vm", "_driver_vm_facts"), ("file_system", "__file_system_facts")])
@pytest.mark.parametrize(
    ("given", "ports"),
    [
        ({}, (2181, 1186, 3306)),
        ({"zookeeper_client_port": 2182, "ndb_common_mgmd_port": "1187", "ndb_sql_port": 3307}, (2182, 1187, 3307)),
    ],
)
def test_clients_and_namenodes_use_the_ports_of_the_servers(role, facts, given, ports):
    roles = Roles("values", role, groups=GROUPS, hostvars={"server": {"private_ip_address": "10.0.0.1", **given}})
    found = [roles.value(f"{facts}.{name}") for name in ("zookeeper", "ndb_connectstring", "ndb_sql_port")]
    assert found == [[f"10.0.0.1:{ports[0]}"], f"10.0.0.1:{ports[1]}", ports[2]]


@pytest.mark.parametrize(("role", "facts"), [("driver_vm", "_driver_vm_facts"), ("file_system", "__file_system_facts")])
@pytest.mark.parametrize(("given", "port"), [({}, 2202), ({"ndb_mgmd_datanode_port": 2203}, 2203)])
def test_namenodes_get_the_endpoints_of_the_data_nodes_in_any_inventory_order(role, facts, given, port):
    hostvars = {"server": given, "a": {"private_ip_address": "10.0.0.3"}, "b": {"private_ip_address": "10.0.0.2"}}
    roles = Roles("values", role, groups=GROUPS | {"ndb_datanode": ["a", "b"]}, hostvars=hostvars)
    assert roles.value(f"{facts}.ndb_datanodes") == [f"10.0.0.2:{port}", f"10.0.0.3:{port}"]
