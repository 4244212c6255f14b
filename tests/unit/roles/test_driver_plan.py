"""What is installed on drivers and clients, and how a driver logs in to the others."""

from __future__ import annotations

import subprocess

import pytest
from ansible.template import trust_as_template
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.planning import PlanError

from tests.unit.roles.test_driver_vm import CHECKSUM, GROUPS, plan, roles

_ARCHIVES = (f"{name}_archive" for name in ("lambdafs", "hopsfs", "ndb_client", "benchmark", "basic_test"))
GIVEN = {
    f"driver_vm_{name}{part}": value
    for name in (*_ARCHIVES, "helm", "kubectl")
    for part, value in (("", "/file.tar"), ("_checksum", CHECKSUM))
}
TEST_JAR, KUBECTL, HELM = "/home/ubuntu/BasicTest.jar", "/usr/local/bin/kubectl", "/usr/local/bin/helm"
IMAGE = "/home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT"


@pytest.mark.parametrize(
    ("given", "archives", "files"),
    [
        ({}, ["hadoop", "ndb_client", "benchmark", "helm"], [TEST_JAR, KUBECTL]),
        ({"driver_vm_helm": None, "driver_vm_kubectl": ""}, ["hadoop", "ndb_client", "benchmark"], [TEST_JAR]),
        ({"host": "client"}, ["hadoop", "ndb_client", "benchmark"], [TEST_JAR]),
        ({"system": "hopsfs"}, ["hadoop", "ndb_client", "benchmark"], []),
        ({"host": "manager", "system": "hopsfs"}, ["hadoop", "ndb_client"], []),
    ],
)
def test_a_host_gets_the_software_that_it_uses(given, archives, files):
    found = plan(**GIVEN | given)
    assert [archive["name"] for archive in found["archives"]] == archives
    assert found["query"]["files"] == dict.fromkeys(files, CHECKSUM)
    assert (HELM in found["query"]["links"]) is ("helm" in archives)


@pytest.mark.parametrize("check", [False, True])
def test_settings_may_use_the_paths_on_the_host(check):
    given = {
        "driver_vm_class_path": [trust_as_template("{{ driver_vm_hadoop_home }}/tools/*")],
        "driver_vm_library_path": [trust_as_template("{{ driver_vm_java_home }}/lib")],
        "driver_vm_environment": {"POLICY": trust_as_template("{{ driver_vm_conf_dir }}/policy")},
        "driver_vm_properties": {"hdfs_site": {"load": trust_as_template("{{ driver_vm_benchmark_dir }}/load")}},
    }
    first = roles(**GIVEN | given)
    del first.variables["_driver_vm_plan"]
    planned = first.plan("driver_vm", check=check)
    assert planned["environment"]["HADOOP_CLASSPATH"] == "/opt/hadoop-lambdafs/tools/*"
    assert planned["library_path"][-1] == "/usr/lib/jvm/java 8/lib"
    assert "export POLICY=/opt/hadoop-lambdafs/etc/hadoop/policy\n" in planned["profile"]["content"]


def test_properties_of_an_unknown_file_are_rejected():
    with pytest.raises(PlanError, match="contains yarn_site, expected"):
        roles(driver_vm_properties={"hdfs_site": {}, "yarn_site": {}}, **GIVEN).plan("driver_vm", check=True)


def test_hopsfs_needs_no_zookeeper():
    driver = roles(system="hopsfs", driver_vm_zookeeper_hosts=[], **GIVEN)
    assert driver.plan("driver_vm", check=True)["problems"] == []
    assert driver.value("driver_vm_zookeeper_port") == 2181


def test_only_the_hosts_of_a_file_system_need_its_paths():
    given = {"driver_vm_preinstalled_homes": {"lambdafs": "/opt/hops"}, **GIVEN}
    driver = roles(**given)
    driver.variables["driver_vm_system"] = "hopsfs"
    with pytest.raises(PlanError, match="driver_vm_preinstalled_homes has no key hopsfs"):
        driver.plan("driver_vm")
    driver.variables["driver_vm_archive_dir"] = trust_as_template("{{ only_on_vms }}/opt")
    assert driver.plan("driver_vm_sources")["software"]["hadoop"]["setting"] == "driver_vm_hopsfs_archive"


