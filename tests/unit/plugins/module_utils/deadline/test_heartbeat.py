"""The heartbeat outlasts failures, and ends with its run."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.heartbeat import keep_moving


def test_it_warns_once_for_each_series_of_failures():
    outcomes = ["", "offline", "offline", "", "expired"]
    warnings: list[str] = []

    def move():
        if error := outcomes.pop(0):
            raise RuntimeError(error)

    keep_moving(move, lambda _seconds: not outcomes, warnings.append)
    first, second = warnings
    assert "offline" in first
    assert "expired" in second
