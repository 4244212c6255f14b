"""The script that keeps NameNodes' logs, and the format in which they are read."""

import os
import random
import shutil
import subprocess

from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.namenode_logs import timed_lines
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.log_removal import _SCRIPT
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.directory import write

from tests.repository import ROOT

TIME = "1970-01-01T00:01:00.123456789Z"
FUTURE = 4_000_000_000


def test_logs_outlive_their_pod_until_the_space_is_needed_or_they_are_removed(tmp_path):
    logs = {"ow_old_1/user-action/0.log": 1, "ow_new_2/user-action/0.log.20260101-120000": 2}
    logs |= {"ow_new_2/user-action/0.log": 3, "ow_live_3/user-action/0.log": 0, "other_a_4/user-action/0.log": 4}
    for name, modified in logs.items():
        write(tmp_path / "pods", name, b"first\n")
        os.utime(tmp_path / "pods" / name, (FUTURE + modified,) * 2)
    index = tmp_path / "lambdafs/ow/index"
    write(index.parent, "crash_1.saved.log", b"mine" * 10000)

    def kept(*pods):
        def has_them(names):
            return tuple(name.partition("_")[0] for name in names) == pods

        names = poll(lambda: index.read_text().split()[5::3] if index.exists() else [], has_them, 30, 0.2)
        assert has_them(names), names
        return [index.with_name(name).read_text() for name in names]

    with subprocess.Popen(["sh", ROOT / "roles/eks_openwhisk/files/keep_logs.sh", tmp_path, "ow", "10000"]) as keeper:
        try:
            kept("new", "new", "old", "live")
            assert int(index.read_text().split()[2]) < FUTURE
            with (tmp_path / "pods/ow_new_2/user-action/0.log").open("a") as log:
                log.write("last\n")
            os.utime(log.name, (FUTURE + 5,) * 2)
            for pod in ("ow_new_2", "ow_old_1"):
                shutil.rmtree(tmp_path / "pods" / pod)
            assert kept("new", "new", "live")[0] == "first\nlast\n"
            assert not list(index.parent.glob("old_*"))
            write(tmp_path / "pods", "ow_next_5/user-action/0.log", b"")
            kept("new", "new", "live", "next")
            assert index.read_text().startswith(f"complete since {FUTURE + 2}\n")
        finally:
            keeper.kill()

    for left, reason in ((["crash_1.saved.log"], "the user's file stays"), ([], "an empty directory goes")):
        subprocess.run(["sh", "-c", _SCRIPT, "", tmp_path, "ow"], check=True)
        assert [path.name for path in tmp_path.glob("lambdafs/ow/*")] == left, reason
        index.with_name("crash_1.saved.log").unlink(missing_ok=True)
    assert not (tmp_path / "lambdafs").exists()


def test_split_lines_are_joined_and_cut_records_are_dropped():
    rng = random.Random(1)  # noqa: S311
    for _ in range(100):
        parts = ["".join(rng.choices("ab F", k=rng.randrange(9))) for _ in range(rng.randint(1, 4))]
        records = [*(f"stdout P {part}" for part in parts[:-1]), "stderr F other", f"stdout F {parts[-1]}"]
        log = "Z stdout F cut\n" + "".join(f"{TIME} {record}\n" for record in records) + f"{TIME} stdout F cut"
        assert list(timed_lines(log)) == [(60.123456, f"{TIME} {text}\n") for text in ("other", "".join(parts))]
