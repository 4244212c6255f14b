# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Logic of the _ec2_host_keys module: copies host keys from EC2 console output and tags to a known_hosts file."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from pathlib import Path
from typing import Any

with contextlib.suppress(ImportError):  # AnsibleAWSModule reports the missing library
    import botocore.exceptions

from ansible_collections.amazon.aws.plugins.module_utils.botocore import is_boto3_error_code
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ...common.consistency import once_known
from ...common.polling import poll
from ...common.replacement import replace_file
from ...vms.ssh_host_keys import console_key, known_hosts, known_keys
from ..deployment.kinds import Owner, Resource
from ..deployment.listing import connect, list_resources
from .instance_plan import LIVE_STATES

TAG = "SshHostKey"


def keys_in_tags(instances: Iterable[Resource]) -> dict[str, str | None]:
    """The host key from each instance's tag, or None, by instance ID. Terminating instances are skipped."""
    return {one["id"]: one["tags"].get(TAG) for one in instances if one["state"] in LIVE_STATES}


def console_output(client: Any, instance: str) -> str:
    """The latest console output of an instance, or the buffered output if its type supports nothing else.

    botocore has already decoded the API's base64.
    """
    try:
        answer = client.get_console_output(InstanceId=instance, Latest=True)
    except is_boto3_error_code("UnsupportedOperation"):
        answer = client.get_console_output(InstanceId=instance)
    output: str = answer.get("Output", "")
    return output


def read_console_keys(client: Any, instances: list[str], timeout: float) -> dict[str, str]:
    """Host keys from the consoles of `instances`; those not shown within `timeout` seconds are missing."""
    found_keys: dict[str, str] = {}

    def read() -> dict[str, str]:
        for instance in instances:
            if instance not in found_keys:
                key = console_key(once_known(console_output, client, instance))
                if key:
                    found_keys[instance] = key
                    tags = [{"Key": TAG, "Value": key}]
                    once_known(client.create_tags, Resources=[instance], Tags=tags)
        return found_keys

    def is_done(found: dict[str, str]) -> bool:
        missing = [instance for instance in instances if instance not in found]
        return not missing or len(_ended(client, missing)) == len(missing)

    return poll(read, is_done, timeout, interval=10)


def _ended(client: Any, instances: list[str]) -> list[str]:
    """A phrase with EC2's reason for each of these instances that it has terminated, as after a Spot interruption."""
    filters = {"instance-id": instances, "instance-state-name": ["shutting-down", "terminated"]}
    answer = client.describe_instances(Filters=[{"Name": name, "Values": values} for name, values in filters.items()])
    return [
        f"{one['InstanceId']} ({one.get('StateReason', {}).get('Message', 'no reason given')})"
        for reservation in answer["Reservations"]
        for one in reservation["Instances"]
    ]


def write(module: AnsibleAWSModule, path: Path, text: str) -> None:
    """Replace the file atomically, readable only by its owner."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    replace_file(path, text.encode("ascii"))
    path.chmod(0o600)


def run(module: AnsibleAWSModule) -> dict[str, Any]:
    """Run the module and return its result."""
    params = module.params
    path = Path(params["path"])
    before = path.read_text(encoding="ascii") if path.exists() else ""
    try:
        instances = params["instances"]
        if instances is None:
            owner = Owner(params["cluster_name"], params["project"])
            instances = list_resources(connect(module, ["instances"]), ["instances"], owner)["instances"]
        tagged = keys_in_tags(instances)
        have = known_keys(before)
        keys = {instance: tag or have.get(instance) for instance, tag in tagged.items()}
        unknown = sorted(instance for instance, key in keys.items() if not key)
        ended = []
        if unknown and not module.check_mode:
            ec2 = connect(module, ["instances"])["ec2"]
            keys.update(read_console_keys(ec2, unknown, params["timeout"]))
            unseen = [instance for instance in unknown if not keys[instance]]
            ended = _ended(ec2, unseen) if unseen else []
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    except (botocore.exceptions.BotoCoreError, botocore.exceptions.ClientError) as error:
        module.fail_json_aws(error, msg="Could not read the SSH host keys of the VMs")
    after = known_hosts({instance: key for instance, key in keys.items() if key})
    changed = after != before or bool(unknown)
    if after != before and not module.check_mode:
        write(module, path, after)
    if ended:
        module.fail_json(
            msg=f"EC2 has terminated {', '.join(ended)} before its SSH host key was read, expected a running VM: run "
            "again, which replaces it."
        )
    missing = sorted(instance for instance, key in keys.items() if not key)
    if missing and not module.check_mode:
        module.fail_json(
            msg=f"Found no SSH host key in the console output of {', '.join(missing)} within {params['timeout']} "
            "s, expected the block that cloud-init prints on first boot: check the console output, or set "
            "lambdafs_host_keys to first_contact."
        )
    return {
        "changed": changed,
        "learnt": unknown,
        "path": str(path),
        "diff": {"before": before, "after": after, "before_header": str(path), "after_header": str(path)},
    }
