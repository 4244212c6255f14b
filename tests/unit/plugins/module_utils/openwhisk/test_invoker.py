"""The invokers' options: what their start script makes of them, and what OpenWhisk reckons from them."""

from __future__ import annotations

import json
import shlex
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.invoker import (
    FILES,
    invoker_options,
    namenode_messages,
    pod_template,
)

from lab.kubernetes.action_pods import NAMENODE_FILES

SETTINGS: dict[str, Any] = {
    "release": "owdev",
    "idle_container": "60 minutes",
    "pause_grace": "30 minutes",
    "pod_start_timeout": 300,
    "namenode_memory_mb": 20000,
    "namenode_millicpus": 3000,
    "invoker_options": "-Dmine='a b' -Dwhisk.kubernetes.timeouts.run='1 minute'",
}


def properties(**changes: Any) -> dict[str, str]:
    """The options as a Java program gets them: through the chart's double quotes, then through a shell."""
    text = yaml.safe_load(f'"{invoker_options(SETTINGS | changes)} $KUBERNETES"')
    return dict(word.removeprefix("-D").split("=", 1) for word in shlex.split(text) if word.startswith("-D"))


def test_every_option_arrives_whole_and_the_users_own_win() -> None:
    found = properties()
    assert found["mine"] == "a b"
    assert found["whisk.container-proxy.timeouts.idle-container"] == "60 minutes"
    assert found["whisk.container-proxy.timeouts.pause-grace"] == "30 minutes"
    assert found["whisk.kubernetes.timeouts.run"] == "1 minute"
    assert json.loads(found["whisk.kubernetes.pod-template"]) == pod_template("owdev")


def test_couchdb_keeps_no_successful_request_of_lambdafs() -> None:
    assert properties()["whisk.activation.store-blocking-result-level"] == "STORE_FAILURES"


def test_the_template_puts_the_releases_secret_where_the_image_reads_it() -> None:
    spec = pod_template("other")["spec"]
    assert spec["volumes"][0] == {"name": "namenode-config", "secret": {"secretName": "other-namenode-config"}}
    mounts = spec["containers"][0]["volumeMounts"]
    assert {mount["mountPath"] for mount in mounts if mount["name"] == "namenode-config"} == set(NAMENODE_FILES)
    assert set(FILES.values()) == set(NAMENODE_FILES)


def test_a_failed_connection_to_ndb_is_reported_without_the_properties() -> None:
    spec, messages = pod_template("other")["spec"], namenode_messages("other")
    (volume,) = (one for one in spec["volumes"] if one.get("configMap") == {"name": messages["metadata"]["name"]})
    (mount,) = (one for one in spec["containers"][0]["volumeMounts"] if one["name"] == volume["name"])
    ((name, text),) = messages["data"].items()
    assert f"{mount['mountPath']}/{name}" == "/conf/com/mysql/clusterj/core/Bundle_en.properties"
    assert text.startswith("ERR_Connecting=") and "{0}" not in text


@pytest.mark.parametrize(
    ("memory", "millicpus"), [(20000, 3000), (22000, 3000), (19999, 3333), (128, 100), (7, 5), (45000, 6250)]
)
def test_openwhisk_reckons_the_cpu_that_a_namenode_was_meant_to_have(memory: int, millicpus: int) -> None:
    found = properties(namenode_memory_mb=memory, namenode_millicpus=millicpus)
    step = int(found["whisk.kubernetes.cpu-scaling.memory"].removesuffix("m"))
    each = int(found["whisk.kubernetes.cpu-scaling.millicpus"])
    most = int(found["whisk.kubernetes.cpu-scaling.max-millicpus"])
    if memory >= 10:
        assert min(max(memory // step * each, each), most) == millicpus
    assert 0 < each <= most
