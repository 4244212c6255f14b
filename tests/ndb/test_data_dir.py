"""The role ndb_sql initializes a data directory with the capabilities that Oracle's AppArmor profile grants mysqld."""

import json
import os
import shlex
import tempfile
from pathlib import Path

import pytest

from tests.ndb.cluster import archive_path, unpack
from tests.unit.static_hosts import play, write_inventory

# The profile also grants sys_resource, which not every test machine has
CAPABILITIES = "-all,+dac_override,+net_bind_service,+setgid,+setuid,+sys_nice"


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_a_confined_mysqld_initializes_its_data_directory(tmp_path):
    with tempfile.TemporaryDirectory() as name:  # the server's user cannot enter tmp_path
        root = Path(name)
        root.chmod(0o755)
        programs = unpack(archive_path(), root / "programs")
        confined = root / "mysqld"
        command = shlex.join(["setpriv", f"--bounding-set={CAPABILITIES}", str(programs / "bin/mysqld")])
        confined.write_text(f'#!/bin/sh\nexec {command} "$@"\n', encoding="utf-8")
        confined.chmod(0o755)
        variables = {
            "ndb_common_user": "nobody",
            "_ndb_sql_plan": {
                "server": {
                    "paths": {"mysqld": str(confined)},
                    "base_dir": str(programs),
                    "sql_data_dir": str(root / "new/data"),
                },
                "staging": str(root / "new/.data"),
                "owner": {"owner": "nobody", "group": "nogroup"},
            },
        }
        task = {"ansible.builtin.import_role": {"name": "lambdafs.cluster.ndb_sql", "tasks_from": "data_dir.yml"}}
        playbook = tmp_path / "play.yml"
        playbook.write_text(json.dumps([{"hosts": "sql", "vars": variables, "tasks": [task]}]), encoding="utf-8")

        code, output = play(playbook, write_inventory(tmp_path, {"ndb_sql": ["sql"]}))

        assert code == 0, output
        assert (root / "new/data/mysql.ibd").owner() == "nobody"
        assert ((root / "new").owner(), (root / "new").stat().st_mode & 0o777) == ("root", 0o755)
