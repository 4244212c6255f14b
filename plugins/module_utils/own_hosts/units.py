# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells the deployment's systemd units from others of the same name."""

from __future__ import annotations

UNIT_DIR = "/etc/systemd/system"
FIREWALL_UNIT = "lambdafs-firewall.service"
CHECK_UNIT = "lambdafs-firewall-check.service"
SIGNATURES = {
    FIREWALL_UNIT: "ExecStartPre=nft --file /etc/lambdafs/firewall.nft",
    CHECK_UNIT: "|| nft --file /etc/lambdafs/firewall.nft",
    "hopsfs-namenode.service": "/bin/cp --target-directory=/run/hopsfs-namenode ",
    "ndb-sql.service": "/bin/cp --target-directory=/run/ndb-sql ",
    "ndb-datanode.service": "/bin/cp --target-directory=/run/ndb-datanode ",
    "ndb-mgmd-shutdown.service": "/ndb_await_data_nodes.py --manager=",
    "ndb-mgmd.service": "/bin/cp --target-directory=/run/ndb-mgmd ",
    "zookeeper-exporter.service": "/bin/cp --target-directory=/run/zookeeper-exporter ",
    "zookeeper.service": "/bin/cp --target-directory=/run/zookeeper ",
}
"""What every release has written into each unit. The first line is the user's `ansible_managed`."""
NODE_EXPORTER_LINK = f"{UNIT_DIR}/multi-user.target.wants/prometheus-node-exporter.service"
"""In the host's record if monitoring.yml has enabled that exporter."""
SQL_EXPORTER_FILE = "/etc/prometheus-sql-exporter.yml"
SQL_EXPORTER_QUERY = "name: ndb_answer_time_seconds"
"""In SQL_EXPORTER_FILE if monitoring.yml has written it."""
