# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists every resource of a deployment that gets `lambdafs_tags`, with its tags."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.tagging import ansible_dict_to_tag_filter_dict

from ..aws.deployment.kinds import KINDS, KINDS_BY_NAME, Kind, Resource, belongs_to, tags_of, to_resource
from ..aws.deployment.listing import CachingClient, list_items, list_kind, owner_of
from ..aws.deployment.services import LISTERS
from ..common.aws_calls import call
from ..common.aws_resources import has_tags
from ..common.consistency import each_existing
from ..deadline.resources import DURATION_TAG, Resources
from ..scaling.groups import read_all_pages
from . import requests as apis


@dataclass(frozen=True)
class Tagged:
    """A resource. The collection itself sets the tags with the `reserved` names on it."""

    api: apis.Api
    identifier: str
    tags: apis.Tags
    reserved: tuple[str, ...] = ()


class Listing:
    """Its methods raise AnsibleAWSError if AWS refuses a request.

    Args:
        task: the module _deployment_tags.
    """

    def __init__(self, task: Any) -> None:
        self._task, self._owner = task, owner_of(task)
        services = ("autoscaling", "ec2", "eks", "elb", "iam", "ssm")
        self._clients = {service: CachingClient(task.client(service)) for service in services}

    def sources(self) -> dict[str, Callable[[], Iterator[Tagged]]]:
        """A function for each kind of resource, by its label."""
        by_service = {"ec2": self._ec2, "eks": self._eks}
        return {
            **{
                kind.label: partial(by_service[kind.service], kind)
                for kind in KINDS
                if kind.service in by_service and not kind.mark and not kind.name.startswith("guardduty_")
            },
            "Auto Scaling group": self._groups,
            "IAM role": self._roles,
            "OIDC provider": self._providers,
            "server certificate": self._certificates,
            "load balancer": self._load_balancers,
            "parameter": self._parameters,
            "state machine": self._state_machines,
        }

    def resources(self, name: str) -> list[Resource]:
        """The resources of a kind. Unlike list_kind(), with the instances and volumes of EKS nodes."""
        kind = KINDS_BY_NAME[name]
        if name in LISTERS:
            return list_kind(self._clients, kind, self._owner)
        items = list_items(self._clients, kind, ansible_dict_to_tag_filter_dict(self._owner))
        found = (to_resource(kind, item) for item in items)
        return [one for one in found if belongs_to(one, self._owner) and one.get("state") not in kind.gone]

    def _ec2(self, kind: Kind) -> Iterator[Tagged]:
        for one in self.resources(kind.name):
            yield Tagged(apis.EC2, one["id"], one["tags"])

    def _eks(self, kind: Kind) -> Iterator[Tagged]:
        for one in self.resources(kind.name):
            if one.get("is_tagged", True):
                yield Tagged(apis.EKS, one["id"], one["tags"])

    def _groups(self) -> Iterator[Tagged]:
        for one in self.resources("auto_scaling_groups"):
            yield Tagged(apis.AUTO_SCALING, one["auto_scaling_group_name"], one["tags"])

    def _roles(self) -> Iterator[Tagged]:
        def describe(name: str) -> Tagged:
            tags = tags_of(call(self._clients["iam"], "list_role_tags", RoleName=name))
            return Tagged(apis.ROLE, name, tags, (DURATION_TAG,))

        yield from each_existing(describe, (one["role_name"] for one in self.resources("iam_roles")))

    def _providers(self) -> Iterator[Tagged]:
        for one in self.resources("oidc_providers"):
            yield Tagged(apis.OIDC_PROVIDER, one["id"], one["tags"], ("Region",))

    def _certificates(self) -> Iterator[Tagged]:
        def describe(name: str) -> Tagged:
            found = call(self._clients["iam"], "list_server_certificate_tags", ServerCertificateName=name)
            return Tagged(apis.CERTIFICATE, name, tags_of(found))

        names = (one["server_certificate_name"] for one in self.resources("server_certificates"))
        yield from each_existing(describe, names)

    def _load_balancers(self) -> Iterator[Tagged]:
        for one in self.resources("load_balancers"):
            if has_tags(one, self._owner):
                yield Tagged(apis.LOAD_BALANCER, one["id"], one["tags"])

    def _parameters(self) -> Iterator[Tagged]:
        ssm, path = self._clients["ssm"], self._task.params["parameter_path"]
        for page in read_all_pages(ssm, "get_parameters_by_path", {"Path": path, "Recursive": True}) if path else []:
            for name in (one["Name"] for one in page["Parameters"]):
                found = call(ssm, "list_tags_for_resource", ResourceType="Parameter", ResourceId=name)
                yield Tagged(apis.PARAMETER, name, tags_of({"Tags": found.get("TagList")}))

    def _state_machines(self) -> Iterator[Tagged]:
        deadline = Resources(self._task)
        machine = deadline.machine() if deadline.has_own_role else None
        if machine and has_tags(machine, self._owner):
            yield Tagged(apis.STATE_MACHINE, machine["stateMachineArn"], machine["tags"])
