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
