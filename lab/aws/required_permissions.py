"""The IAM permissions that a request requires: for its action, and for what AWS does on the caller's behalf."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Any
from urllib.parse import parse_qsl, unquote

import botocore.session
from moto.autoscaling.models import autoscaling_backends
from moto.core import DEFAULT_ACCOUNT_ID
from moto.elb.models import elb_backends
from moto.iam.models import iam_backends

from lab.aws.api import ApiRequest
from lab.aws.ec2_permissions import ec2_permissions, launch_permissions
from lab.aws.moto_fixes import eks_store, step_functions
from lab.aws.policy import Permission, request_tags, resource_tags

Parameters = Mapping[str, Any]
Rule = Callable[[ApiRequest, Parameters], Iterator[Permission]]

_IAM_KINDS = {
    "RoleName": ("role", "roles"),
    "InstanceProfileName": ("instance-profile", "instance_profiles"),
    "ServerCertificateName": ("server-certificate", "certificates"),
}
_EKS_PARTS = {"addonName": "addon", "nodegroupName": "nodegroup", "principalArn": "access-entry"}
_SERVICE_LINKED = "arn:aws:iam::{}:role/aws-service-role/{}/AWSServiceRole"


def parameters_of(query: str, body: bytes) -> dict[str, Any]:
    """The parameters of a request, in any of the AWS protocols."""
    text = body.decode("utf-8", errors="replace")
    if text.startswith("{"):
        return {**dict(parse_qsl(query)), **json.loads(text)}
    return {**dict(parse_qsl(query)), **dict(parse_qsl(text))}


def required_permissions(request: ApiRequest, parameters: Parameters) -> list[Permission]:
    """The permissions that a request needs; none for actions that are always allowed."""
    if request.service == "sts":
        return []
    rules: Mapping[str, Rule] = {
        "autoscaling": _autoscaling,
        "ec2": _ec2,
        "eks": _eks,
        "elasticloadbalancing": _load_balancing,
        "iam": _iam,
        "logs": _logs,
        "s3": _s3,
        "ssm": _ssm,
        "states": _states,
    }
    return list(rules.get(request.service, _plain)(request, parameters))


def _plain(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    yield Permission(f"{request.service}:{request.action}")


def _members(parameters: Parameters) -> dict[str, str]:
    """The tags of a request to IAM or Auto Scaling."""
    keys = (name for name in parameters if re.fullmatch(r"Tags\.member\.\d+\.Key", name))
    return {parameters[name]: parameters.get(f"{name.removesuffix('Key')}Value", "") for name in keys}


def _arn(request: ApiRequest, resource: str) -> str:
    return f"arn:aws:{request.service}:{request.region}:{DEFAULT_ACCOUNT_ID}:{resource}"


def _create_linked_role(service: str) -> Permission:
    """The permission to create a service-linked role, which a service does on its first use in an account."""
    name = f"{service}.amazonaws.com"
    resource = _SERVICE_LINKED.format(DEFAULT_ACCOUNT_ID, name)
    return Permission("iam:CreateServiceLinkedRole", resource, {"iam:AWSServiceName": name})


def _pass_role(arn: str, service: str) -> Permission:
    return Permission("iam:PassRole", arn, {"iam:PassedToService": f"{service}.amazonaws.com"})


def _ec2(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    return ec2_permissions(request.action, request.region, parameters)


def _autoscaling(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    groups = autoscaling_backends[DEFAULT_ACCOUNT_ID][request.region].autoscaling_groups
    names = {value for key, value in parameters.items() if key == "AutoScalingGroupName" or key.endswith(".ResourceId")}
    if request.action.startswith("Describe") or not names:
        yield Permission(f"autoscaling:{request.action}")
        return
    for name in sorted(names):
        tags = {tag["Key"]: tag["Value"] for tag in groups[name].tags} if name in groups else {}
        arn = _arn(request, f"autoScalingGroup:*:autoScalingGroupName/{name}")
        context = resource_tags(tags) | request_tags(_members(parameters))
        context |= {"autoscaling:MaxSize": parameters["MaxSize"]} if "MaxSize" in parameters else {}
        yield Permission(f"autoscaling:{request.action}", arn, context)
        if request.action == "CreateAutoScalingGroup" and _members(parameters):
            yield Permission("autoscaling:CreateOrUpdateTags", arn, context)
    if request.action == "CreateAutoScalingGroup":
        yield _create_linked_role("autoscaling")
    template = parameters.get("LaunchTemplate.LaunchTemplateId") or parameters.get("LaunchTemplate.LaunchTemplateName")
    if template:
        subnets = [subnet for subnet in parameters.get("VPCZoneIdentifier", "").split(",") if subnet]
        yield from launch_permissions(request.region, template, subnets)


def _load_balancing(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    name = parameters.get("LoadBalancerName") or parameters.get("LoadBalancerNames.member.1")
    if request.action.startswith("Describe") or not name:
        yield from _plain(request, parameters)
        return
    found = elb_backends[DEFAULT_ACCOUNT_ID][request.region].load_balancers.get(name)
    tags = resource_tags(found.tags if found else {})
    yield Permission(f"{request.service}:{request.action}", _arn(request, f"loadbalancer/{name}"), tags)


def _s3(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    """Requests in path style, as clients send them to an endpoint that is an address."""
    method, _, path = request.action.partition(" /")
    bucket, _, key = path.partition("/")
    if key:
        on_upload = {"DELETE": "AbortMultipartUpload", "GET": "ListMultipartUploadParts"}
        on_object = {"DELETE": "DeleteObject", "GET": "GetObject", "HEAD": "GetObject"}
        action = (on_upload if "uploadId" in parameters else on_object).get(method, "PutObject")
        yield Permission(f"s3:{action}", f"arn:aws:s3:::{bucket}/{key}")
    else:
        action = {"DELETE": "DeleteBucket", "GET": "ListBucket", "HEAD": "ListBucket"}.get(method, "CreateBucket")
        yield Permission(f"s3:{action}", f"arn:aws:s3:::{bucket}")


@cache
def _eks_operations() -> list[tuple[str, re.Pattern[str], str]]:
    """Method, path and name of every operation of EKS, the longest paths first: ARNs in a path have slashes."""
    model = botocore.session.get_session().get_service_model("eks")
    found = []
    for name in model.operation_names:
        http = model.operation_model(name).http
        path = re.escape(http["requestUri"].partition("?")[0])
        path = re.sub(r"\\{(\w+Arn)\\}", r"(?P<\1>.+)", path)
        found.append((http["method"], re.compile(re.sub(r"\\{(\w+)\\}", r"(?P<\1>[^/]+)", path)), name))
    return sorted(found, key=lambda operation: -len(operation[1].pattern))


def _eks(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    method, _, path = request.action.partition(" ")
    action, places = next(
        (name, {key: unquote(value) for key, value in match.groupdict().items()})
        for verb, pattern, name in _eks_operations()
        if verb == method and (match := pattern.fullmatch(path))
    )
    arn, tags = _eks_resource(request, places)
    given = request_tags(parameters.get("tags") or {})
    yield Permission(f"eks:{action}", arn, resource_tags(tags) | given)
    if given and action.startswith("Create"):
        new = {"clusterName": places.get("clusterName") or places.get("name") or parameters["name"]}
        new |= {key: parameters[key] for key in _EKS_PARTS if key in parameters}
        arn, tags = _eks_resource(request, new)
        yield Permission("eks:TagResource", arn, resource_tags(tags) | given)
    if template := parameters.get("launchTemplate"):
        yield from launch_permissions(
            request.region, template.get("id") or template["name"], parameters.get("subnets", [])
        )
    if action == "CreateCluster":
        yield _pass_role(parameters["roleArn"], "eks")
        yield _create_linked_role("eks")
    if action == "CreateNodegroup":
        yield _pass_role(parameters["nodeRole"], "eks")
        yield _create_linked_role("eks-nodegroup")
    if parameters.get("serviceAccountRoleArn"):
        yield _pass_role(parameters["serviceAccountRoleArn"], "eks")


def _eks_resource(request: ApiRequest, places: Mapping[str, str]) -> tuple[str, Mapping[str, str]]:
    """ARN and tags of the resource in a request's path."""
    clusters = eks_store.clusters(DEFAULT_ACCOUNT_ID, request.region)
    everything = [shown for cluster in clusters for shown in eks_store.tagged(cluster)]
    name = places.get("clusterName") or places.get("name")
    part = next((key for key in _EKS_PARTS if key in places), None)
    if part:
        arn = _arn(request, f"{_EKS_PARTS[part]}/{name}/{places[part]}/*")
        found = [one for one in everything if one.get("clusterName") == name and one.get(part) == places[part]]
    else:
        arn = places.get("resourceArn") or (_arn(request, f"cluster/{name}") if name else "*")
        found = [one for one in everything if eks_store.arn_of(one) == arn]
    return (eks_store.arn_of(found[0]), found[0].get("tags") or {}) if found else (arn, {})


