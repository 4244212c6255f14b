"""What new instances would lack is known before they are created."""

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.software import bundle, preflight
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.remedies import remedies_for
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.sources import sources

from lab.hadoop import archives, packing
from tests.repository import ROOT
from tests.web import serving

UBUNTU = "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-20260901"
STOCK = {"driver_lambdafs": UBUNTU, "driver_hopsfs": UBUNTU}
NONE = {
    name: {"source": "", "checksum": ""} for name in (*bundle.SYSTEMS, "jdk", "ndb_client", "benchmark", "basic_test")
}


@pytest.fixture
def directory(tmp_path):
    archives.write(tmp_path)
    return tmp_path


def problems(images=STOCK, location=None, without=(), given=None, **settings):
    files = bundle.read_bundle(str(location)) if location else {}
    files = {name: entry for name, entry in files.items() if name not in without}
    chosen = {system: sources(NONE | (given or {}), files, system) for system in bundle.SYSTEMS}
    return preflight.problems(preflight.Wanted(chosen, **settings), images)


def files_of(lines):
    return [line.split()[0] for line in lines]


def test_stock_images_without_archives_lack_everything_at_once():
    assert files_of(problems()) == [
        "hadoop-lambdafs.tar.gz",
        "ndb-client-lambdafs.tar.gz",
        "BasicTest.jar",
        "hadoop-hopsfs.tar.gz",
        "ndb-client-hopsfs.tar.gz",
    ]


def test_other_images_may_have_the_software_unless_archives_are_demanded():
    images = {"driver_lambdafs": "lambdafs-client", "namenode_hopsfs": "my-ubuntu/images/own"}
    assert problems(images) == []
    assert problems(install_method="preinstalled") == []
    assert files_of(problems(images, install_method="archive")) == ["hadoop-lambdafs.tar.gz", "hadoop-hopsfs.tar.gz"]
    assert files_of(problems(images, jdk="archive")) == ["jdk-lambdafs.tar.gz", "jdk-hopsfs.tar.gz"]


def test_a_complete_bundle_suffices(directory):
    assert problems(location=directory) == []
    with serving(directory) as url:
        assert problems(location=url) == []


def test_only_used_software_is_required(directory):
    assert files_of(problems(location=directory, without=["BasicTest.jar"])) == ["BasicTest.jar"]
    assert problems(location=directory, without=["BasicTest.jar"], runs_basic_test=False) == []
    assert problems({"client_lambdafs": UBUNTU}, directory, ["BasicTest.jar", "hadoop-hopsfs.tar.gz"]) == []
    assert len(problems(location=directory, without=["ndb-client.tar.gz"])) == 2
    assert problems(location=directory, without=["ndb-client.tar.gz"], library_path=["/srv/ndb"]) == []


def test_ubuntu_has_a_package_of_java_8_and_debian_has_none(directory):
    assert problems(location=directory, without=["jdk.tar.gz"]) == []
    found = problems({"driver_hopsfs": "debian-12-amd64-20260901-1"}, directory, ["jdk.tar.gz"])
    assert files_of(found) == ["jdk-hopsfs.tar.gz"]


def test_damaged_and_missing_files_are_listed_once(directory):
    (directory / "jdk.tar.gz").write_bytes(b"truncated")
    (directory / "BasicTest.jar").unlink()
    damaged, missing = problems(location=directory)
    assert damaged.startswith(f"{directory}/jdk.tar.gz has sha256:")
    assert missing.startswith(f"{directory}/BasicTest.jar cannot be read (No such file")
    with serving(directory) as url:
        (missing,) = problems(location=url)
    assert missing.startswith(f"{url}/BasicTest.jar cannot be downloaded (HTTP Error 404")


@pytest.mark.parametrize(
    ("content", "lacks"),
    [
        (packing.tarball("top", {"bin/hdfs": packing.Entry(b"")}), ["share/hadoop/hdfs/hadoop-hdfs-[0-9]*.jar,"]),
        (b"no archive", ["unpacked"]),
    ],
    ids=["no jar", "no archive"],
)
def test_a_local_archive_of_hadoop_is_inspected(directory, content, lacks):
    own = directory / "own.tar.gz"
    own.write_bytes(content)
    given = {"lambdafs": {"source": str(own), "checksum": bundle.sha256_of(own)}}
    assert [line.split()[3] for line in problems(location=directory, given=given)] == lacks


def test_a_setting_wins_over_the_bundle_and_a_systems_archive_over_the_shared_one():
    files = {name: {"source": name, "checksum": "c"} for name in ("jdk.tar.gz", "jdk-hopsfs.tar.gz")}
    assert [sources(NONE, files, system)["jdk"]["source"] for system in bundle.SYSTEMS] == list(files)
    own = sources(NONE | {"jdk": {"source": "own", "checksum": "d"}}, files, "hopsfs")["jdk"]
    assert own == {"source": "own", "checksum": "d", "setting": "driver_vm_jdk_archive", "bundled": False}


def test_only_tiers_that_get_new_instances_are_checked():
    components = yaml.safe_load((ROOT / "inventory/lambdafs.aws_ec2.yml").read_text(encoding="utf-8"))["groups"]
    instances = [{"tags": {"Component": condition.split("'")[1]}} for condition in components.values()]
    images = {name: {"name": UBUNTU} for name in components}

    def new(count):
        return preflight.new_images([{"name": name, "count": count} for name in components], images, instances)

    assert new("1") == {}
    assert set(new("2")) == {name for name in components if name.endswith(bundle.SYSTEMS)}


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({"visible_images": ["ami-1"]}, ["Deploy", "export_software"]),
        ({"visible_images": []}, ["not visible"]),
        ({"tiers": [{"published_image_id": "ami-1"}]}, ["not visible"]),
        ({"tiers": [{"published_image_id": "ami-1", "image_id": "ubuntu"}]}, ["export_software", "describe-images"]),
        (
            {"visible_images": [], "instances": [{"tags": {"Component": "PrimaryHopsFSClientVM"}}]},
            ["not visible", "export_software"],
        ),
    ],
)
def test_only_remedies_that_can_work_are_offered(given, expected):
    params = {"published_images": ["ami-1"], "visible_images": None, "images": {}, "tiers": [], "instances": []}
    text = remedies_for(params | given)
    assert [one for one in ("not visible", "Deploy", "export_software", "describe-images") if one in text] == expected
