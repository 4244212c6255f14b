"""A bundle that was deployed and then deleted does not block runs that install nothing."""

import pytest
import yaml
from ansible.errors import AnsibleError

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles
from tests.web import serving

NAME, CHECKSUM = "hadoop-lambdafs.tar.gz", f"sha256:{'0' * 64}"


def read(location, recorded):
    (task,) = yaml.safe_load((ROOT / "roles/driver_vm/tasks/bundle.yml").read_text(encoding="utf-8"))
    tags = {f"Software:{NAME}": f"{CHECKSUM} {recorded}/{NAME}"}
    roles = Roles("settings", "driver_vm", lambdafs_software=str(location), __lambdafs_software_tags=tags)
    return roles.value(task["ansible.builtin.set_fact"]["__driver_vm_bundle"].strip("{} "))


def test_the_record_replaces_the_deployed_bundle(tmp_path):
    with serving(tmp_path) as url:
        for location in (tmp_path, url):
            assert read(location, location) == {NAME: {"source": f"{location}/{NAME}", "checksum": CHECKSUM}}


@pytest.mark.parametrize("directory", ["another", "."])
def test_another_or_a_damaged_bundle_is_rejected(tmp_path, directory):
    (tmp_path / "SHA256SUMS").write_text("damaged", encoding="ascii")
    with pytest.raises(AnsibleError, match="SHA256SUMS"):
        read(tmp_path / directory, tmp_path)