def _iam(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    backend = iam_backends[DEFAULT_ACCOUNT_ID]["aws"]
    resource, given = _iam_arn(parameters), _members(parameters)
    creates = request.action.startswith(("Create", "Upload"))
    provider = backend.open_id_providers.get(resource)
    tags = given if creates else {tag["Key"]: tag["Value"] for tag in provider.tags.values()} if provider else {}
    role = next((one for one in backend.roles.values() if one.arn == resource), None)
    keys = {
        "iam:PolicyARN": parameters.get("PolicyArn"),
        "iam:PermissionsBoundary": parameters.get("PermissionsBoundary") or (role and role.permissions_boundary_arn),
    }
    context = resource_tags(tags) | request_tags(given) | {key: value for key, value in keys.items() if value}
    yield Permission(f"iam:{request.action}", resource, context)
    if given and creates:
        yield Permission(f"iam:Tag{re.sub(r'^(?:Create|Upload)', '', request.action)}", resource, context)


def _iam_arn(parameters: Parameters) -> str:
    """The ARN of a request's resource. IAM treats an unknown name as having no path."""
    if "OpenIDConnectProviderArn" in parameters:
        return str(parameters["OpenIDConnectProviderArn"])
    if "Url" in parameters:
        return f"arn:aws:iam::{DEFAULT_ACCOUNT_ID}:oidc-provider/{parameters['Url'].removeprefix('https://')}"
    for parameter, (kind, collection) in _IAM_KINDS.items():
        if name := parameters.get(parameter):
            known = getattr(iam_backends[DEFAULT_ACCOUNT_ID]["aws"], collection).values()
            arn = next((str(one.arn) for one in known if str(one.arn).rsplit("/", 1)[-1] == name), None)
            return arn or f"arn:aws:iam::{DEFAULT_ACCOUNT_ID}:{kind}{parameters.get('Path', '/')}{name}"
    return "*"


def _logs(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    name = parameters.get("logGroupName")
    place = f"{request.region}:{DEFAULT_ACCOUNT_ID}"
    yield Permission(f"logs:{request.action}", f"arn:aws:logs:{place}:log-group:{name}:*" if name else "*")


def _states(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    arn = next(
        (parameters[key] for key in ("stateMachineArn", "executionArn", "resourceArn") if key in parameters), "*"
    )
    if request.action == "CreateStateMachine":
        arn = _arn(request, f"stateMachine:{parameters['name']}")
    tags = resource_tags(step_functions.tags_of(DEFAULT_ACCOUNT_ID, request.region, arn))
    yield Permission(f"states:{request.action}", arn, tags)
    if parameters.get("tags"):
        yield Permission("states:TagResource", arn, tags)
    if "roleArn" in parameters:
        yield _pass_role(parameters["roleArn"], "states")


def _ssm(request: ApiRequest, parameters: Parameters) -> Iterator[Permission]:
    place = f"arn:aws:ssm:{request.region}:{DEFAULT_ACCOUNT_ID}:parameter"
    names = parameters.get("Names") or [next(filter(None, map(parameters.get, ("Name", "Path", "ResourceId"))), "*")]
    yield from (Permission(f"ssm:{request.action}", f"{place}{name}") for name in names)
    if parameters.get("Tags"):
        yield Permission("ssm:AddTagsToResource", f"{place}{names[0]}")