def test_only_what_the_host_lacks_is_missing():
    complete = plan(**GIVEN)
    assert not any(complete[key] for key in ("missing_archives", "missing_files", "missing_links", "problems"))
    found = plan(found={"unlinked": ["/opt/lambdafs-benchmark", HELM], "outdated_files": [KUBECTL]}, **GIVEN)
    assert [archive["setting"] for archive in found["missing_archives"]] == ["driver_vm_benchmark_archive"]
    assert [(file["setting"], file["mode"]) for file in found["missing_files"]] == [("driver_vm_kubectl", "0755")]
    assert found["missing_links"] == {
        "/opt/lambdafs-benchmark": "/opt/lambdafs-benchmark-0123456789ab",
        HELM: "/opt/helm-lambdafs/helm",
    }


@pytest.mark.parametrize(
    ("given", "found", "problem"),
    [
        ({}, {"method": "preinstalled", "installed": False}, "no bin/hdfs found in /opt/hadoop-lambdafs, expected"),
        ({"driver_vm_lambdafs_archive": ""}, {}, f"{IMAGE} and driver_vm_lambdafs_archive is empty"),
        ({}, {"jdk": "preinstalled", "java_installed": False}, "no Java 8 found on PATH"),
        ({"driver_vm_jdk_home": "/jdk"}, {"jdk": "preinstalled", "java_installed": False}, "no Java found in /jdk"),
        ({}, {"jdk": "package", "java_installed": False, "apt": False}, "no Java and no apt-get found"),
        ({}, {"jdk": "package", "java_installed": False, "java_offered": False}, "driver_vm_jdk_archive"),
    ],
)
def test_software_without_a_source_is_a_problem(given, found, problem):
    [reported] = plan(found=found, **GIVEN | given)["problems"]
    assert problem in reported


@pytest.mark.parametrize("offered", [True, None])
def test_software_that_can_be_installed_is_not_a_problem(offered):
    found = {"installed": False, "jdk": "package", "java_installed": False, "java_offered": offered}
    planned = plan(found=found, **GIVEN)
    assert (planned["problems"], planned["needs_package_lists"]) == ([], offered is None)


@pytest.mark.parametrize(
    ("given", "configured", "count"),
    [
        ({}, "/opt/hadoop-lambdafs", 1),
        ({"lambdafs_software": "none"}, "/opt/hadoop-lambdafs", 0),
        ({"driver_vm_install_method": "preinstalled"}, "/opt/hadoop-lambdafs", 0),
        ({}, IMAGE, 0),
        ({}, "", 0),
    ],
)
def test_a_host_returns_to_the_images_hadoop_only_if_a_setting_says_so(given, configured, count):
    found = {"method": "preinstalled", "hadoop_home": IMAGE, "configured_home": configured}
    assert len(plan(found=found, **given)["problems"]) == count


@pytest.fixture
def bundle(tmp_path):
    (tmp_path / "hadoop-lambdafs.tar.gz").touch()
    (tmp_path / "SHA256SUMS").write_text(f"{'a' * 64}  hadoop-lambdafs.tar.gz\n", encoding="ascii")
    return tmp_path


@pytest.mark.parametrize(
    ("given", "method"),
    [
        ({}, "archive"),
        ({"driver_vm_install_method": "preinstalled"}, "preinstalled"),
        ({"lambdafs_software": ""}, "auto"),
    ],
)
def test_a_bundle_takes_precedence_over_the_image(bundle, given, method):
    assert plan(**{"lambdafs_software": str(bundle), **given})["query"]["method"] == method


def test_clients_and_the_record_get_the_bundle_that_a_driver_has_read(bundle):
    driver, client = plan(lambdafs_software=str(bundle)), roles("client")
    (bundle / "SHA256SUMS").unlink()
    client.variables["lambdafs_software"] = str(bundle)
    client.variables["hostvars"]["driver"]["_driver_vm_plan"] = driver
    assert client.plan("driver_vm")["software"] == driver["software"]
    assert client.plan("driver_vm_record")["files"].items() >= driver["bundle"].items() != {}.items()


def test_a_setting_that_depends_on_the_host_is_not_recorded():
    made = roles(**GIVEN)
    made.variables["driver_vm_hopsfs_archive"] = trust_as_template("{{ only_on_a_driver }}")
    assert {"driver_vm_hopsfs_archive", "driver_vm_lambdafs_archive"} & made.plan("driver_vm_record")[
        "files"
    ].keys() == {"driver_vm_lambdafs_archive"}


