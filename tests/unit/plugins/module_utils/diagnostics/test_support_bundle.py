"""The bundle's limits of time and size, and the files that it takes."""

import json
import random
import threading
from time import monotonic

from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.bundle import bundle_files, state_secrets
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.evidence import TRUNCATED, Evidence, fit
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.vm import find_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.directory import write


def test_jobs_that_hang_or_fail_are_listed_and_spare_the_others():
    evidence, released = Evidence(), threading.Event()
    found = evidence.gather({"hangs": released.wait, "fails": lambda: 1 / 0, "works": lambda: 1}, monotonic() + 0.5)
    released.set()
    assert (found, evidence.problems) == ({"works": 1}, ["hangs: timed out", "fails: division by zero"])


def test_files_fit_their_limit_and_keep_whole_last_lines():
    rng = random.Random(1)  # noqa: S311
    for _ in range(300):
        files = {name: "".join(rng.choices("abλ\n", k=rng.randrange(200))) for name in "abcd"}
        limit = rng.randrange(800)
        found = fit(files, limit)
        assert len("".join(found.values()).encode()) <= limit
        for name, text in found.items():
            rest = text.removeprefix(TRUNCATED)
            assert not rest or f"\n{files[name]}".endswith(f"\n{rest}")
            assert text == files[name] or len(files[name].encode()) > limit // 4


def test_the_secret_of_one_host_is_removed_from_everything():
    sources = {"a": Evidence(secrets=["hunter2"]), "b": Evidence({"log": "hunter2\n" * 999}, ["bad hunter2"])}
    files, missing = bundle_files(sources, {"status.json": {"problem": "hunter2"}}, [], 1000)
    assert "hunter2" not in str(files) and len("".join(files.values())) <= 1000
    assert json.loads(files["summary.json"]) == {"missing": missing, "truncated": ["b/log"]}


def test_rotated_secrets_and_those_in_a_damaged_file_are_known(tmp_path):
    for name, text in {"vm_ssh_key.earlier": b"a", "vm_ssh_key.pub": b"b", "openwhisk/keys.json": b'{"k": "c'}.items():
        write(tmp_path, name, text)
    assert list(state_secrets(tmp_path)) == ["a", "c"]


def test_logs_are_found_where_the_unit_says_and_links_are_skipped(tmp_path):
    write(tmp_path, "etc/systemd/system/ndb-datanode.service", b"RequiresMountsFor=/mnt/ndb\n")
    for name in ("ndb_1_error.log", "data"):
        write(tmp_path, f"mnt/ndb/{name}", b"")
    (tmp_path / "mnt/ndb/ndb_2_error.log").symlink_to("data")
    assert [path.name for path in find_files(tmp_path, tmp_path / "no")] == ["ndb-datanode.service", "ndb_1_error.log"]
