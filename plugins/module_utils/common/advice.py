# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Advice for messages. A command names its target, because the reader's shell may select another cluster or region."""

from __future__ import annotations

import errno
import shlex
import shutil
import sys
from collections.abc import Sequence
from importlib.util import find_spec
from pathlib import Path

_FILE_ADVICE = {
    (errno.EACCES, errno.EPERM): "run as its owner, or correct the permissions of the file and its directories",
    (errno.ENOSPC, errno.EDQUOT): "free some space on its file system",
    (errno.EROFS,): "mount its file system writable",
    (errno.EIO, errno.ESTALE, errno.ENOTCONN): "check its disk or mount",
}


def abridged(names: Sequence[str], shown: int) -> str:
    """The first names, and the number of the others."""
    return ", ".join(names[:shown]) + (f" and {len(names) - shown} more" if len(names) > shown else "")


def file_advice(error: BaseException, otherwise: str) -> str:
    """What to do about a failed access to a file. `otherwise` is the advice if its path or content is at fault."""
    number = getattr(error, "errno", None) if type(error).__module__ == "builtins" else None  # ssl has its own numbers
    return next((advice for numbers, advice in _FILE_ADVICE.items() if number in numbers), otherwise)


def kubectl(kubeconfig: str, arguments: str) -> str:
    """The kubectl command with these arguments, for the default cluster if the kubeconfig is empty."""
    return f"kubectl {arguments}" + (f" --kubeconfig {shlex.quote(kubeconfig)}" if kubeconfig else "")


def delete_node_group(arn: str) -> str:
    """The command that deletes an EKS node group."""
    region, (cluster, name) = arn.split(":")[3], arn.split("/")[1:3]
    return f"aws eks delete-nodegroup --region {region} --cluster-name {cluster} --nodegroup-name {name}"


def pip_install(requirements: str) -> str:
    """The command that installs one of the collection's requirements files for this Python."""
    installer = [sys.executable, "-m", "pip", "install"]
    if find_spec("pip") is None and (uv := shutil.which("uv")):  # uv creates environments without pip
        installer = [uv, "pip", "install", "--python", sys.executable]
    return shlex.join([*installer, "-r", str(Path(__file__).resolve().parents[3] / requirements)])
