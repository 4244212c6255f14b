#!/usr/bin/env python3
"""Waits until a data node has passed through the given states, as a management server reports them.

Arguments: the server as HOST:PORT, the node's id, the states in their order. It retries while no server responds.
"""

import sys
from time import sleep

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management import look_at_all, parse_connectstring

# Seconds
_POLL_INTERVAL = 0.05
_TIMEOUT = 5.0


def main() -> None:
    """Wait for each state."""
    connectstring, node_id, *states = sys.argv[1:]
    print("watching", flush=True)
    for state in states:
        while not any(
            node.id == int(node_id) and node.state == state
            for view in look_at_all(parse_connectstring(connectstring), _TIMEOUT)
            for node in view.nodes
        ):
            sleep(_POLL_INTERVAL)
        print(state, flush=True)


if __name__ == "__main__":
    main()
