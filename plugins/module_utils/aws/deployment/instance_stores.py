# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which instances may have an instance store, which a stop erases."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ...common.aws_calls import call
from .kinds import Resource


def with_instance_stores(ec2: Any, instances: Sequence[Resource]) -> list[Resource]:
    """The instances, each with `has_instance_store`, which is true unless EC2 reports otherwise."""
    names = sorted({instance["instance_type"] for instance in instances})
    try:
        types = call(ec2, "describe_instance_types", InstanceTypes=names)["InstanceTypes"]
    except AnsibleAWSError:
        types = []
    ebs_only = {one["InstanceType"] for one in types if one.get("InstanceStorageSupported") is False}
    return [{**one, "has_instance_store": one["instance_type"] not in ebs_only} for one in instances]
