"""The menu of the benchmarking utility: the prompts of each entry, and the operations built from the answers."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

Prompt = Callable[[str], str]
Operation = tuple[str, str]
Plan = Sequence[Sequence[Operation]]
"""For each thread, operations and their paths."""

# The fake runs a small version of each benchmark
MAX_THREADS, MAX_OPERATIONS, MAX_TRIALS, MAX_DEPTH = 4, 8, 3, 3
SHARES = {
    "interleaved.create.files.percentage": "create",
    "interleaved.delete.files.percentage": "delete",
    "interleaved.mkdir.percentage": "mkdirs",
    "interleaved.read.files.percentage": "read",
    "interleaved.ls.dirs.percentage": "list",
    "interleaved.ls.files.percentage": "list",
    "interleaved.file.getInfo.percentage": "stat",
    "interleaved.dir.getInfo.percentage": "stat",
}
"""Name of each share of the random workload → operation; a rename is none of the stand-in's."""


def number(text: str, maximum: int) -> int:
    """Parse a positive integer, capped at the fake's limit.

    Raises:
        ValueError: the text is not a positive integer.
    """
    if not text.strip().isdigit() or int(text) < 1:
        raise ValueError(f"Invalid argument specified: {text.strip()!r}, expected a whole number of 1 or more")
    return min(int(text), maximum)


def lines_of(path: str) -> list[str]:
    """The paths in a file, one per line.

    Raises:
        ValueError: there is no such file, or it is empty.
    """
    try:
        found = [line.strip() for line in Path(path).read_text(encoding="utf-8").splitlines() if line.strip()]
    except OSError as error:
        raise ValueError(f"Could not find file {path}: {error.strerror}") from error
    if not found:
        raise ValueError(f"Invalid argument specified: {path} is empty, expected a path on each line")
    return found


def properties_of(path: str) -> dict[str, str]:
    """Names and values of a workload file, one pair per line, with a colon or an equals sign.

    Raises:
        ValueError: there is no such file.
    """
    found = {}
    for line in lines_of(path):
        if not line.startswith("#"):
            name, _, value = line.replace("=", ":", 1).partition(":")
            found[name.strip()] = value.strip()
    return found


def prompt_directories(prompt: Prompt) -> list[str]:
    """Directories, as a list or from a file."""
    if prompt("Manually input (comma-separated list) [1], or specify file containing directories [2]?").strip() == "2":
        return lines_of(prompt("Please provide path to file containing directories:").strip())
    return [
        name.strip() for name in prompt("Please enter the directories as a comma-separated list:").split(",") if name
    ]


def parents(choice: str, directories: Sequence[str], threads: int) -> list[Sequence[str]]:
    """The directories of each thread: the same one for all (1), a different one each (2), or all of them (3).

    Raises:
        ValueError: there is no such choice, or there are too few directories for it.
    """
    if choice == "1":
        return [random.sample(directories, 1)] * threads
    if choice == "2":
        if len(directories) < threads:
            raise ValueError(f"java.lang.IndexOutOfBoundsException: toIndex = {threads}")
        return [[directory] for directory in random.sample(directories, threads)]
    if choice == "3":
        return [directories] * threads
    raise ValueError(f"Invalid argument specified: {choice!r}, expected 1, 2 or 3")


def entries(directories: Sequence[Sequence[str]], operation: str, count: int, mark: str) -> Plan:
    """New entries for each thread, spread over its directories.

    Args:
        directories: those of each thread.
        mark: a name prefix that is unique to this client and trial.
    """
    return [
        [(operation, f"{own[(t + n) % len(own)].rstrip('/')}/{mark}-{t}-{n}") for n in range(count)]
        for t, own in enumerate(directories)
    ]


def visits(paths: Sequence[str], operation: str, threads: int, count: int, shuffled: bool) -> Plan:
    """Operations on given paths for each thread."""
    order = list(paths)
    if shuffled:
        random.shuffle(order)
    return [[(operation, order[(t * count + n) % len(order)]) for n in range(count)] for t in range(threads)]


def subtree(root: str, depth: int, width: int) -> Iterator[str]:
    """The directories of a tree, parents first; depth 0 is the root alone."""
    yield root
    for name in range(width if depth > 0 else 0):
        yield from subtree(f"{root.rstrip('/')}/dir{name}", depth - 1, width)


def bursts(properties: dict[str, str]) -> list[int]:
    """Operations of each thread in each second of the Spotify workload: a Pareto variate for each interval."""
    seconds = max(-(-int(properties.get("interleaved.bm.duration", "0")) // 1000), 2)
    interval = number(properties.get("interleaved.bm.iat.unit", "1"), seconds)
    alpha = float(properties.get("interleaved.bm.iat.pareto.alpha", "2"))
    generator = random.Random(int(properties.get("benchmark.random.seed", "0")))  # noqa: S311
    rates = [min(round(2 * generator.paretovariate(alpha)), MAX_OPERATIONS) for _ in range(seconds)]
    return [rates[second // interval] for second in range(seconds)]


def mixture(shares: dict[str, str], count: int, mark: str) -> list[Operation]:
    """Operations of the random workload in the configured proportions, limited to those that the fake supports.

    Args:
        shares: properties of the workload, including the percentages.
    """
    weights = {name: float(shares.get(name) or 0) for name in SHARES}
    if not any(weights.values()):
        raise ValueError("Aborting workload: all percentages are 0")
    base = f"{shares.get('base.dir', '/generatedWorkload')}/{mark}"
    done: list[Operation] = [("mkdirs", base), ("create", f"{base}/file")]
    drawn = random.choices(list(weights), list(weights.values()), k=count)  # noqa: S311
    for position, name in enumerate(drawn):
        operation = SHARES[name]
        own = f"{base}/{'dir' if operation == 'mkdirs' else 'new'}{position}"
        is_directory_operation = ".dir" in name or ".dirs" in name
        if operation in ("create", "mkdirs"):
            done.append((operation, own))
        elif operation == "delete":
            done += [("create", own), (operation, own)]
        else:
            done.append((operation, base if is_directory_operation else f"{base}/file"))
    return done
