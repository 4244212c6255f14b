# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Draws the tables and figures of experiments from their results directories. It needs no deployment."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Sequence
from pathlib import Path

COLLECTION = Path(__file__).resolve().parents[1]
# Where ansible-galaxy installs the collections that this one imports
GALAXY_PATHS = os.environ.get("ANSIBLE_COLLECTIONS_PATH", "~/.ansible/collections:/usr/share/ansible/collections")


def parse_arguments(arguments: Sequence[str]) -> argparse.Namespace:
    """Return the options of the command line."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "directories",
        nargs="+",
        type=local_path,
        metavar="DIRECTORY",
        help="the results of an experiment; several share the figure",
    )
    destination = parser.add_mutually_exclusive_group()
    destination.add_argument(
        "-o",
        "--output",
        type=local_path,
        metavar="DIRECTORY",
        help="where to write the tables and figures (default: the first directory)",
    )
    destination.add_argument(
        "--publish",
        type=local_path,
        metavar="DIRECTORY",
        help="write a copy without secrets, paths, hosts, addresses and accounts there, and draw that copy",
    )
    parser.add_argument(
        "--rename",
        nargs=2,
        action="append",
        default=[],
        metavar=("SERIES", "NAME"),
        help="give a series another name; can be repeated",
    )
    options = parser.parse_intermixed_args(arguments)
    if options.publish and len(options.directories) > 1:
        parser.error(f"--publish has {len(options.directories)} experiments, expected one: publish each separately")
    return options


def local_path(text: str) -> Path:
    """Return the absolute path. The shell does not expand ~ in quotes or after an equals sign."""
    if not text:
        raise ValueError(text)
    try:
        return Path(text).expanduser().resolve()
    except RuntimeError as error:
        raise ValueError(text) from error


def main(arguments: Sequence[str]) -> str | None:
    """Write the report and print its ratios. Returns what went wrong."""
    options = parse_arguments(arguments)
    # A checkout contains a link to itself, and an installed collection is in ansible_collections/lambdafs
    link = COLLECTION / "collections"
    sys.path.insert(0, str(link if link.is_dir() else COLLECTION.parent.parent.parent))
    sys.path.extend(map(os.path.expanduser, GALAXY_PATHS.split(os.pathsep)))
    try:
        from ansible_collections.lambdafs.cluster.plugins.module_utils.common.advice import file_advice
        from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_problem
        from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
        from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.publication import publish
        from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report_files import draw_report
    except ImportError as error:
        return (
            f"{sys.executable} cannot import the collection ({error}), expected Python 3.14 or newer with Ansible: "
            "activate its virtual environment, or run pip install ansible matplotlib scipy in a new one"
        )
    output = options.publish or options.output or options.directories[0]
    try:
        if options.publish:
            report, closing = publish(options.directories[0], output, dict(options.rename))
        else:
            report = draw_report(options.directories, output, names=dict(options.rename))
            closing = report.write()
    except ExperimentError as error:
        return "\n".join(error.problems)
    except OSError as error:
        advice = file_advice(error, "correct the path")
        return (
            f"{output} cannot be written ({error.strerror}), expected a writable directory: choose another with "
            f"{'--publish' if options.publish else '--output'}, or {advice}"
        )
    print(report.ratios)
    for run in report.invalid_runs:
        print(f"Invalid: {run}")
    for notice in filter(None, (report.notice, closing)):
        print(notice)
    print(f"{report.runs} runs are in {output}: {', '.join(str(file.relative_to(output)) for file in report.files)}")
    if report.is_incomplete:
        return (
            f"Runs of the Spotify workload lack the files that {output / 'ratios.txt'} names, expected all logs and "
            "samples of a run without a summary: restore them, and draw again"
        )
    return figure_problem() or None


if __name__ == "__main__":
    # The table has λ, which not every terminal's encoding has
    sys.stdout.reconfigure(errors="backslashreplace")  # type: ignore[union-attr]
    sys.exit(main(sys.argv[1:]))
