"""Faults that a test injects into a lab, also in the middle of a run."""

from __future__ import annotations

import subprocess
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress

import psutil

from lab.machines import podman
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.site import Site, kill_tree

Fault = Callable[[int], AbstractContextManager[object]]
"""Gets the process id of the run; the fault lasts until the run has ended."""


def container(site: Site, vm: str) -> str:
    (found,) = podman.podman(
        "ps", "--quiet", "--filter", f"label={podman.INSTANCE_LABEL}={site.instance(vm)[0]}"
    ).split()
    return found


@contextmanager
def unreachable(site: Site, vm: str) -> Iterator[None]:
    """The VM keeps running, but its SSH connections are closed and new ones are refused."""
    name = container(site, vm)
    end_sessions = 'for p in /proc/[0-9]*; do grep -qs ^sshd $p/comm && kill "${p#/proc/}"; done; exit 0'
    podman.podman("exec", name, "sh", "-c", f"systemctl stop ssh.service; {end_sessions}")
    try:
        yield
    finally:
        podman.podman("exec", name, "systemctl", "start", "ssh.service")


@contextmanager
def outage(site: Site, vm: str) -> Iterator[None]:
    """The VM is unreachable for ten seconds."""
    with ExitStack() as stack:
        stack.enter_context(unreachable(site, vm))
        threading.Timer(10, stack.close).start()
        yield


@contextmanager
def _mounted(site: Site, vm: str, script: str, *directories: str) -> Iterator[None]:
    pid = podman.podman("inspect", "--format", "{{.State.Pid}}", container(site, vm)).strip()
    inside = ["nsenter", "--target", pid, "--mount", "--pid"]
    subprocess.run([*inside, "sh", "-ec", script], check=True)
    try:
        yield
    finally:
        subprocess.run([*inside, "umount", "--lazy", *directories], check=True)


def small_disk(site: Site, vm: str, directory: str, size: str) -> AbstractContextManager[None]:
    """The directory of the VM is an empty file system of this size."""
    return _mounted(site, vm, f"mount -t tmpfs -o size={size} tmpfs {directory}", directory)


def full_root_volume(site: Site, vm: str) -> AbstractContextManager[None]:
    """No directory in which Ansible or Python keep temporary files has room. The VM reports /tmp as full."""
    full, *others = "/tmp", "/var/tmp", "/root", "/home/ubuntu"
    moves = "".join(f"cp -a --parents {one} {full}; mount --bind {full}{one} {one};" for one in others)
    script = f"mount -t tmpfs -o size=8m tmpfs {full}; {moves} ! cat /dev/zero > {full}/filler"
    return _mounted(site, vm, script, *others, full)


@contextmanager
def killed(pid: int) -> Iterator[None]:
    kill_tree(pid)
    yield


def play_with_fault(site: Site, task: Task, fault: Fault, playbook: str, *arguments: str) -> Result:
    """Run a playbook, and suspend it at the start of the task while the fault is set up."""
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "stdin": subprocess.DEVNULL}
    command, lines, is_injected = site.command(playbook, *arguments), [], False
    with (
        ExitStack() as stack,
        subprocess.Popen(command, cwd=site.checkout, env=site.environment, text=True, **options) as run,  # type: ignore[call-overload]
    ):
        for line in run.stdout:
            lines.append(line)
            if not is_injected and task.starts_in(line):
                with _suspended(run.pid):
                    stack.enter_context(fault(run.pid))
                is_injected = True
    assert is_injected, f"the run did not reach '{task.name}':\n{''.join(lines)[-4000:]}"
    return Result(run.returncode, "".join(lines))


@contextmanager
def _suspended(pid: int) -> Iterator[None]:
    root = psutil.Process(pid)
    root.suspend()
    processes = [root, *root.children(recursive=True)]
    for process in processes:
        with suppress(psutil.NoSuchProcess):
            process.suspend()
    try:
        yield
    finally:
        for process in processes:
            with suppress(psutil.NoSuchProcess):
                process.resume()
