# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.awx.repository import (
    pushed_settings_problems,
    record_of,
)

from tests.repository import commit_all

NAMES = {"size", "count", "cidrs"}


def write(checkout, content):
    (checkout / "group_vars").mkdir(parents=True, exist_ok=True)
    (checkout / "group_vars" / "all.yml").write_bytes(content.encode() if isinstance(content, str) else content)


@pytest.mark.parametrize(
    ("local", "later", "named"),
    [
        pytest.param("size: trial\ncount: 3", "size: paper", "", id="not pushed"),
        pytest.param("size: trial\ncount: 3", "size: trial\ncount: 3", "", id="pushed afterwards"),
        pytest.param("", "size: paper", "", id="removal not pushed"),
        pytest.param("", "", "", id="removal pushed afterwards"),
        pytest.param("size: paper", "# new\r\nsize: 'paper'\r\nother: !vault x".encode("utf-16"), "", id="reformatted"),
        pytest.param("size: paper", "size: paper\ncidrs: [a]", "", id="overridden"),
        pytest.param("size: paper", "size: paper\ncount: 3", "count", id="added"),
        pytest.param("size: paper", "size: trial", "size", id="changed"),
        pytest.param("size: paper", "", "size", id="removed"),
        pytest.param("size: paper", "size: [", "size", id="invalid"),
    ],
)
def test_a_job_names_the_settings_that_awx_yml_has_not_seen(tmp_path, local, later, named):
    origin, clone = tmp_path / "origin", tmp_path / "clone"
    write(origin, "size: paper")
    commit_all(origin)
    subprocess.run(["git", "clone", "--quiet", origin, clone], check=True)
    write(clone, local)
    (clone / "unrelated").touch()
    commit_all(clone)
    record = record_of(clone, NAMES, {"cidrs"})
    write(origin, later)
    assert "".join(problem.split()[0] for problem in pushed_settings_problems(origin, NAMES, record)) == named


def test_an_installed_collection_has_no_history(tmp_path):
    assert record_of(tmp_path, NAMES, ()) == {"seen": [], "pushed": [], "overridden": []}
