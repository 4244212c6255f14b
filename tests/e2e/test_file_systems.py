"""A complete deployment that is inspected, damaged and repaired, one part at a time. Every test leaves it intact."""

from __future__ import annotations

import json
import re

import pytest

from lab.hadoop.basic_test import DEFAULT_CONFIGURATION
from tests.e2e.harness.site import CLUSTER, COMPLETE_DEPLOYMENTS
from tests.e2e.services.database import DATABASE, MANAGER, SHARED_DATABASE
from tests.e2e.services.drivers import (
    BENCHMARK,
    DRIVER,
    HOPSFS_DRIVER,
    driver_properties,
    formats,
    hadoop_properties,
    on_driver,
)
from tests.e2e.services.kubectl_releases import kubectl_releases
from tests.e2e.services.links import (
    PORT,
    ZNODES_EACH,
    ZOOKEEPER,
    blocked_port,
    hidden_ndbinfo,
    missing_action,
    wrong_password,
)
from tests.e2e.services.openwhisk import Platform, action_names

pytestmark = pytest.mark.e2e


@pytest.fixture(scope="module")
def site(recorded):
    return recorded


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def test_the_verbose_first_run_shows_no_secret(site):
    assert site.recording.leaks(site.state, site.key.parent) == []


def test_the_status_page_shows_release_api_and_deployments(site, platform):
    site.shell("ansible-playbook playbooks/status.yml -e status_format=json").succeeded()
    shown = json.loads((site.state / "status.json").read_text(encoding="utf-8"))["openwhisk"]
    assert shown["release"]["status"] == "deployed"
    assert shown["api_host"] == platform.host()
    assert {item["name"] for item in shown["deployments"]} == action_names(COMPLETE_DEPLOYMENTS)


def test_the_status_page_as_html_and_with_skipped_tiers(site):
    site.shell("ansible-playbook playbooks/status.yml -e status_html=status.html").succeeded()
    assert f"<title>{CLUSTER} is available" in (site.checkout / "status.html").read_text(encoding="utf-8")
    part = site.report("--skip-tags", "ndb,openwhisk")
    assert part["zookeeper"]["znodes"]["found"] == COMPLETE_DEPLOYMENTS * ZNODES_EACH
    assert "skipped" in part["ndb"]["nodes"][0]["note"]


def test_the_driver_calls_openwhisk_and_the_status_page_outlives_it(site):
    verified = site.play("playbooks/verify.yml", "--tags", "openwhisk", "-vvv").succeeded()
    address = site.instance(DRIVER)[1]
    assert set(re.findall(rf"<{address}> ESTABLISH (\w+) CONNECTION", verified.output)) == {"SSH"}
    page = site.report("--skip-tags", "ndb,zookeeper", "-e", "ansible_port=1")
    assert re.search(rf"{DRIVER}\b.*unreachable", str(page["openwhisk"]))


def test_objects_of_the_release_that_were_deleted_or_edited_are_repaired(site, platform):
    platform.run("kubectl", "--namespace=openwhisk", "delete", "deployment", "owdev-nginx")
    platform.run("kubectl", "--namespace=openwhisk", "scale", "statefulset", "owdev-controller", "--replicas=0")
    result = site.shell("ansible-playbook site.yml --tags openwhisk").succeeded()
    for kind, name in (("Deployment", "owdev-nginx"), ("StatefulSet", "owdev-controller")):
        assert f"{kind} {name}" in result.text
        assert platform.kubectl("get", kind, name)["status"]["readyReplicas"] == 1


def test_drift_on_a_driver_is_repaired(site):
    driver = site.instance(DRIVER)
    state = f"cat ~/.ssh/config; stat -c '%a %n' ~/.ssh/id_* {BENCHMARK}/latencies"
    before = site.ssh(driver, state)
    damages = (
        "sed -i s/IdentitiesOnly.yes/IdentitiesOnly=no/ ~/.ssh/config",
        "chmod 644 ~/.ssh/id_lambdafs",
        "rm ~/.ssh/id_rsa ~/.ssh/id_rsa.pub",
        f"rmdir {BENCHMARK}/latencies",
    )
    site.ssh(driver, " && ".join(damages))
    result = site.shell("ansible-playbook site.yml --tags driver", "--skip-tags", "verify").succeeded()
    assert (result.changed_hosts, site.ssh(driver, state)) == ({DRIVER: len(damages)}, before)


