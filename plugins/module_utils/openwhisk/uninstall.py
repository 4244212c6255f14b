# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes a deployment from a Kubernetes cluster that the user runs.

The objects are deleted through the Kubernetes API. `helm uninstall` would need Helm's record, wait for nodes that are
down, and delete the Secrets that prove ownership while action pods, claims and logs still exist.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from ..common.advice import kubectl
from ..common.kubernetes import KEEPER, KubernetesError, Object, Release, is_node_ready, name_of
from ..common.polling import poll
from ..helm.node_volumes import installed_volumes, place_of
from .identity import Deployment
from .log_removal import log_directory, may_have_logs, remove_logs
from .objects import Found, list_objects
from .volume_directory import directory_of, remove_directory


@dataclass
class Removal:
    """The result of an uninstall: descriptions of what was removed, or would be in check mode, and of what remains."""

    removed: list[str] = field(default_factory=list)
    remaining: list[str] = field(default_factory=list)
    volumes: list[Mapping[str, str]] = field(default_factory=list)
    """The entries of the record's `volumes` that still exist."""


def uninstall(release: Release, deployment: Deployment, keeper: Object, timeout: float, check_mode: bool) -> Removal:
    """Remove what the deployment provably created. Any later run finishes an interrupted one.

    Args:
        keeper: the log keeper's DaemonSet.
        timeout: seconds for each wait.

    Raises:
        KubernetesError: a request failed, or an object was not deleted in time.
    """
    namespace = release.get(f"/api/v1/namespaces/{release.namespace}")
    is_owned = deployment.owns(release)
    objects, unknown = list_objects(release)
    of_release = [one for one in objects if one.belongs_to(release)]
    own = of_release if is_owned else []
    others = [one for one in objects if one.is_namespaced and not one.is_automatic and one not in own]
    result = Removal(sorted(str(one) for one in own if not one.is_automatic))
    if of_release and not is_owned:
        result.remaining.append(f"the release {release.name}, because it does not have this deployment's keys")
    node_volumes = installed_volumes(release)
    result.remaining += _retained_volumes(release, own, [name_of(one) for one in node_volumes])
    places = list((deployment.record or {}).get("volumes", []))
    for volume in node_volumes if is_owned else []:
        entry = {key: place_of(volume)[key] for key in ("node", "directory")}
        places += [] if entry in places else [entry]

    nodes = {name_of(node): is_node_ready(node) for node in release.select("/api/v1/nodes", "")}
    if own and not check_mode:
        _delete_all_but_secrets(release, own, [name for name, is_up in nodes.items() if not is_up], timeout)

    obstacle = "the release that may use them stays" if of_release and not is_owned else ""
    for place in places:
        reason = obstacle or {True: "", False: "it is down", None: "it has left the cluster"}[nodes.get(place["node"])]
        found_at = f"OpenWhisk's volumes in {place['directory']} on node {place['node']}"
        if place["directory"] != directory_of(deployment.key, release.namespace, release.name):
            result.volumes.append(place)
            result.remaining.append(
                f"{place['directory']} on node {place['node']}, because its name is not that of this release's volumes"
            )
        elif failure := reason or ("" if check_mode else remove_directory(release, keeper, place, timeout)):
            result.volumes.append(place)
            result.remaining.append(f"{found_at}, because {failure}; they hold API keys, so delete them there")
        else:
            result.removed.append(found_at)

    logs = {name: "it is down" for name, is_up in nodes.items() if not is_up}
    with_logs = [name for name, is_up in nodes.items() if is_up and may_have_logs(release, name)]
    if not is_owned or any(one.kind == "DaemonSet" and name_of(one.item).endswith(KEEPER) for one in others):
        logs |= dict.fromkeys(with_logs, "they may be those of another deployment")
    elif not check_mode:
        logs |= remove_logs(release, keeper, with_logs, timeout)
    result.removed += [f"the logs in {log_directory(release)} on node {name}" for name in with_logs if name not in logs]
    result.remaining += [
        f"any NameNode logs in {log_directory(release)} on node {name}, because {reason}; they can hold the NDB "
        "password, so delete them there"
        for name, reason in sorted(logs.items())
    ]

    if not check_mode:
        # The Secrets prove ownership to a later run, so they are deleted last, and the one with the API key last of all
        order = (f"{release.name}-nginx", f"{release.name}-whisk.auth")
        secrets = [one for one in own if one.kind == "Secret"]
        for one in sorted(secrets, key=lambda one: [name_of(one.item) == name for name in reversed(order)]):
            release.delete(one.path, one.item)

    if namespace is None:
        return result
    if reason := _why_namespace_stays(deployment.has_created_namespace(release), others, unknown):
        result.remaining.append(f"the namespace {release.namespace}, because {reason}")
    else:
        found = Found("Namespace", "/api/v1/namespaces", namespace)
        result.removed.append(str(found))
        if not check_mode:
            release.delete(found.path, namespace)
            _wait_until_gone(release, [found], timeout)
    return result


def _delete_all_but_secrets(release: Release, own: Sequence[Found], down: Sequence[str], timeout: float) -> None:
    objects = [one for one in own if one.kind not in ("PersistentVolumeClaim", "Pod", "Secret")]
    for one in objects:
        release.delete(one.path, one.item, propagationPolicy="Background")

    # The deletion is repeated, because invokers create pods and StatefulSets recreate claims until they have stopped
    def delete_all(kind: str) -> list[Found]:
        path = f"{kind.lower()}s"
        found = [one for item in release.select(path, "") if (one := Found(kind, path, item)).belongs_to(release)]
        for one in found:
            if one.item["spec"].get("nodeName") in down:  # no kubelet would confirm the deletion
                release.delete(path, one.item, gracePeriodSeconds=0)
            elif not one.item["metadata"].get("deletionTimestamp"):
                release.delete(path, one.item)
        return found

    for kind in ("Pod", "PersistentVolumeClaim"):
        if left := poll(partial(delete_all, kind), lambda found: not found, timeout):
            raise _still_there(release, left, timeout)
    _wait_until_gone(release, objects, timeout)


def _wait_until_gone(release: Release, objects: Sequence[Found], timeout: float) -> None:
    def read() -> list[Found]:
        return [one for one in objects if release.get(f"{one.path}/{name_of(one.item)}")]

    if left := poll(read, lambda found: not found, timeout):
        raise _still_there(release, left, timeout)


def _still_there(release: Release, left: Sequence[Found], timeout: float) -> KubernetesError:
    first = f"{left[0].kind.lower()} {name_of(left[0].item)} --namespace {release.namespace}"
    return KubernetesError(
        f"{', '.join(map(str, left))} still existed {timeout:g} s after deletion, expected Kubernetes to remove them: "
        f"see {kubectl(release.kubeconfig, f'describe {first}')}, and run again"
    )


def _retained_volumes(release: Release, own: Sequence[Found], on_node: Sequence[str]) -> Iterator[str]:
    for claim in own:
        if claim.kind == "PersistentVolumeClaim" and (name := claim.item["spec"].get("volumeName")):
            volume = release.get(f"/api/v1/persistentvolumes/{name}")
            if volume and name not in on_node and volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain":
                yield f"the PersistentVolume {name} of {name_of(claim.item)}, because its reclaim policy is Retain"


def _why_namespace_stays(is_created: bool, others: Sequence[Found], unknown: Sequence[str]) -> str:
    if not is_created:
        return "nothing proves that this deployment created it"
    if others:
        return f"it also holds {', '.join(sorted(map(str, others)))}"
    return f"its objects of {', '.join(unknown)} could not be listed" if unknown else ""
