"""The commands of a data node's unit, while a client writes and no management server runs."""

from __future__ import annotations

import re
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count
from threading import Event, Thread

import pymysql
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

from tests.ndb.cluster import HOST, MANAGER, SQL_NODE, NdbCluster, free_port, host_of
from tests.repository import ROOT
from tests.unit.roles.role_templates import content_of, on_server


class Units:
    """Does for the data nodes what systemd does with their rendered units."""

    def __init__(self, cluster):
        self.cluster, self.scripts = cluster, cluster.directory / "scripts"
        shutil.copytree(ROOT / "roles/ndb_datanode/files", self.scripts)
        shutil.copy(ROOT / "plugins/module_utils/ndb/management.py", self.scripts / "ndb_management.py")
        names = {f"data-{index}": node for index, node in enumerate(cluster.data_node_ids)}
        self.texts = {}
        for name, node in names.items():
            settings = {
                "ndb_common_mgmd_port": cluster.port,
                "ndb_mgmd_datanode_port": cluster.parameters["ServerPort"],
            }
            roles = on_server("ndb_datanode", name, {"ndb_mgmd": ["mgm-0"], "ndb_datanode": list(names)}, **settings)
            for host, variables in roles.variables["hostvars"].items():
                variables["private_ip_address"] = host_of(names[host]) if host in names else HOST
            self.texts[node] = content_of(roles.plan("ndb_datanode"), "ndb-datanode.service")

    def run(self, key, node):
        for line in re.findall(rf"^{key}=.*/usr/local/lib/lambdafs/(.*)", self.texts[node], re.MULTILINE):
            script, *arguments = shlex.split(line.replace("${MAINPID}", str(self.cluster.process(node).pid)))
            subprocess.run([sys.executable, "-S", self.scripts / script, *arguments], check=True)

    def start(self):
        """Start the nodes that do not run, and wait until the client can write."""
        for node in [MANAGER, *self.cluster.data_node_ids]:
            if not self.cluster.is_running(node):
                self.cluster.launch(node)
                if node != MANAGER:
                    self.supervise(node)
        self.cluster.wait_started(timeout=600)

    def supervise(self, node):
        self.cluster.reap(node)
        Thread(target=self.run, args=("ExecStartPost", node), daemon=True).start()

    def stop(self, *nodes):
        """Stop the nodes at the same time."""

        def stop(node):
            self.run("ExecStop", node)
            self.cluster.terminate(node)

        with ThreadPoolExecutor() as pool:
            list(pool.map(stop, nodes))


class Writer:
    """Inserts rows through the SQL node, and records those that were acknowledged."""

    def __init__(self, cluster):
        self.cluster, self.acknowledged, self.done = cluster, [], Event()

    def write(self):
        with self.cluster.connect(database="stops") as connection, connection.cursor() as cursor:
            for number in count():
                try:
                    cursor.execute("INSERT INTO written VALUES (%s)", (number,))
                    self.acknowledged.append(number)
                except pymysql.MySQLError:
                    self.done.wait(0.2)
                if self.done.wait(0.02):
                    return

    def await_more(self):
        goal = len(self.acknowledged) + 20
        assert poll(lambda: len(self.acknowledged), lambda rows: rows >= goal, 300) >= goal, "the client cannot write"

    def lost(self):
        acknowledged = set(self.acknowledged)
        with self.cluster.connect(database="stops") as connection, connection.cursor() as cursor:
            cursor.execute("SELECT id FROM written")
            lost = acknowledged - {number for (number,) in cursor.fetchall()}
        print(f"{len(lost)} of {len(acknowledged)} acknowledged rows are lost")
        return lost


@contextmanager
def under_writes(programs, directory, data_nodes):
    parameters = {"ServerPort": str(free_port()), "TimeBetweenGlobalCheckpoints": "1000"}
    with NdbCluster(programs, directory, data_nodes, parameters) as cluster, ThreadPoolExecutor() as pool:
        cluster.start()
        units, writer = Units(cluster), Writer(cluster)
        for node in cluster.data_node_ids:
            units.supervise(node)
        with cluster.connect() as connection, connection.cursor() as cursor:
            cursor.execute("CREATE DATABASE stops")
            cursor.execute("CREATE TABLE stops.written (id INT PRIMARY KEY) ENGINE=NDB")
        writing = pool.submit(writer.write)
        try:
            writer.await_more()
            yield units, writer
        finally:
            writer.done.set()
        writing.result()


def rows_lost_after_a_start(units, writer):
    running = poll(lambda: list(filter(units.cluster.is_running, units.cluster.data_node_ids)), lambda ids: not ids, 60)
    assert running == []
    units.start()
    writer.await_more()
    return writer.lost()


@pytest.fixture(scope="module")
def pair(ndb_programs, tmp_path_factory):
    with under_writes(ndb_programs, tmp_path_factory.mktemp("pair"), 2) as found:
        yield found


@pytest.mark.parametrize("stopped", [(3, 4), (4,)], ids=["both nodes", "one node, whose peer has no arbitrator"])
def test_a_stop_that_ends_the_cluster_loses_no_row(pair, stopped):
    units, writer = pair
    units.cluster.kill(MANAGER)
    units.stop(*stopped)
    assert rows_lost_after_a_start(units, writer) == set()


def test_clients_write_until_a_node_group_loses_its_last_node(ndb_programs, tmp_path):
    with under_writes(ndb_programs, tmp_path, 4) as (units, writer):
        units.cluster.kill(MANAGER)
        units.stop(3)
        writer.await_more()
        assert all(map(units.cluster.is_running, [4, 5, 6, SQL_NODE]))
        units.stop(4)
        assert rows_lost_after_a_start(units, writer) == set()
