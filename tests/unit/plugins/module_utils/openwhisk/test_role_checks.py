"""Invalid settings of OpenWhisk, a wrong NameNode jar, and unhealthy deployments."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.role_checks import (
    openwhisk_health_problems,
    openwhisk_jar_problems,
    openwhisk_settings_problems,
)

from tests.unit.problems import assert_names

SECRET = "x" * 64
SETTINGS = {
    "helm": "v4.0.1",
    "values": {"whisk": {"limits": {}}, "db": None},
    "keys": ["", f"00000000-71f6-4ed5-8c54-816aa4f8c502:{SECRET}"],
    "tls_files": ["", ""],
    "memory_mb": [10, 10],
    "concurrency": [1, 2],
    "jar": "",
    "checksum": "",
    "invoker": {"containerFactory": {"impl": "kubernetes"}, "options": "pod-template={secretName: own}"},
    "secret": "own",
    "scheduler": False,
    "jvm_options": "",
    "environment": "own",
}


@pytest.mark.parametrize(
    ("given", "names"),
    [
        ({}, []),
        ({"helm": "v2.17.0", "values": {"db": {"auth": {}}}}, ["v2.17.0", "db.auth"]),
        ({"keys": [SECRET, f"789c46b1-71f6-4ed5-8c54-816aa4f8c502:{SECRET}"]}, ["UUID:SECRET", "public"]),
        ({"tls_files": ["", "key"]}, ["eks_openwhisk_tls_key_file"]),
        ({"memory_mb": [11, 10], "concurrency": [3, 2]}, ["namenode_memory_mb", "namenode_concurrency"]),
        ({"jar": "https://example.org/a.jar"}, ["jar_checksum"]),
        ({"jar": "https://example.org/a.jar", "checksum": "a" * 64}, []),
        ({"helm": None}, []),
        ({"jvm_options": "-Xmx1g -Da='b c' -Dd=\"e's\" -Df=#\\"}, []),
        ({"jvm_options": "-Xmx1g", "environment": "other"}, ["envFrom"]),
        ({"jvm_options": f"-Da=b {SECRET}"}, ["hyphen"]),
        ({"jvm_options": '["-Xmx1g"]'}, ["hyphen"]),
        ({"jvm_options": "-Da='b"}, ["quote"]),
        ({"jvm_options": "-Da " * 64}, []),
        ({"jvm_options": "-Da " * 65}, ["65 options"]),
        ({"jvm_options": "-D".ljust(1023, "a")}, []),
        ({"jvm_options": "-D".ljust(1024, "a")}, ["1024 bytes"]),
        ({"secret": "other"}, ["eks_openwhisk_invoker_options"]),
    ],
)
def test_settings(given, names):
    assert_names(openwhisk_settings_problems(SETTINGS | given), *names)
    assert SECRET not in " ".join(openwhisk_settings_problems(SETTINGS | given))


@pytest.mark.parametrize(
    ("jar", "selected", "host", "check_mode", "names"),
    [
        ("/a.jar", {}, "driver", False, []),
        ("/a.jar", {"checksum": "111"}, "driver", False, []),
        ("/a.jar", {"checksum": "222"}, "driver", True, ["222"]),
        ("", {}, "driver", False, ["Main"]),
        ("", {}, "driver", True, []),
        ("", {"source": "/b.jar"}, "localhost", True, ["/b.jar"]),
        ("", {"url": "https://example.org/a.jar"}, "localhost", True, []),
    ],
)
def test_jar(jar, selected, host, check_mode, names):
    wanted = {"checksum": "", "url": "", "source": ""} | selected
    assert_names(openwhisk_jar_problems({"jar": jar, "checksum": "111"}, wanted, "Main", host, check_mode), *names)


def test_health():
    deployments = [{"name": "n0", "web_status": 204}, {"name": "n1", "web_status": 502}, {"name": "n3"}]
    claims = [{"metadata": {"name": phase}, "status": {"phase": phase}} for phase in ("Bound", "Lost")]
    assert_names(openwhisk_health_problems(deployments[:1], ["n0"], claims[:1]))
    assert_names(openwhisk_health_problems(deployments, ["n0", "n1", "n2"], claims), "n2", "n3", "n1", "Lost")
    assert_names(openwhisk_health_problems([{"name": "n0", "requires_key": False}], ["n0"], []), "n0")
    caching = [{"name": "n0", "annotations": {"lambdafs.cluster/cache": True}}]
    assert_names(openwhisk_health_problems(caching, ["n0"], []), "lambdafs_namenode_cache")
    assert_names(openwhisk_health_problems(caching, ["n0"], [], may_cache=True))


@pytest.mark.parametrize(
    ("image", "scheduler", "names"),
    [
        ("scusemua/invoker", True, ["eks_openwhisk_scheduler"]),
        ("mirror.example/scusemua/invoker@sha256", True, ["eks_openwhisk_invoker_image"]),
        ("scusemua/invoker", False, []),
        ("openwhisk/invoker", True, []),
    ],
)
def test_the_forks_invoker_is_rejected_with_the_scheduler(image, scheduler, names):
    given = {"invoker": SETTINGS["invoker"] | {"imageName": image}, "scheduler": scheduler}
    assert_names(openwhisk_settings_problems(SETTINGS | given), *names)
