# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Commands for messages. Each names its target, because the reader's shell may select another cluster or region."""

from __future__ import annotations

import shlex
import shutil
import sys
from importlib.util import find_spec
from pathlib import Path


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
    return shlex.join([*installer, "-r", str(Path(__file__).resolve().parents[2] / requirements)])
