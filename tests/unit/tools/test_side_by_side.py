"""tools/side_by_side.sh says how each target ended, also when it is cut off."""

import subprocess

from ansible_collections.lambdafs.cluster.plugins.module_utils.polling import poll

from tests.repository import ROOT

MAKEFILE = """\
good: ; @echo all is well
bad: ; @echo the cause && false
stuck: ; @echo where it waits && touch waits && tail -f /dev/null
"""


def started(folder, *targets):
    (folder / "Makefile").write_text(MAKEFILE)
    command = [ROOT / "tools" / "side_by_side.sh", *targets]
    return subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, text=True, start_new_session=True)


def test_the_log_of_a_failure_comes_last(tmp_path):
    running = started(tmp_path, "bad", "good")
    output = running.communicate(timeout=60)[0]
    assert running.returncode == 1
    assert output.index("all is well") < output.index("the cause") < output.index("failed: bad")


def test_a_target_that_is_cut_off_says_where_it_was(tmp_path):
    running = started(tmp_path, "stuck")
    poll((tmp_path / "waits").exists, bool, 60)
    running.terminate()
    output = running.communicate(timeout=60)[0]
    assert running.returncode != 0
    assert "stuck: cut off after 0 min; its last lines:\nwhere it waits" in output
