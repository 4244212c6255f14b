"""A forgotten directory starts no empty server beside the data."""

import shutil

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.omissions import DATA_DIRECTORIES
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.planning import PlanError
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.abandoned_data import abandoned_data_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.directories import Directory
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper import settings as zoo_cfg

from tests.unit.problems import assert_names
from tests.unit.roles.role_templates import content_of, on_server

CHECK = "lambdafs.cluster._directories_check"
DATA = {
    "zookeeper_data_dir": "version-2/snapshot.100000000",
    "zookeeper_data_log_dir": "version-2/log.100000001",
    "ndb_sql_data_dir": "mysql.ibd",
}


def role_of(setting):
    return setting.partition("_data_")[0]


@pytest.fixture(params=DATA_DIRECTORIES)
def setting(request, tmp_path):
    """A server whose files the role has written with tmp_path/data as this setting, and which has stored data."""
    name, role = request.param, role_of(request.param)
    given = {name: str(tmp_path / "data"), f"{role}_conf_dir": str(tmp_path)}
    plan, known = on_server(role, **given).plan(role), DATA_DIRECTORIES[name]
    text = zoo_cfg.render(plan["settings"]) if role == "zookeeper" else content_of(plan, known.file)
    (tmp_path / known.file).write_text(text, encoding="utf-8")
    (tmp_path / known.unit).write_text(content_of(plan, known.unit), encoding="utf-8")
    (tmp_path / "data" / DATA[name]).parent.mkdir(parents=True)
    (tmp_path / "data" / DATA[name]).touch()
    return name


def problems(setting, unit_dir, **given):
    """Those of the directories that the role's preflight checks."""
    roles = on_server(role_of(setting), **given)
    roles.plan(role_of(setting), check=True)
    directories = dict(roles.inspections)[CHECK]["directories"]
    return abandoned_data_problems([Directory(**one) for one in directories], unit_dir)


def test_a_forgotten_directory_is_rejected_and_the_advised_value_passes(setting, tmp_path):
    assert_names(problems(setting, tmp_path), f"set {setting} to {tmp_path}/data.")
    assert_names(problems(setting, tmp_path, **{setting: f"{tmp_path}/data/"}))


def test_a_link_to_the_data_and_moved_data_pass(setting, tmp_path):
    (tmp_path / "link").symlink_to("data")
    assert_names(problems(setting, tmp_path, **{setting: f"{tmp_path}/link"}))
    shutil.copytree(tmp_path / "data", tmp_path / "other")
    assert_names(problems(setting, tmp_path, **{setting: f"{tmp_path}/other"}), setting)
    (tmp_path / "data" / DATA[setting]).unlink()
    assert_names(problems(setting, tmp_path, **{setting: f"{tmp_path}/other"}))


def test_a_host_without_the_unit_passes(setting, tmp_path):
    (tmp_path / DATA_DIRECTORIES[setting].unit).unlink()
    assert_names(problems(setting, tmp_path))


def test_a_forgotten_directory_is_reported_before_the_advice_to_discard_zookeepers_logs():
    roles = on_server("zookeeper")
    found = {"data": {"blank": False, "logs_alone": True}, "configuration": {"members": ["server.0="]}}
    with pytest.raises(PlanError, match="lost its snapshots"):
        roles.plan("zookeeper", found, check=True)
    assert CHECK in dict(roles.inspections)
