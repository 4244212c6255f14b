"""No installation depends on the package lists of a VM's image."""

from tests.repository import ROOT
from tests.unit.playbook_tasks import static_tasks

APT = "ansible.builtin.apt"
BESIDE_JAVA = "lambdafs.cluster._java_default"


def test_the_lists_are_updated_before_each_installation():
    """cloud-init touches the lists at the first boot, so their age says nothing."""
    stale = []
    for file in ROOT.glob("roles/*/tasks/*.yml"):
        is_updated = False
        for task in (task for task in static_tasks(file) if task.content.keys() & {APT, BESIDE_JAVA}):
            options = task.content.get(APT, {})
            updates = options.get("update_cache") == "true" and "cache_valid_time" not in options
            if not (updates or is_updated):
                stale.append(task.content["name"])
            is_updated = updates and "name" not in options
    assert stale == []


def test_no_installation_of_ndb_or_zookeeper_removes_a_package():
    files = [file for role in ("ndb_*", "zookeeper") for file in ROOT.glob(f"roles/{role}/tasks/*.yml")]
    tasks = [task.content for file in files for task in static_tasks(file)]
    installing = {task["name"]: task[APT] for task in tasks if "name" in task.get(APT, {})}
    assert installing
    assert [name for name, options in installing.items() if options.get("fail_on_autoremove") != "true"] == []
