"""The command line: `python -m lab COMMAND`."""

from __future__ import annotations

import argparse
import json
import os
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

from rich.console import Console
from rich.table import Table

from lab import environment, lifecycle, preconditions, settings, status
from lab.aws import calls
from lab.errors import LabError
from lab.hadoop import archives
from lab.machines import containers_conf
from lab.report import reporting
from lab.software import image, mysql_repository, ndb_archive, ndb_packages, own_ndb

NON_TERMINAL_WIDTH = 120


def parser() -> argparse.ArgumentParser:
    """The argument parser; the lab's own options may come before or after the command."""
    lab_options = argparse.ArgumentParser(add_help=False, argument_default=argparse.SUPPRESS)
    lab_options.add_argument("--name", help=f"the lab's name (LAMBDAFS_LAB_NAME, {settings.DEFAULT_NAME})")
    lab_options.add_argument(
        "--subnet", help=f"the lab's IPv4 network (LAMBDAFS_LAB_SUBNET, {settings.DEFAULT_SUBNET})"
    )
    lab_options.add_argument(
        "--port", type=int, help=f"loopback port of its AWS API (LAMBDAFS_LAB_PORT, {settings.DEFAULT_PORT})"
    )
    top = argparse.ArgumentParser(
        prog="python -m lab", description="Emulate AWS on one machine.", parents=[lab_options]
    )
    commands = top.add_subparsers(dest="command", required=True)

    def add(name: str, text: str, run: Callable[[argparse.Namespace, Console], int]) -> argparse.ArgumentParser:
        command = commands.add_parser(name, help=text, description=text, parents=[lab_options])
        command.set_defaults(run=run)
        return command

    add("up", "start the lab", _up)
    add("down", "stop the lab and remove everything it created", _down).add_argument(
        "--purge", action="store_true", help="remove the VM image and its cache too"
    )
    add("status", "show the lab's components and their state", _status).add_argument("--json", action="store_true")
    add("env", "print shell variables that point at the lab", _env).add_argument("--json", action="store_true")
    add("calls", "count the AWS API requests so far", _calls).add_argument(
        "--reset", action="store_true", help="reset the counters after printing"
    )
    add("image", "build the VM image if it is missing, and print its name", _image)
    ndb = add("ndb-archive", "build the NDB archive if it is missing, and print its path", _ndb_archive)
    ndb.add_argument("source", nargs="?", help="check and use this archive instead: a path, or a URL")
    ndb.add_argument("--checksum", default="", help="its SHA-256; required for a URL")
    add("ndb-packages", "offer NDB in the lab's APT repository, in place of the archive", _ndb_packages).add_argument(
        "versions", nargs="*", metavar="VERSION", help="the versions that it has from now on (that of the binaries)"
    )
    add("hadoop-archives", "package the fake Hadoop, and print the directory", _hadoop_archives).add_argument(
        "--dir", type=Path, help="where to write the archives (the lab's state directory)"
    )
    add("containers-conf", "write a containers.conf that fits this machine", _containers_conf).add_argument(
        "path", type=Path
    )
    return top


def chosen(arguments: argparse.Namespace) -> settings.LabSettings:
    """The lab selected by the command line, the environment or the settings saved by `up`, in this order."""
    name = getattr(arguments, "name", None) or os.environ.get("LAMBDAFS_LAB_NAME") or settings.DEFAULT_NAME
    subnet = getattr(arguments, "subnet", None) or os.environ.get("LAMBDAFS_LAB_SUBNET")
    port = getattr(arguments, "port", None) or _environment_port()
    vm = os.environ.get("LAMBDAFS_LAB_VM")
    nodes = os.environ.get("LAMBDAFS_LAB_NODES")
    checked = settings.validated(
        name,
        subnet or settings.DEFAULT_SUBNET,
        port or settings.DEFAULT_PORT,
        vm or settings.DEFAULT_VM,
        nodes or settings.EMULATED,
    )
    known = settings.load(name)
    if known is None:
        return checked
    return settings.LabSettings(
        name,
        checked.subnet if subnet else known.subnet,
        checked.port if port else known.port,
        checked.vm if vm else known.vm,
        checked.nodes if nodes else known.nodes,
    )


