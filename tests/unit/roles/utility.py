"""A standalone fake of the menu of the benchmark utility's leader.

It prints nothing after a question until it is answered, echoes no answer, returns to the menu after an exception, and
waits for a follower as long as its first argument says, asking whether to stop waiting. That may also be the name of a
system: the utility has a branch for each.
"""

from __future__ import annotations

import socket
import sys
import threading
from pathlib import Path


def ask(question: str) -> str:
    """A question as the utility prints it; the answer stands on the same line of the output only if it is echoed."""
    print(f"{question}\n> ", end="", flush=True)
    answer = sys.stdin.readline()
    if not answer:
        sys.exit("standard input ended, and the utility would ask for ever")
    return answer.rstrip("\n")


def measure(impatient: int, heading: str) -> None:
    """One benchmark with two questions."""
    threads = int(ask("How many threads?"))
    trials = int(ask("How many trials?"))
    for _minute in range(impatient):
        if ask("Stop waiting early? [y/n]") == "y":
            return
    print(f"10:00:00.000 [main] INFO  c.g.benrcarver.distributed.Commander - {threads} threads\n")
    print(f"\n[{heading}]", *(f"{trial + 1}00.5" for trial in range(trials)), sep="\n")
    print("\n[CACHE HITS] [CACHE MISSES] [HIT RATE]\n0 0 NaN")


def save_latencies(name: str) -> None:
    """What the branch for λFS writes: a value a line, in files for TCP and for both ways."""
    directory = Path("latencies")
    directory.mkdir(exist_ok=True)
    for kind, values in (("tcp", range(1, 100)), ("merged", range(1, 101))):
        (directory / f"{name}-{kind}.dat").write_text("".join(f"{value}.0\n" for value in values), encoding="ascii")


def main() -> None:
    """The menu."""
    mode, port = sys.argv[1], int(sys.argv[2])
    server = socket.create_server(("127.0.0.1", port)) if port else None
    if mode == "dies":
        sys.exit(3)
    if mode == "hangs":
        print('Exception in thread "main" java.lang.OutOfMemoryError: Java heap space', flush=True)
        threading.Event().wait()
    while True:
        number = ask("\n====== MENU ======\n(0) Exit\n(17) Write\n==================\n\nWhat would you like to do?")
        if number == "0":
            print("Exiting now... goodbye!")
            sys.exit(0)
        if number == "-12":
            save_latencies(ask("Please enter a filename (without an extension):"))
            continue
        try:
            if mode == "raises":
                raise ValueError("no NameNode")
            if mode == "waits":
                threading.Event().wait()  # for the result of a follower that is gone
            measure(2 if mode == "impatient" else 0, "THROUGHPUT ONLY" if mode == "hopsfs" else "THROUGHPUT")
        except ValueError as error:
            print(f"10:00:01.000 [main] ERROR c.g.benrcarver.distributed.Commander - Exception encountered: {error}")
        if server and mode == "loses":
            print("10:00:01.000 [Server] WARN  c.g.b.d.Commander - Lost connection to follower at 10.0.0.2")


if __name__ == "__main__":
    main()
