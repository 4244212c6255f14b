# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps this VM's management server running until the data nodes have stopped; the ExecStop of a unit after it.

Data nodes stop through a management server, which has them write a checkpoint first. If all VMs are shut down
together and the server exited at once, a signal would end them and lose the last commits. Data nodes that keep
running, as when only this VM is shut down, are not waited for. Needs Python 3.9 and its standard library;
ndb_management.py is in the same directory.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Mapping
from time import monotonic, sleep

from ndb_management import Address, Management, ManagementError, parse_connectstring

_ANSWER_SECONDS = 5.0
_BETWEEN_LOOKS = 0.5
# Nothing was committed that a signal could lose
_IDLE_STATES = ("not_started", "starting")
_STOPPING = "shutting_down"


def committing(address: Address) -> Mapping[int, str] | None:
    """The data nodes that take part in the cluster, with their state by id; None if the server does not respond."""
    try:
        with Management(address, _ANSWER_SECONDS) as server:
            nodes = server.status()
    except ConnectionRefusedError:
        return {}  # the server is not running
    except (OSError, ManagementError, ValueError):
        return None
    found = [node for node in nodes if node.kind == "datanode" and node.connected]
    return {node.id: node.state for node in found if node.state not in _IDLE_STATES}


def wait(poll: Callable[[], Mapping[int, str] | None], grace_seconds: float, seconds: float) -> str:
    """Wait until the data nodes have stopped, unless they keep running.

    Args:
        poll: returns what `committing` does.
        grace_seconds: if no data node starts to stop within this time, they keep running.
        seconds: the total timeout.

    Returns:
        What happened, in one sentence.
    """
    begin = changed = monotonic()
    before = poll()
    while before != {}:
        sleep(_BETWEEN_LOOKS)
        now, found = monotonic(), poll()
        if found != before or (found and _STOPPING in found.values()):
            changed = now
        before = found
        said = f"data nodes {', '.join(map(str, sorted(found)))}" if found else "the management server does not answer"
        if now - changed >= grace_seconds:
            return f"{said} go on" if found else said
        if now - begin >= seconds:
            return f"{said} have not stopped within {seconds:g} s" if found else said
    return "no data node takes part in the cluster any more"


def main() -> None:
    """Wait, and report the outcome on standard error."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--manager", required=True, help="HOST:PORT of this VM's management server")
    parser.add_argument("--grace-seconds", type=float, default=30)
    parser.add_argument("--seconds", type=float, required=True)
    arguments = parser.parse_args()
    address = parse_connectstring(arguments.manager)[0]
    print(wait(lambda: committing(address), arguments.grace_seconds, arguments.seconds), file=sys.stderr, flush=True)


if __name__ == "__main__":
    main()
