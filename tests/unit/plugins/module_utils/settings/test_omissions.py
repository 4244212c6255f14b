"""The table of remembered and rejected settings agrees with the argument specs and with the code."""

import re
from collections import Counter

import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing.tags import STAGES, changed_tags, decode
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.omissions import OMISSIONS, Outcome
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import ROLES, read_role_options

from tests.repository import ROOT

SPECS = {name: spec for role in read_role_options(ROLES).values() for name, spec in role.items()}
OUTCOMES = {name: row.outcome for row in OMISSIONS for name in row.settings}
# By their names, these say where data is stored or how much is kept
CONCERNS_DATA = re.compile(r"database|data(_log)?_(dir|device)|storage_class|persistence|location$|_keep|prefix$")
HARMLESS = {
    "backup_keep_days": "its default deletes nothing",
    "benchmark_workload_pareto_location": "no place",
    "driver_vm_databases": "is recorded as the deployment's databases",
    "driver_vm_namenode_prefix": "NameNodes store nothing",
    "eks_openwhisk_namenode_prefix": "NameNodes store nothing",
    "file_system_namenode_prefix": "NameNodes store nothing",
    "lambdafs_eks_storage_class": "existing volumes keep their class",
    "ndb_datanode_data_device": "a mounted volume stays mounted",
    "ndb_mgmd_data_dir": "has logs and a cache of the configuration",
    "ndb_sql_database": "follows the deployment's databases",
    "ndb_sql_further_databases": "follows the deployment's databases",
    "zookeeper_tree_prefix": "the znodes only coordinate running NameNodes",
}


def load(path):
    return yaml.safe_load((ROOT / path).read_text(encoding="utf-8"))


def test_the_table_has_existing_settings_once():
    counts = Counter(name for row in OMISSIONS for name in row.settings)
    assert [name for name, count in counts.items() if count > 1 or name not in SPECS] == []


def test_a_setting_that_locates_data_is_in_the_table_or_known_to_be_harmless():
    assert set(filter(CONCERNS_DATA.search, SPECS)) - OUTCOMES.keys() == HARMLESS.keys()


def test_a_setting_that_is_described_as_kept_is_remembered():
    kept = re.compile(r"(deployment|group|host|cluster|one) keeps (its|the)|last set")
    described = {name for name, spec in SPECS.items() if kept.search(str(spec["description"]))}
    assert described
    assert {name for name in described if OUTCOMES.get(name) is not Outcome.REMEMBERED} == set()


def test_the_role_stores_every_setting_that_the_table_places_in_the_sizing_tags():
    (task,) = load("roles/state/tasks/sizing.yml")
    patterns = re.findall(r"'(\^.*?)'", task["vars"]["__state_sizing_names"])
    # No value is a default, and no maximum follows its count
    passed = {name: 2 + ("max" in name) for name in SPECS if any(re.match(one, name) for one in patterns)}
    passed |= {"lambdafs_eks": True, "lambdafs_single_zone": True, "lambdafs_spot": True, "lambdafs_nat_gateway": False}
    stored = decode(changed_tags(next(iter(STAGES)), passed, {}))
    assert stored.keys() == {name for row in OMISSIONS if "sizing tags" in row.detail for name in row.settings}


def test_the_settings_that_preflight_protects_are_rejected():
    protected = load("roles/preflight/vars/main.yml")["__preflight_protected"]
    assert {OUTCOMES.get(name) for name in protected} == {Outcome.REJECTED}
