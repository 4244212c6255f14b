"""The images, names and preconditions of real nodes."""

import hashlib
import threading

import pytest
import requests

from lab import settings
from lab.errors import LabError
from lab.node import archives, containers, dns, software
from lab.node.mirror import Mirror
from lab.software import chart_repository

LAYER = archives.tar_of({"program": b"content"})


@pytest.fixture
def pull(tmp_path):
    with Mirror(("127.0.0.1", 0), tmp_path) as mirror, requests.Session() as session:
        session.trust_env = False
        threading.Thread(target=mirror.serve_forever, args=(0.01,)).start()
        yield lambda path, registry: session.get(f"http://127.0.0.1:{mirror.server_address[1]}/v2/{path}?ns={registry}")
        mirror.shutdown()


@pytest.mark.parametrize(
    ("name", "registry", "repository"),
    [("a:1", "r.example", "library/a"), ("a/b:1", "r.example", "a/b"), ("r.example:5/a/b:1", "r.example:5", "a/b")],
)
def test_the_mirror_serves_an_image_only_under_its_name(tmp_path, pull, name, registry, repository):
    archives.write(tmp_path / "image.tar", name, LAYER, ["/program"])
    manifest = pull(f"{repository}/manifests/1", registry)
    assert manifest.headers["Content-Type"] == "application/vnd.oci.image.manifest.v1+json"
    assert manifest.headers["Docker-Content-Digest"] == f"sha256:{hashlib.sha256(manifest.content).hexdigest()}"
    assert pull(f"{repository}/blobs/{manifest.json()['layers'][0]['digest']}", registry).content == LAYER
    assert pull(f"{repository}/manifests/2", registry).status_code == 404
    assert pull(f"{repository}/manifests/1", "other.example").ok is (registry not in name)


def test_a_truncated_archive_is_rejected_by_name(tmp_path, monkeypatch):
    archive = tmp_path / "image.tar"
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("LAMBDAFS_LAB_IMAGES", "~")
    with pytest.raises(LabError, match="LAMBDAFS_LAB_IMAGES"):
        software.own_images()
    archives.write(archive, "a:1", LAYER, [])
    assert software.own_images() == tmp_path
    whole = archive.read_bytes().rstrip(b"\0")
    for length in range(0, len(whole), 257):
        archive.write_bytes(whole[:length])
        with pytest.raises(LabError, match=r"image\.tar"):
            software.own_images()


def test_too_little_memory_is_rejected(tmp_path):
    meminfo = tmp_path / "meminfo"
    meminfo.write_text("MemTotal: 99999999 kB\nMemAvailable:    2097152 kB\n")
    containers.check_memory(2, meminfo)
    with pytest.raises(LabError, match=r"2\.0 GiB .* 6 GiB"):
        containers.check_memory(meminfo=meminfo)


def test_a_directory_without_a_chart_is_rejected(tmp_path, monkeypatch):
    monkeypatch.setenv("LAMBDAFS_LAB_CHART", str(tmp_path))
    with pytest.raises(LabError, match="LAMBDAFS_LAB_CHART"):
        chart_repository.write(settings.validated("a", "10.0.0.0/16", 5005, nodes="real"))


@pytest.mark.parametrize(("cluster_ip", "expected"), [("172.20.0.5", "172.20.0.5"), ("None", "10.0.240.2")])
def test_a_service_resolves_to_its_address_or_its_ready_pods(cluster_ip, expected):
    named = {"metadata": {"name": "s", "namespace": "n"}}
    pods = {"addresses": [{"ip": "10.0.240.2", "hostname": "p"}], "notReadyAddresses": [{"ip": "10.0.240.3"}]}
    found = dns.records([named | {"spec": {"clusterIP": cluster_ip}, "status": {}}], [named | {"subsets": [pods]}])
    assert set(found) == {(expected, "s.n.svc.cluster.local"), ("10.0.240.2", "p.s.n.svc.cluster.local")}
