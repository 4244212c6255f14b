# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The requests that set and remove tags, which differ for each AWS service. Nothing here talks to AWS."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from ..common.aws_calls import Call

Tags = Mapping[str, str]


@dataclass(frozen=True)
class Api:
    """How one type of resource is tagged. Both functions take the resource's identifier first."""

    service: str
    tag: Callable[[str, Tags], Call]
    untag: Callable[[str, Sequence[str]], Call]


def _pairs(tags: Tags, **more: object) -> list[dict[str, object]]:
    return [{"Key": name, "Value": value, **more} for name, value in tags.items()]


def _keys(names: Sequence[str], **more: object) -> list[dict[str, object]]:
    return [{"Key": name, **more} for name in names]


def _iam(tag: str, untag: str, parameter: str) -> Api:
    return Api(
        "iam",
        lambda one, tags: Call(tag, {parameter: one, "Tags": _pairs(tags)}),
        lambda one, names: Call(untag, {parameter: one, "TagKeys": names}),
    )


def _untag_resource(arn: str, names: Sequence[str]) -> Call:
    return Call("untag_resource", {"resourceArn": arn, "tagKeys": names})


_GROUP = {"ResourceType": "auto-scaling-group"}
_PARAMETER = {"ResourceType": "Parameter"}

EC2 = Api(
    "ec2",
    lambda one, tags: Call("create_tags", {"Resources": [one], "Tags": _pairs(tags)}),
    lambda one, names: Call("delete_tags", {"Resources": [one], "Tags": _keys(names)}),
)
AUTO_SCALING = Api(
    "autoscaling",
    lambda one, tags: Call(
        "create_or_update_tags", {"Tags": _pairs(tags, ResourceId=one, PropagateAtLaunch=False, **_GROUP)}
    ),
    lambda one, names: Call("delete_tags", {"Tags": _keys(names, ResourceId=one, **_GROUP)}),
)
EKS = Api("eks", lambda one, tags: Call("tag_resource", {"resourceArn": one, "tags": tags}), _untag_resource)
ROLE = _iam("tag_role", "untag_role", "RoleName")
CERTIFICATE = _iam("tag_server_certificate", "untag_server_certificate", "ServerCertificateName")
OIDC_PROVIDER = _iam("tag_open_id_connect_provider", "untag_open_id_connect_provider", "OpenIDConnectProviderArn")
LOAD_BALANCER = Api(
    "elb",
    lambda one, tags: Call("add_tags", {"LoadBalancerNames": [one], "Tags": _pairs(tags)}),
    lambda one, names: Call("remove_tags", {"LoadBalancerNames": [one], "Tags": _keys(names)}),
)
PARAMETER = Api(
    "ssm",
    lambda one, tags: Call("add_tags_to_resource", {"ResourceId": one, "Tags": _pairs(tags), **_PARAMETER}),
    lambda one, names: Call("remove_tags_from_resource", {"ResourceId": one, "TagKeys": names, **_PARAMETER}),
)
STATE_MACHINE = Api(
    "stepfunctions",
    lambda one, tags: Call(
        "tag_resource", {"resourceArn": one, "tags": [{"key": name, "value": tags[name]} for name in tags]}
    ),
    _untag_resource,
)