@pytest.mark.parametrize(
    ("given", "inspections"),
    [
        ({}, 1),
        ({"driver_vm_lambdafs_archive_checksum": "sha256:" + "d" * 64}, 2),
        ({"driver_vm_install_method": "preinstalled"}, 2),
        ({"driver_vm_system": "hopsfs"}, 2),
        ({"driver_vm_time_sync": False}, 2),
    ],
)
def test_a_fully_installed_vm_is_inspected_again_if_settings_change(given, inspections):
    made = roles(**GIVEN)
    made.variables |= given
    made.plan("driver_vm")
    assert len(made.inspections) == inspections


@pytest.mark.parametrize("given", [{"found": {"installed": False}}, {"__driver_vm_earlier_plan": {}}])
def test_an_inspection_is_reused_only_from_an_earlier_plan_that_found_everything(given):
    made = roles(**given)
    made.plan("driver_vm")
    assert len(made.inspections) == 2


@pytest.mark.parametrize("name", ["system", "install_method", "jdk"])
def test_an_unknown_choice_is_rejected(name):
    made = roles()
    made.variables[f"driver_vm_{name}"] = "other"
    with pytest.raises(PlanError, match=f"driver_vm_{name} .*other"):
        made.plan("driver_vm", check=True)


@pytest.mark.parametrize(
    ("service", "own_clock", "runs"),
    [("", True, True), ("chrony.service", True, True), ("ntp.service", True, False), ("", False, False)],
)
def test_a_running_time_service_is_unchanged(service, own_clock, runs):
    assert bool(plan(found={"time_service": service, "own_clock": own_clock})["time_files"]) is runs


@pytest.mark.parametrize(("syncs", "units"), [(True, ["chrony.service"]), ("no", [])])
def test_the_users_own_chrony_is_not_inspected_for_drift(syncs, units):
    assert list(plan(driver_vm_time_sync=syncs)["query"]["units"]) == units


def test_no_client_lists_all_others():
    """With 200 clients that would be 40,000 lookups in hostvars."""
    groups = GROUPS | {"client_hopsfs": ["unknown"]}
    assert plan("client", groups=groups)["peers"] == []
    with pytest.raises(PlanError, match="unknown"):
        plan("driver", groups=groups)


def test_a_driver_gets_the_private_key_and_the_host_keys_by_address(tmp_path):
    (tmp_path / "known_hosts").write_text("i-client ssh-ed25519 A\ni-manager ssh-ed25519 B\n", encoding="ascii")
    made = roles(lambdafs_state_dir=str(tmp_path))
    assert made.value("_driver_vm_plan.known_hosts[0].content") == "10.0.1.8 ssh-ed25519 A\n"
    assert made.value("__driver_vm_identity_files") == [], "in check mode before the first run"
    (tmp_path / "vm_ssh_key").write_text("private key\n", encoding="ascii")
    (key,) = made.value("__driver_vm_identity_files")
    assert (key["content"], key["mode"], key["owner"], key["secret"]) == ("private key\n", "0600", "ubuntu", True)
    assert "private key" not in str(made.plan("driver_vm", check=True))


def test_on_own_machines_each_host_is_reached_on_its_port_as_its_user_and_nothing_is_in_the_home(tmp_path):
    (tmp_path / "known_hosts").write_text("i-client ssh-ed25519 A\ni-manager ssh-ed25519 B\n", encoding="ascii")
    own = {"lambdafs_cloud": "none", "__lambdafs_host": {"home": "/users/alice"}, "lambdafs_state_dir": str(tmp_path)}
    made = roles(groups=GROUPS | {"client_hopsfs": ["manager"]}, **own, **GIVEN)
    made.variables["hostvars"]["client"]["__lambdafs_host"] = {"user": "alice", "ssh_port": 2222}
    made.variables["hostvars"]["manager"]["__lambdafs_host"] = {"user": "bob"}
    found = made.plan("driver_vm")
    assert found["known_hosts"][0]["content"] == "10.0.3.1 ssh-ed25519 B\n[10.0.1.8]:2222 ssh-ed25519 A\n"
    assert {file["path"].split("/")[1] for file in found["expected_files"]} == {"etc", "opt"}
    (tmp_path / "config").write_text(found["ssh_config"][0]["content"], encoding="ascii")
    for address, login in (("10.0.1.8", {"user alice", "port 2222"}), ("10.0.3.1", {"user bob", "port 22"})):
        shown = subprocess.check_output(["ssh", "-G", "-F", tmp_path / "config", address], text=True).splitlines()
        assert login | {"identityfile /etc/lambdafs/ssh/id_lambdafs", "stricthostkeychecking true"} <= set(shown)
