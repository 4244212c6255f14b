"""An ssh-agent with as many keys as an operator may have."""

from __future__ import annotations

import os
import pwd
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

OTHER_KEYS = 7
"""sshd accepts six attempts by default."""


def generate_key(path: Path, *options: str) -> Path:
    """Create a key pair, by default of type Ed25519 and without a passphrase; returns the private key."""
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", *options, "-f", path], check=True)
    return path


def add_key(socket: str, key: Path) -> None:
    """Load a key without a passphrase."""
    subprocess.run(["ssh-add", "-q", key], env=os.environ | {"SSH_AUTH_SOCK": socket}, check=True)


@contextmanager
def crowded_agent(user: int | None = None) -> Iterator[str]:
    """The socket of an agent that holds seven unrelated keys. With `user`, it runs under that user ID."""
    with tempfile.TemporaryDirectory() as directory:
        group = None if user is None else pwd.getpwuid(user).pw_gid
        if user is not None:
            os.chown(directory, user, -1)
        socket = f"{directory}/agent"
        with subprocess.Popen(
            ["ssh-agent", "-D", "-a", socket], stdout=subprocess.PIPE, user=user, group=group
        ) as agent:
            try:
                assert agent.stdout is not None
                assert agent.stdout.readline()  # printed once it listens
                for number in range(OTHER_KEYS):
                    add_key(socket, generate_key(Path(directory, str(number))))
                yield socket
            finally:
                agent.terminate()
