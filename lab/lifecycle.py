"""`up` and `down`: create a lab, and remove it completely."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from time import monotonic, sleep

from lab import preconditions, process, server
from lab.client import server_state
from lab.errors import LabError
from lab.files import exclusive, write_atomically
from lab.hadoop import archives, own_builds
from lab.kubernetes import addresses, control_plane, packages
from lab.machines import containers_conf, keys, names, network, podman, shared_home
from lab.node import containers, software
from lab.report import Report
from lab.settings import CHECKOUT, LabFiles, LabSettings, load, save, state_root
from lab.software import chart_repository, image, namenode_jar, own_ndb, upstream_amis, zookeeper_distribution

READY_SECONDS = 180.0
_POLL_SECONDS = 0.05
_SHOWN_LINES = 10


def up(lab: LabSettings, report: Report) -> None:
    """Start the lab, also after an interrupted start; does nothing if it is up.

    Args:
        report: called with one line for each step.

    Raises:
        LabError: a prerequisite is missing, or a part did not start.
    """
    report("checking this machine")
    preconditions.check_machine()
    own_builds.check(lab.vm)
    if own := own_ndb.configured():
        own_ndb.ensure(own, lab.vm, report)
    _reject_other_settings(lab)
    preconditions.check_subnet(lab, network.bridge(lab.name))
    if process.recorded(lab.files.pid) is None:
        preconditions.check_port(lab.port)
        if lab.has_real_nodes:
            containers.check_memory()
    with exclusive(lab.files.state_dir) as lock:
        _reject_other_settings(lab)
        image_name, kubernetes = prepare(lab, report)
        if _is_serving(lab):
            network.ensure(lab)
            return
        process.end(lab.files.pid)
        report("creating the network")
        podman.remove(*(container.name for container in podman.containers(lab.name)))
        _stop_clusters(lab.name, lab.files)
        network.ensure(lab)
        lab.files.amis_withdrawn.unlink(missing_ok=True)
        if not upstream_amis.are_published():
            lab.files.amis_withdrawn.touch()
        report(f"starting the AWS API at {lab.endpoint}")
        _start_server(lab, image_name, kubernetes, lock)


def prepare(lab: LabSettings, report: Report) -> tuple[str, Path]:
    """Write the lab's files and build what it needs; returns the VM image and the directory of Kubernetes."""
    _write_files(lab)
    image_name = image.ensure(lab.vm, report)
    kubernetes = packages.ensure(report)
    zookeeper_distribution.ensure(report)
    chart_repository.write(lab)
    if lab.has_real_nodes:
        software.ensure(lab.files, report)
    report("packaging the fake Hadoop")
    archives.write(lab.files.hadoop_archives)
    return image_name, kubernetes


def down(name: str, purge: bool, report: Report) -> None:
    """Remove the lab's server, containers, network and files, if they exist.

    Args:
        purge: remove the VM image and Kubernetes from the cache too, which all labs share.
    """
    files = LabFiles(state_root() / name)
    with exclusive(files.state_dir):
        report("stopping the API server")
        process.end(files.pid)
        containers_conf.write(files.containers_conf)
        os.environ["CONTAINERS_CONF"] = str(files.containers_conf)
        _stop_clusters(name, files)
        report("removing containers and network")
        network.remove(name)
        shared_home.unmount(files)
        if purge:
            report("removing the VM image and Kubernetes")
            image.purge()
            packages.purge()
        shutil.rmtree(files.state_dir)
    if not any(state_root().iterdir()):
        state_root().rmdir()


def _stop_clusters(name: str, files: LabFiles) -> None:
    """Remove the real nodes, and stop the EKS processes that a crashed server left running."""
    containers.remove_all(name)
    process.end_marked(control_plane.MARKER, str(files.clusters))
    addresses.release(name, *addresses.held(name))
    names.write(name, {})
    if files.clusters.exists():
        shutil.rmtree(files.clusters)


def _reject_other_settings(lab: LabSettings) -> None:
    known = load(lab.name)
    if known is not None and known != lab and process.recorded(lab.files.pid):
        raise LabError(
            f"lab {lab.name} runs with subnet {known.subnet}, port {known.port}, VMs of {known.vm} and {known.nodes} "
            f"nodes, but you requested {lab.subnet}, {lab.port}, {lab.vm} and {lab.nodes}; "
            f"run `python -m lab --name {lab.name} down` first, or choose another --name"
        )


def _write_files(lab: LabSettings) -> None:
    files = lab.files
    save(lab)
    containers_conf.write(files.containers_conf)
    os.environ["CONTAINERS_CONF"] = str(files.containers_conf)
    for empty in (files.aws_config, files.aws_credentials):
        write_atomically(empty, "")
    keys.ensure(files.operator_key, files.operator_public_key, f"lambdafs-lab-{lab.name}")
    files.namenode_jar.write_bytes(namenode_jar.content())


def _is_serving(lab: LabSettings) -> bool:
    """Whether the recorded server is running and responds; waits for its startup."""
    recorded = process.recorded(lab.files.pid)
    return recorded is not None and _await_ready(lab, lambda: process.recorded(lab.files.pid) == recorded)


def _start_server(lab: LabSettings, image_name: str, kubernetes: Path, lock: int) -> None:
    """Start the server. It inherits the lock until its pid file is written, so no second server can start."""
    with lab.files.log.open("ab") as log:
        child = subprocess.Popen(
            [
                *(sys.executable, "-m", "lab.server", "--name", lab.name, "--image", image_name),
                *("--kubernetes", str(kubernetes), "--lock", str(lock)),
            ],
            cwd=CHECKOUT,
            env=server.environment(lab, dict(os.environ)),
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=True,
            pass_fds=[lock],
        )
    if _await_ready(lab, lambda: child.poll() is None):
        return
    tail = "\n".join(lab.files.log.read_text(encoding="utf-8", errors="replace").splitlines()[-_SHOWN_LINES:])
    raise LabError(
        f"the lab's server did not answer at {lab.endpoint} within {READY_SECONDS:.0f} s; "
        f"see {lab.files.log}, whose last lines are:\n{tail}"
    )


def _await_ready(lab: LabSettings, is_running: Callable[[], bool]) -> bool:
    """Wait until the lab's server responds; False if it exited or timed out."""
    deadline = monotonic() + READY_SECONDS
    while monotonic() < deadline and is_running():
        if server_state(lab) is not None:
            return True
        sleep(_POLL_SECONDS)
    return False
