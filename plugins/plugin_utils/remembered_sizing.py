# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the sizing of a deployment from AWS for the inventory plugin."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ..module_utils.aws.deployment.kinds import Owner, Resource
from ..module_utils.aws.deployment.listing import list_resources
from ..module_utils.aws.sizing.live import KINDS, live_sizing
from ..module_utils.aws.sizing.tags import Sizing, decode, sizing_tags
from ..module_utils.common.advice import file_advice
from ..module_utils.common.aws_calls import call
from ..module_utils.file_system import hadoop_files
from ..module_utils.ndb import config_file


def read_sizing(
    connect: Callable[[str], Any], owner: Owner, default: Callable[[str, str], Any], state_dir: Path | None
) -> tuple[Sizing, dict[str, str]]:
    """The sizing, and the security group's tags. Without sizing tags it is that of the deployment's resources.

    Args:
        connect: returns the boto3 client of a service.
        owner: the deployment.
        default: returns the default of a setting for a size.
        state_dir: the deployment's state directory, whose files show what AWS does not.

    Raises:
        AnsibleAWSError: AWS cannot be queried.
        ValueError: a tag or a file cannot be read.
    """
    ec2 = connect("ec2")
    groups = list_resources({"ec2": ec2}, ["security_groups"], owner)["security_groups"]
    tags = {key: value for group in groups for key, value in group["tags"].items()}
    if sizing_tags(tags) or not groups:
        return decode(tags), tags
    resources = list_resources({"ec2": ec2, "eks": connect("eks"), "autoscaling": connect("autoscaling")}, KINDS, owner)
    live = live_sizing(resources, partial(_template_of, ec2), default)
    return (live | _saved_sizing(state_dir) if live and state_dir else live), tags


def _saved_sizing(state_dir: Path) -> Sizing:
    """The numbers of NameNode deployments and replicas in the configurations that the last run saved."""
    found: Sizing = {}
    for name, file, read in (
        ("lambdafs_namenode_deployments", state_dir / "namenode" / "hdfs-site.xml", _deployments),
        ("lambdafs_ndb_replicas", state_dir / "ndb_config.ini", _replicas),
    ):
        try:
            if file.exists() and (value := read(file.read_text(encoding="utf-8"))):
                found[name] = int(value)
        except (OSError, ValueError) as error:
            advice = file_advice(error, f"restore it, or move it away and set {name}")
            raise ValueError(f"{file} cannot be read ({error}): {advice}") from None
    return found


def _deployments(hdfs_site: str) -> str | None:
    return hadoop_files.parse(hdfs_site, "xml").get("serverless.deployments.max")


def _replicas(config: str) -> str | None:
    return dict(config_file.sections(config)).get("ndbd default", {}).get("noofreplicas")


def _template_of(ec2: Any, group: Resource) -> Mapping[str, Any]:
    template = group.get("launch_template")
    if not template:
        return {}
    version = {"LaunchTemplateId": template["launch_template_id"], "Versions": [template.get("version") or "$Default"]}
    (found,) = call(ec2, "describe_launch_template_versions", **version)["LaunchTemplateVersions"]
    return dict(found["LaunchTemplateData"])