def _environment_port() -> int | None:
    text = os.environ.get("LAMBDAFS_LAB_PORT")
    if not text:
        return None
    if not text.isdigit():
        raise LabError(f"LAMBDAFS_LAB_PORT is {text!r}, expected a port number; change or unset it")
    return int(text)


def main(argv: Sequence[str] | None = None) -> int:
    """Run one command; returns the exit status."""
    arguments = parser().parse_args(argv)
    console = Console(stderr=True, highlight=False)
    if not Path(os.environ.get("CONTAINERS_CONF", "")).is_file():  # stale if its lab is down; podman would fail
        os.environ.pop("CONTAINERS_CONF", None)
    try:
        return int(arguments.run(arguments, console))
    except LabError as error:
        console.print(f"lab: {error}", markup=False, style="red", soft_wrap=True)
        return 1


def _up(arguments: argparse.Namespace, console: Console) -> int:
    lab = chosen(arguments)
    with reporting(console) as report:
        lifecycle.up(lab, report)
    console.print(f"lab {lab.name} is up: {lab.endpoint}, {lab.subnet}", markup=False)
    return 0


def _down(arguments: argparse.Namespace, console: Console) -> int:
    name = getattr(arguments, "name", None) or os.environ.get("LAMBDAFS_LAB_NAME") or settings.DEFAULT_NAME
    settings.validated(name, settings.DEFAULT_SUBNET, settings.DEFAULT_PORT)
    preconditions.check_machine()
    with reporting(console) as report:
        lifecycle.down(name, arguments.purge, report)
    console.print(f"lab {name} is down", markup=False)
    return 0


def _existing(arguments: argparse.Namespace) -> settings.LabSettings:
    lab = chosen(arguments)
    if settings.load(lab.name) is None:
        raise LabError(f"lab {lab.name} does not exist; run `python -m lab --name {lab.name} up`")
    os.environ["CONTAINERS_CONF"] = str(lab.files.containers_conf)
    return lab


def _status(arguments: argparse.Namespace, console: Console) -> int:
    state = status.collect(_existing(arguments))
    if arguments.json:
        print(json.dumps(state, indent=2))
    else:
        status.show(state, Console(highlight=False, width=None if sys.stdout.isatty() else NON_TERMINAL_WIDTH))
    return 0 if status.is_up(state) else 1


def _env(arguments: argparse.Namespace, console: Console) -> int:
    lab = _existing(arguments)
    sys.stdout.write(environment.as_json(lab) if arguments.json else environment.shell(lab))
    return 0


def _calls(arguments: argparse.Namespace, console: Console) -> int:
    log = _existing(arguments).files.api_log
    counted = calls.read(log)
    table = Table("Action", "Requests")
    for action, number in sorted(counted.items()):
        table.add_row(action, str(number))
    table.add_row("total", str(counted.total()))
    Console(highlight=False).print(table)
    if arguments.reset:
        calls.reset(log)
    return 0


def _image(arguments: argparse.Namespace, console: Console) -> int:
    preconditions.check_machine()
    system = chosen(arguments).vm
    with reporting(console) as report:
        print(image.ensure(system, report))
    return 0


def _ndb_archive(arguments: argparse.Namespace, console: Console) -> int:
    own = own_ndb.Source(arguments.source, arguments.checksum) if arguments.source else own_ndb.configured()
    if (own or ndb_archive).cached() is None:
        preconditions.check_machine()
    with reporting(console) as report:
        print(own_ndb.ensure(own, chosen(arguments).vm, report) if own else ndb_archive.ensure(report))
    return 0


def _ndb_packages(arguments: argparse.Namespace, console: Console) -> int:
    files = _existing(arguments).files
    with reporting(console) as report:
        packages = [file for version in arguments.versions or [""] for file in ndb_packages.ensure(version, report)]
    mysql_repository.publish(packages, mysql_repository.root_of(files))
    return 0


def _hadoop_archives(arguments: argparse.Namespace, console: Console) -> int:
    directory = getattr(arguments, "dir", None) or _existing(arguments).files.hadoop_archives
    archives.write(directory)
    print(directory)
    return 0


def _containers_conf(arguments: argparse.Namespace, console: Console) -> int:
    arguments.path.parent.mkdir(parents=True, exist_ok=True)
    containers_conf.write(arguments.path)
    print(arguments.path)
    return 0
