"""A backup that omits the settings of the one before it, through the role's tasks."""

from __future__ import annotations

import json

from tests.unit.static_hosts import play, write_inventory

PLAYBOOK = """
- hosts: localhost
  connection: local
  gather_facts: false
  roles: [lambdafs.cluster.backup]
"""
# No server is asked, so a backup has only the settings and the secrets
NO_SERVERS = {"__backup_needs_zookeeper": False, "__backup_has_ndb": False}


def test_the_location_and_the_retention_are_remembered(tmp_path):
    inventory = write_inventory(tmp_path, {})
    (tmp_path / "state/lambdafs").mkdir(parents=True)
    (tmp_path / "play.yml").write_text(PLAYBOOK, encoding="ascii")
    for given in ({"backup_location": str(tmp_path / "elsewhere"), "backup_keep": 0}, {}):
        code, output = play(tmp_path / "play.yml", inventory, "-e", json.dumps(NO_SERVERS | given), HOME=str(tmp_path))
        assert code == 0, output
    manifests = tmp_path.glob("elsewhere/lambdafs/*/manifest.json")
    assert [json.loads(path.read_bytes())["keep"] for path in manifests] == [0, 0]
    assert not (tmp_path / "lambdafs-backups").exists()
