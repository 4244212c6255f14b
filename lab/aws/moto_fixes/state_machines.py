"""Makes moto's interpreter of state machines behave like Step Functions.

SDK tasks call the lab's API with the machine's role, and use PascalCase for parameters, results and errors.
"""

from __future__ import annotations

import json
import os
from functools import cache
from typing import Any

import boto3
from botocore.config import Config
from jsonpath_ng.ext.parser import parse
from moto.core import DEFAULT_ACCOUNT_ID
from moto.iam.models import iam_backends
from moto.stepfunctions.parser.asl.component.common.error_name.custom_error_name import CustomErrorName
from moto.stepfunctions.parser.asl.component.common.error_name.error_name import ErrorName
from moto.stepfunctions.parser.asl.component.common.string import string_expression
from moto.stepfunctions.parser.asl.component.intrinsic.argument import argument
from moto.stepfunctions.parser.asl.component.state.exec.state_task.service import state_task_service_aws_sdk as sdk
from moto.stepfunctions.parser.asl.utils.json_path import NoSuchJsonPathError
from moto.stepfunctions.parser.backend.execution_worker import ExecutionWorker

from lab.aws.moto_fixes.patching import replace
from lab.aws.policy import Permission, allows
from lab.aws.service_roles import access_key

_compiled = cache(parse)


def _extract(path: str, data: Any) -> Any:
    """A path with a wildcard gives a list, however many values it matches. Any other path gives its value."""
    values = [match.value for match in _compiled(path).find(data)]
    if any(mark in path for mark in ("*", "?", ":", "..")):
        return values
    if not values:
        raise NoSuchJsonPathError(path, data)
    return values[0]


def _renamed(value: Any, shape: Any, *, is_request: bool) -> Any:
    """Convert member names from or to PascalCase. A request in another spelling raises KeyError."""
    if shape.type_name == "list" and isinstance(value, list):
        return [_renamed(item, shape.member, is_request=is_request) for item in value]
    if shape.type_name != "structure":
        return value.isoformat() if shape.type_name == "timestamp" and not is_request else value
    pascal = {name: name[0].upper() + name[1:] for name in shape.members}
    names = {new: old for old, new in pascal.items()} if is_request else pascal
    return {
        names[key]: _renamed(item, shape.members[names[key] if is_request else key], is_request=is_request)
        for key, item in value.items()
    }


def _assume(role_arn: str, machine_arn: str) -> str:
    """The access key of a role that trusts the state machine."""
    source = Permission("sts:AssumeRole", "*", {"aws:SourceArn": machine_arn, "aws:SourceAccount": DEFAULT_ACCOUNT_ID})
    for role in list(iam_backends[DEFAULT_ACCOUNT_ID]["aws"].roles.values()):
        statements = json.loads(role.assume_role_policy_document)["Statement"] if role.arn == role_arn else []
        trust = [
            one | {"Resource": "*"} for one in statements if one["Principal"] == {"Service": "states.amazonaws.com"}
        ]
        if allows({"Statement": trust}, source):
            return access_key(role)
    raise PermissionError(f"The principal states.amazonaws.com is not authorized to assume the role {role_arn}")


@cache
def _client(service: str, region: str, key: str) -> Any:
    session: Any = boto3.Session(key, "lab", region_name=region)
    endpoint = f"http://127.0.0.1:{os.environ['MOTO_PORT']}"
    return session.client(service, endpoint_url=endpoint, config=Config(retries={"total_max_attempts": 1}, proxies={}))


def _call(self: Any, env: Any, resource_runtime_part: Any, normalised_parameters: Any, state_credentials: Any) -> None:
    key = _assume(state_credentials.role_arn, env.states.context_object.context_object_data["StateMachine"]["Id"])
    client = _client(self._get_boto_service_name(), resource_runtime_part.region, key)
    method = self._get_boto_service_action()
    model = client.meta.service_model.operation_model(client.meta.method_to_api_mapping[method])
    response = getattr(client, method)(**_renamed(normalised_parameters, model.input_shape, is_request=True))
    del response["ResponseMetadata"]
    env.stack.append(_renamed(response, model.output_shape, is_request=False) if response else {})


def apply() -> None:
    """Patch the interpreter."""
    replace(sdk.StateTaskServiceAwsSdk, "_eval_service_task", _call)
    sdk._SERVICE_ERROR_NAMES.update(autoscaling="AutoScaling", ec2="Ec2", eks="Eks")
    # moto rejects States.DataLimitExceeded in a handler, and every predefined error that leaves a branch
    replace(CustomErrorName, "__init__", ErrorName.__init__)
    for module in (string_expression, argument):
        replace(module, "extract_json", _extract)

    # moto creates the environment in the execution's thread, and cannot abort the execution until then
    def start(self: Any) -> None:
        self.env = create_environment(self)
        start_thread(self)

    create_environment = replace(ExecutionWorker, "_get_evaluation_environment", lambda self: self.env)
    start_thread = replace(ExecutionWorker, "start", start)
