# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells the deployment's systemd units from others of the same name."""

from __future__ import annotations

UNIT_DIR = "/etc/systemd/system"
SIGNATURES = {
    "hopsfs-namenode.service": "/bin/cp --target-directory=/run/hopsfs-namenode ",
    "ndb-sql.service": "/bin/cp --target-directory=/run/ndb-sql ",
    "ndb-datanode.service": "/bin/cp --target-directory=/run/ndb-datanode ",
    "ndb-mgmd-shutdown.service": "/ndb_await_data_nodes.py --manager=",
    "ndb-mgmd.service": "/bin/cp --target-directory=/run/ndb-mgmd ",
    "zookeeper-exporter.service": "/bin/cp --target-directory=/run/zookeeper-exporter ",
    "zookeeper.service": "/bin/cp --target-directory=/run/zookeeper ",
}
"""What every release has written into each unit. The first line is the user's `ansible_managed`."""