def test_an_existing_configuration_of_the_basic_test_gets_the_drivers_properties(site):
    own = "<configuration><property><name>own</name><value>kept</value></property></configuration>"
    on_driver(site, f"sudo rm {DEFAULT_CONFIGURATION} && echo '{own}' | sudo tee {DEFAULT_CONFIGURATION}")
    assert "[SUCCESS]" in site.play("site.yml", "--tags", "driver").succeeded().output
    written = hadoop_properties(on_driver(site, f"sudo cat {DEFAULT_CONFIGURATION}"))
    endpoint = "serverless.endpoint"
    assert (written["own"], written[endpoint]) == ("kept", driver_properties(site)[endpoint])
    assert on_driver(site, f"stat -c %A {DEFAULT_CONFIGURATION}").strip().endswith("---"), "others can read the key"


@pytest.mark.parametrize(
    "command",
    [
        "ansible-playbook playbooks/rolling_restart.yml --tags ndb",
        "ansible-playbook playbooks/rolling_restart.yml --tags openwhisk",
    ],
    ids=lambda command: command.split()[-1],
)
def test_restarting_one_tier_does_not_depend_on_the_others(site, command):
    planned = site.shell(command, "--check").succeeded()
    host = "ndb-datanode-type1-0" if command.endswith("ndb") else "localhost"
    assert planned.changed[host] > 0
    assert planned.changed[ZOOKEEPER] == 0


def test_a_principal_without_access_is_reported_before_any_change(site):
    iam = site.client("iam")
    iam.create_user(UserName="stranger")
    key = iam.create_access_key(UserName="stranger")["AccessKey"]
    unauthorized = {"AWS_ACCESS_KEY_ID": key["AccessKeyId"], "AWS_SECRET_ACCESS_KEY": key["SecretAccessKey"]}
    try:
        site.play("site.yml", environment=unauthorized).rejected("user/stranger", "401", "lambda-fs-eks-cluster")
    finally:
        iam.delete_access_key(UserName="stranger", AccessKeyId=key["AccessKeyId"])
        iam.delete_user(UserName="stranger")


@pytest.mark.parametrize(
    ("broken", "tier", "names"),
    [
        (missing_action, "openwhisk", ["namenode3"]),
        (blocked_port, "driver", ["NameNode → driver", f":{PORT}"]),
        (wrong_password, "driver", ["driver → mysqld", "'hops'"]),
        (hidden_ndbinfo, "driver", ["NameNodes → ndbinfo", "SELECT", "hops"]),
    ],
)
def test_verify_reports_a_broken_link(site, broken, tier, names):
    """Only its own tier is verified: those before it are healthy."""
    with broken(site):
        result = site.play("playbooks/verify.yml", "--tags", tier)
    assert "[SUCCESS] basic test" not in result.failed(*names).text


def test_a_foreign_mysqld_stops_the_run_which_then_reports_its_costs(site):
    manager = site.instance(MANAGER)
    site.ssh(manager, "cp /bin/sleep /var/tmp/mysqld && sudo systemd-run --unit mysql-other /var/tmp/mysqld 600")
    try:
        result = site.play("site.yml", "--tags", "ndb")
    finally:
        site.ssh(manager, "sudo systemctl stop mysql-other && rm /var/tmp/mysqld")
    assert "1 x EKS" in result.rejected("systemctl disable --now mysql-other.service").cost_report


def test_kubectl_on_the_driver_can_only_read_the_namespace_of_openwhisk(site, tmp_path):
    with kubectl_releases(site, tmp_path) as source:
        result = site.shell("ansible-playbook site.yml --tags driver -e driver_vm_kubeconfig=true", "--diff", *source)
    result.succeeded()
    driver = site.instance(DRIVER)
    assert "owdev-controller-0" in site.ssh(driver, "kubectl get pods -n openwhisk")
    for request in ("get secrets", "delete pods", "get pods -n kube-system"):
        assert site.ssh(driver, f"! kubectl auth can-i {request}") == "no\n"
    token = site.ssh(driver, "kubectl config view --raw -o jsonpath={.users[0].user.token}")
    assert token not in result.output


def test_a_file_system_in_use_is_not_formatted(site):
    """Also with a confirmation, if the other system has the same database."""
    assert "Permission denied" not in on_driver(site, "hdfs dfs -mkdir /used 2>&1")
    confirmed = site.play("site.yml", "-e", f"confirm_format={CLUSTER}", "-e", SHARED_DATABASE)
    confirmed.rejected("lambdafs_hopsfs_database", DATABASE)
    assert (formats(site, DRIVER), formats(site, HOPSFS_DRIVER)) == (1, 1)
    assert "/used" in on_driver(site, "hdfs dfs -ls /")
    on_driver(site, "hdfs dfs -rm -r /used")
