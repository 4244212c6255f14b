# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared options and error handling of the private modules that work on an OpenWhisk release's Kubernetes objects."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from ..common.kubernetes import KubernetesError, Release

RELEASE_OPTIONS: dict[str, dict[str, Any]] = {
    "kubeconfig": {"type": "path", "required": True},
    "namespace": {"type": "str", "required": True},
    "release": {"type": "str", "required": True},
    "timeout": {"type": "float", "required": True},
}
DEPLOYMENT_OPTIONS: dict[str, dict[str, Any]] = {
    "directory": {"type": "path", "required": True},
    "certificate": {"type": "path", "required": True},
    "confirmed": {"type": "str", "default": ""},
}


def run_on_release(module: AnsibleModule, work: Callable[[Release], Mapping[str, Any]]) -> None:
    """Connect to the cluster, and end the module with the result of the work or with its error."""
    try:
        from kubernetes.config import ConfigException
    except ImportError:
        module.fail_json(msg=missing_required_lib("kubernetes"))
    if not Path(module.params["kubeconfig"]).is_file():
        module.fail_json(
            msg=f"{module.params['kubeconfig']} is missing, expected the kubeconfig: run site.yml --tags eks"
        )
    try:
        result = work(Release(module.params["kubeconfig"], module.params["namespace"], module.params["release"]))
    except ConfigException as error:
        module.fail_json(
            msg=f"{module.params['kubeconfig']} selects no cluster ({error}), expected a kubeconfig with a current "
            "context: correct it"
        )
    except KubernetesError as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)
