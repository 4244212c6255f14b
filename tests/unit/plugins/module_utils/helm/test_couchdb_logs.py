"""What CouchDB and the Job that initializes it log."""

import configparser
import os
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.couchdb_logs import hide_couchdb_secrets
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import by_key, parse

from tests.unit.plugins.module_utils.helm.test_values import CHART

SPECIAL_CHARACTERS = "a*b/[c] $d&"


@pytest.fixture
def chart(tmp_path):
    return shutil.copytree(CHART, tmp_path / "chart")


def couchdb_of(chart, persistence):
    command = ["helm", "template", "owdev", chart, f"--set=k8s.persistence.enabled={persistence}"]
    manifest = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
    return by_key(parse(manifest))["Deployment", "owdev-couchdb"]["spec"]["template"]["spec"]


def test_couchdb_starts_with_a_level_at_which_it_logs_no_requests(chart, tmp_path):
    hide_couchdb_secrets(chart)
    pod = couchdb_of(chart, "true")
    (init,), (server,) = pod["initContainers"], pod["containers"]
    (written,) = init["volumeMounts"]
    subprocess.run([word.replace(written["mountPath"], str(tmp_path)) for word in init["command"]], check=True)
    (read,) = (mount for mount in server["volumeMounts"] if mount["name"] == written["name"])
    assert Path(read["mountPath"]).match("/opt/couchdb/etc/default.d/*.ini")
    assert {"name": written["name"], "emptyDir": {}} in pod["volumes"]
    config = configparser.ConfigParser()
    config.read(tmp_path / read["subPath"])
    assert (config["log"]["level"], init["image"]) == ("warning", server["image"])


def test_a_couchdb_without_a_volume_is_not_replaced(chart):
    hide_couchdb_secrets(chart)
    assert couchdb_of(chart, "false") == couchdb_of(CHART, "false")


@pytest.mark.parametrize(("end", "code"), [("true", 0), ("false; echo continued", 1), ("exit 3", 3)])
def test_the_job_hides_the_passwords_and_keeps_its_exit_code(chart, end, code):
    script = chart / "configMapFiles/initCouchDB/initdb.sh"
    script.parent.mkdir(parents=True)
    lines = ['echo "100% $COUCHDB_PASSWORD" >&2', 'printf %s "${OW_DB_INVOKER_PASSWORD:-published}"', end]
    script.write_text("\n".join(lines), encoding="ascii")
    hide_couchdb_secrets(chart)
    environment = {"PATH": os.environ["PATH"], "COUCHDB_PASSWORD": SPECIAL_CHARACTERS}
    command = ["bash", "-c", f"set -e; . {script}"]
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert (result.returncode, result.stdout, result.stderr) == (code, "100% (hidden)\n(hidden)\n", "")
