# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from itertools import count
from unittest.mock import Mock

import pytest
from ansible.playbook.task import Task
from ansible_collections.lambdafs.cluster.plugins.action._ndb_start_wait import ActionModule


@pytest.mark.parametrize(
    ("prefix", "cause"),
    [
        ("ndbmtd: [ERROR] ", "unknown option '--no-such-option'"),
        ("2027-01-02T11:06:40.815150Z [ndbd] INFO     -- ", "Arbitrator decided to shutdown this node"),
    ],
    ids=["before its log starts", "in its log"],
)
def test_a_data_node_that_keeps_exiting_is_reported_with_the_cause(prefix, cause):
    restarts = count()
    journal = [
        ("systemd[1]", "Starting ndb-datanode.service..."),
        ("ndbmtd[7]", prefix + cause),
        ("systemd[1]", "ndb-datanode.service: Main process exited, code=exited, status=2/INVALIDARGUMENT"),
    ]

    def execute(_module, arguments, **_options):
        if "argv" not in arguments:
            return {"failed": True, "nodes": []}
        if arguments["argv"][0] == "systemctl":
            return {"stdout": next(restarts)}
        line = "{1}" if "--output=cat" in arguments["argv"] else "1798888000.0 {0}: {1}"
        return {"stdout": "\n".join(line.format(*entry) for entry in journal)}

    action = {"module": "lambdafs.cluster._ndb_start_wait", "connectstring": "manager", "unit": "ndb-datanode.service"}
    task = Task.load({"action": action, "async": 0, "check_mode": False})
    plugin = ActionModule(task, Mock(), Mock(), Mock(), Mock(), Mock())
    plugin._execute_module = execute
    result = plugin.run(task_vars={"inventory_hostname": "node"})
    assert result["failed"]
    assert cause in result["msg"] and "status=2" in result["msg"]
