# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Launches planned instances. amazon.aws.ec2_instance would retry a capacity shortage for minutes, for each of them."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.common.dict_transformations import snake_dict_to_camel_dict
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.tagging import boto3_tag_specifications
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws._shortage import CODE, shortage
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.common import call, code_of, without_empty


def launch_missing(module: Any) -> dict[str, Any]:
    """Launch the instances up to the first that fails, and return the module's result."""
    ec2 = module.client("ec2")
    lines, failure = [], {}
    for wanted in module.params["instances"]:
        try:
            if not module.check_mode:
                _launch(ec2, wanted, module.params)
        except AnsibleAWSError as error:
            failure = {"failed": True, "msg": f"Could not launch {wanted['name']}: {error}"}
            break
        lines.append(f"{wanted['name']}: {wanted['instance_type']} of {wanted['image_id']}\n")
    return {"changed": bool(lines), "diff": {"before": "", "after": "".join(lines)}, **failure}


def _launch(ec2: Any, wanted: Mapping[str, Any], params: Mapping[str, Any]) -> None:
    interface = {
        "DeviceIndex": 0,
        "SubnetId": wanted["subnet_id"],
        "PrivateIpAddress": wanted["private_ip_address"] or None,
        "AssociatePublicIpAddress": True,
        "Groups": [params["security_group_id"]],
        "DeleteOnTermination": True,
    }
    tags = {key: str(value) for key, value in {**params["tags"], **wanted["tags"]}.items()}
    request = {
        "ClientToken": uuid.uuid4().hex,
        "MinCount": 1,
        "MaxCount": 1,
        "ImageId": wanted["image_id"],
        "InstanceType": wanted["instance_type"],
        "KeyName": params["key_name"],
        "NetworkInterfaces": [without_empty(interface)],
        "BlockDeviceMappings": snake_dict_to_camel_dict(wanted["volumes"], capitalize_first=True) or None,
        "MetadataOptions": {"HttpEndpoint": "enabled", "HttpTokens": "required"},
        "TagSpecifications": boto3_tag_specifications(tags, ["volume", "instance"]),
    }
    try:
        call(ec2, "run_instances", **without_empty(request))
    except AnsibleAWSError as error:
        if code_of(error) != CODE:
            raise
        (subnet,) = call(ec2, "describe_subnets", SubnetIds=[wanted["subnet_id"]])["Subnets"]
        raise AnsibleAWSError(shortage(wanted["instance_type"], subnet["AvailabilityZone"], tags)) from None
