"""Every installation and download uses the host's proxy, and reports its failure without a secret."""

from tests.repository import ROOT
from tests.unit.playbook_tasks import static_tasks

APT = "lambdafs.cluster._apt_packages"


def tasks_of(pattern):
    return [task.content for file in ROOT.glob(f"roles/{pattern}.yml") for task in static_tasks(file)]


def test_no_role_installs_or_downloads_with_a_builtin_module():
    builtin = {f"ansible.builtin.{name}" for name in ("apt", "package", "get_url")}
    assert [task["name"] for task in tasks_of("*/tasks/*") if task.keys() & builtin] == []


def test_no_installation_of_ndb_or_zookeeper_removes_a_package():
    options = [task[APT] for role in ("ndb_*", "zookeeper") for task in tasks_of(f"{role}/tasks/*") if task.get(APT)]
    assert options
    assert [one for one in options if "may_remove" in one] == []
