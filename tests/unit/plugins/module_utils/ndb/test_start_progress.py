"""A wait for data nodes lasts as long as their start phases advance."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.start_progress import StartProgress, last_error


def nodes(phase, state="starting"):
    return [{"id": 3, "kind": "datanode", "state": state, "start_phase": phase}, {"kind": "mgmd", "state": "connected"}]


def test_each_new_phase_is_reported_and_restarts_the_clock():
    progress = StartProgress(600, 0, now=0)
    assert progress.update(nodes(1), 500) == ["data node 3 is in start phase 1"]
    assert progress.update(nodes(1), 900) == []
    assert (progress.is_stalled(1099), progress.is_stalled(1100)) == (False, True)


def test_a_node_that_crashes_in_a_loop_does_not_advance():
    progress = StartProgress(600, 0, now=0)
    for now, phase in enumerate([4, 0, 1, 4, 0, 1, 4]):
        progress.update(nodes(phase), now * 100)
    assert progress.is_stalled(600)


def test_only_a_node_that_reads_its_data_gets_time_for_that():
    reading = 79 * 1024 / 125
    for found, is_stalled in ((nodes(4), False), (nodes(1), True), (nodes(None, "no_contact"), True)):
        progress = StartProgress(600, 128 * 1024, now=0)
        progress.update(found, 0)
        assert progress.is_stalled(reading) == is_stalled


def test_the_last_error_is_that_of_the_last_exit():
    journal = """\
[ndbd] INFO     -- An earlier cause
ndb-datanode.service: Main process exited, code=killed, status=9/KILL
[ndbd] INFO     -- Failed to recreate object 8 during restart, error 708.
[ndbd] INFO     -- Error handler shutting down system
ndb-datanode.service: Main process exited, code=exited, status=255/EXCEPTION
[ndbd] INFO     -- The next start
"""
    cause = "Failed to recreate object 8 during restart, error 708."
    assert (last_error(journal), last_error("")) == (f"{cause}; code=exited, status=255/EXCEPTION", "nothing")
