# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stops outdated NameNodes. OpenWhisk keeps the containers of an updated or deleted action until they are idle."""

from __future__ import annotations

import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..common.advice import kubectl
from ..common.kubernetes import ACTION_LABEL, KubernetesError, Object, Release, created, name_of
from ..common.polling import poll

# The invoker cuts a pod's name at 63 characters, and then removes trailing hyphens
_TRUNCATED = 62


@dataclass(frozen=True)
class Cutoffs:
    """Which NameNodes are outdated.

    Attributes:
        prefix: name of the actions without the deployment number.
        count: number of deployments. NameNodes of higher ones are outdated.
        updated: when each deployment's action was updated, in seconds since 1970. Older NameNodes are outdated.
    """

    prefix: str
    count: int
    updated: Mapping[int, float]

    def is_outdated(self, pod: Object) -> bool:
        """Whether an action's pod is an outdated NameNode.

        With the scheduler, only a pod's name shows its action. A pod with a truncated name is therefore compared with
        the latest update of any deployment.
        """
        if len(name_of(pod)) >= _TRUNCATED:
            return created(pod) < max(self.updated.values(), default=0)
        number = deployment_of(pod, self.prefix)
        return number is not None and (number >= self.count or created(pod) < self.updated.get(number, 0))


def deployment_of(pod: Object, prefix: str) -> int | None:
    """Return the deployment number of an action's pod, or None. A label is read if the pod's name is truncated."""
    if len(name_of(pod)) >= _TRUNCATED:
        action, pattern = pod["metadata"].get("labels", {}).get("openwhisk/action", ""), f"^{re.escape(prefix)}"
    else:
        action, pattern = name_of(pod), "-whisksystem-" + re.sub(r"\W", "", prefix).replace("_", "-").lower()
    found = re.search(f"{pattern}(0|[1-9][0-9]*)$", action)
    return int(found[1]) if found else None


def cutoffs_of(prefix: str, count: int, deployments: Sequence[Object], invokers: Sequence[Object]) -> Cutoffs:
    """Return the cutoffs of the registered deployments.

    A NameNode stops with its invoker, as after a change of the image, so no cutoff precedes the oldest invoker.

    Args:
        deployments: as `whisk_deployments` returns them.
        invokers: the invokers' pods.
    """
    oldest = min(map(created, invokers), default=0)
    updated = {int(one["name"].removeprefix(prefix)): max(one["updated"] / 1000, oldest) for one in deployments}
    return Cutoffs(prefix, count, updated)


def stop_outdated(
    release: Release, prefix: str, count: int, deployments: Sequence[Object], timeout: float, check_mode: bool
) -> tuple[list[str], list[float]]:
    """Delete the pods of outdated NameNodes, and wait until they are gone.

    Returns:
        The names of the pods, and the earliest possible start time of a live NameNode: one time for each deployment,
        and a last one for all surplus deployments.

    Raises:
        KubernetesError: a request failed, or a pod was not deleted in time.
    """
    cutoffs = cutoffs_of(prefix, count, deployments, release.select("pods", f"name={release.name}-invoker"))

    now = time.time()
    outdated = {pod["metadata"]["uid"]: pod for pod in action_pods(release) if cutoffs.is_outdated(pod)}
    if outdated and not check_mode:
        for pod in outdated.values():
            release.delete_pod(pod)
        left = poll(
            lambda: [name_of(pod) for pod in action_pods(release) if pod["metadata"]["uid"] in outdated],
            lambda names: not names,
            timeout,
        )
        if left:
            raise KubernetesError(
                f"{', '.join(left)} still existed {timeout:g} s after deletion, expected outdated NameNodes to stop; "
                f"check their nodes with {kubectl(release.kubeconfig, 'get nodes')}, and run again"
            )
    return sorted(map(name_of, outdated.values())), [*(cutoffs.updated.get(number, 0) for number in range(count)), now]


def action_pods(release: Release) -> list[Object]:
    """The pods that the invokers have started for actions."""
    return release.select("pods", action_pod_selector(release.name))


def action_pod_selector(release: str) -> str:
    """The label selector of the pods that the invokers of a release have created."""
    return f"{ACTION_LABEL}=true,release={release}"
