# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which of the operator's environment variables reach Helm, Git and the Kubernetes modules.

A program's own variables can select another cluster, release store or repository, so only those that locate a source
or authenticate to it are kept. All other variables pass: proxies, CA bundles and ssh-agent need them, and a
``credential_process`` of the AWS CLI can read any.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager

_OWNED = ("HELM_", "GIT_")
_KEPT = re.compile(
    r"HELM_((CACHE|CONFIG|DATA)_HOME|(REGISTRY|REPOSITORY)_CONFIG|(CONTENT|REPOSITORY)_CACHE|PLUGINS)"
    r"|GIT_(SSH(_\w+)?|(SSL|PROXY|HTTP|CONFIG)_\w+|ASKPASS|ALLOW_PROTOCOL|EXEC_PATH)"
)
_FIXED = {"GIT_TERMINAL_PROMPT": "0"}
# The tasks pass a kubeconfig, which takes precedence over K8S_AUTH_KUBECONFIG
_KUBERNETES_OVERRIDE = re.compile(r"K8S_AUTH_(?!KUBECONFIG$|PERSIST_CONFIG$|NO_PROXY$|PROXY|VERIFY_SSL$|VALIDATE_)")


def defined_environment(inherited: Mapping[str, str]) -> dict[str, str]:
    """The environment for Helm and Git."""
    kept = {name: value for name, value in inherited.items() if not name.startswith(_OWNED) or _KEPT.fullmatch(name)}
    return kept | _FIXED


@contextmanager
def isolated() -> Iterator[None]:
    """Start programs with `defined_environment`. Ansible's own interfaces can add a variable, but not remove one."""
    inherited = dict(os.environ)
    _replace_environment(defined_environment(inherited))
    try:
        yield
    finally:
        _replace_environment(inherited)


def kubernetes_problems(names: Iterable[str]) -> list[str]:
    """A message if the modules of kubernetes.core would prefer any of these variables to the kubeconfig."""
    found = sorted(filter(_KUBERNETES_OVERRIDE.match, names))
    if not found:
        return []
    return [
        f"The environment sets {', '.join(found)}, which would override the deployment's kubeconfig; expected no "
        f"such variable; run unset {' '.join(found)}"
    ]


def _replace_environment(variables: Mapping[str, str]) -> None:
    os.environ.clear()
    os.environ.update(variables)
