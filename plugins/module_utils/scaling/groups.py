# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads launch templates and Auto Scaling groups, and waits for the groups' instances. `plan` evaluates the data."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from typing import Any

from ansible.module_utils.common.dict_transformations import camel_dict_to_snake_dict
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..aws.deployment.kinds import KINDS_BY_NAME, OWNER_SPEC, Owner, Resource, belongs_to, items_of, to_resource
from ..aws.deployment.listing import THREADS, Clients, connect, list_resources
from ..common.aws_calls import LISTING_TIMEOUT, read_pages, retried
from ..common.consistency import once_known
from ..common.launch_failures import FAILED, MAX_ACTIVITIES, can_pass, lasting_failure, launch_problem, status_message
from ..common.polling import poll
from ..common.spot import MARKET
from .plan import launched_by, waited_for

POLL_INTERVAL = 3.0
GROUPS = "auto_scaling_groups"
TEMPLATES = "launch_templates"
PLACES = ("subnets", "security_groups")


def run(options: Mapping[str, Any], work: Callable[[AnsibleAWSModule], dict[str, Any]]) -> None:
    """Run a read-only module for the groups of a cluster, and exit with the result of `work`."""
    module = AnsibleAWSModule(argument_spec={**OWNER_SPEC, **options}, supports_check_mode=True)
    try:
        module.exit_json(changed=False, **work(module))
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))


def read_all_pages(client: Any, operation: str, arguments: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the pages of an operation that lists.

    Raises AnsibleAWSError, which names the operation, when AWS refuses or cannot be reached.
    """
    purpose = f"call {operation} with {dict(arguments)}"
    pages: list[dict[str, Any]] = retried(read_pages, purpose)(client, operation, arguments)
    return pages


def named(clients: Clients, kind_name: str, names: Sequence[str]) -> list[Resource]:
    """Return the templates or groups of these names, whoever owns them."""
    kind = KINDS_BY_NAME[kind_name]
    arguments: dict[str, Any] = {"AutoScalingGroupNames": list(names)}
    if kind_name == TEMPLATES:
        arguments = {"Filters": [{"Name": "launch-template-name", "Values": list(names)}]}
    pages = read_all_pages(clients[kind.service], kind.operation, arguments)
    found = [to_resource(kind, item) for page in pages for item in items_of(page, kind.path)]
    return sorted(found, key=lambda resource: (resource["name"], resource["id"]))


def latest_versions(clients: Clients) -> dict[str, Any]:
    """Return the data of the latest version of all templates of the region, by their ids."""
    pages = read_all_pages(clients["ec2"], "describe_launch_template_versions", {"Versions": ["$Latest"]})
    versions = [version for page in pages for version in page["LaunchTemplateVersions"]]
    return {version["LaunchTemplateId"]: version["LaunchTemplateData"] for version in versions}


def with_latest(clients: Clients, template: Resource, data: Mapping[str, Any] | None = None) -> Resource:
    """Return a template with the data of its latest version as `latest`, which is queried unless it is given."""
    if data is None:
        arguments = {"LaunchTemplateId": template["id"], "Versions": ["$Latest"]}
        pages = read_all_pages(clients["ec2"], "describe_launch_template_versions", arguments)
        data = pages[0]["LaunchTemplateVersions"][0]["LaunchTemplateData"]
    return {**template, "latest": camel_dict_to_snake_dict(data)}


def group_of(clients: Clients, name: str) -> Resource | None:
    """Return the group of a name, or None."""
    return next(iter(named(clients, GROUPS, [name])), None)


def latest_refresh(clients: Clients, name: str) -> Resource | None:
    """Return the latest instance refresh of a group, or None when it never had one."""
    arguments = {"AutoScalingGroupName": name, "MaxRecords": 1}
    answer = read_first_page(clients["autoscaling"], "describe_instance_refreshes", arguments)
    found = answer["InstanceRefreshes"]
    return camel_dict_to_snake_dict(found[0]) if found else None


def read_first_page(client: Any, operation: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the first page of an operation on a group, which may be new.

    Raises AnsibleAWSError, which names the operation, when AWS refuses or cannot be reached.
    """
    purpose = f"call {operation} with {dict(arguments)}"
    answer: dict[str, Any] = once_known(retried(getattr(client, operation), purpose), **arguments)
    return answer


def last_failure(clients: Clients, name: str) -> str:
    """Return the status message of a group's latest failed activity, or an empty string."""
    failed = [one for one in _activities(clients, name) if one["StatusCode"] in FAILED]
    return status_message(failed[0]) if failed else ""


def _activities(clients: Clients, name: str) -> list[dict[str, Any]]:
    """Return a group's latest activities, newest first."""
    arguments = {"AutoScalingGroupName": name, "MaxRecords": MAX_ACTIVITIES}
    return list(read_first_page(clients["autoscaling"], "describe_scaling_activities", arguments)["Activities"])


def _check_launches(clients: Clients, group: Resource, started: datetime, awaits_spot: bool) -> None:
    """Raise AnsibleAWSError if a group lacks instances that EC2 keeps refusing, unless Spot capacity is awaited."""
    if len(group.get("instances", [])) >= group["desired_capacity"]:
        return
    if text := lasting_failure(_activities(clients, group["name"]), started, datetime.now(UTC)):
        template, _version = launched_by(group)
        is_spot = bool(template) and MARKET in with_latest(clients, {"id": template})["latest"]
        if is_spot and awaits_spot and can_pass(text):
            return
        # A group that was just switched to On-Demand may not have tried again yet
        if is_spot or "spot" not in text.lower():
            problem = launch_problem(text, group["tags"], is_spot)
            raise AnsibleAWSError(message=f"{group['name']} lacks instances, and keeps trying: {problem}")


def listing(module: AnsibleAWSModule) -> dict[str, Any]:
    """Run the _scaling_groups_info module and return its result.

    Raises AnsibleAWSError when AWS refuses or cannot be reached.
    """
    params = module.params
    owner = Owner(params["cluster_name"], params["project"])
    clients = connect(module, [TEMPLATES, GROUPS, *PLACES])
    with ThreadPoolExecutor(max_workers=THREADS) as pool:
        places = pool.submit(list_resources, clients, PLACES if params["network"] else (), owner)
        lists = {
            kind: pool.submit(named, clients, kind, params[option])
            for kind, option in ((TEMPLATES, "templates"), (GROUPS, "groups"))
        }
        found = {kind: answer.result() for kind, answer in lists.items()}
        own = [one for one in found[TEMPLATES] if belongs_to(one, owner)]
        latest = latest_versions(clients) if len(own) > 1 else {}
        templates = [with_latest(clients, template, latest.get(template["id"])) for template in own]
        return {
            TEMPLATES: templates,
            GROUPS: [one for one in found[GROUPS] if belongs_to(one, owner)],
            "taken": [
                {"kind": KINDS_BY_NAME[kind].label, "name": one["name"], "tags": one["tags"]}
                for kind, resources in found.items()
                for one in resources
                if not belongs_to(one, owner)
            ],
            **places.result(),
        }


def state_of(clients: Clients, owner: Owner, name: str) -> dict[str, Any]:
    """Return the state of a group: the group, its latest refresh, and why it is not ready yet."""
    group = poll(lambda: group_of(clients, name), bool, LISTING_TIMEOUT)  # a listing may lack a new group
    if group is None or not belongs_to(group, owner):
        raise AnsibleAWSError(
            message=f"Found no Auto Scaling group {name} with the tags {dict(owner)}, expected it to exist: run the "
            "aws_scaling role"
        )
    refresh = latest_refresh(clients, name)
    return {"group": group, "refresh": refresh or {}, "lacks": waited_for(group, refresh=refresh)}


def wait(module: AnsibleAWSModule) -> dict[str, Any]:
    """Run the _scaling_groups_wait module and return its result. In check mode, it does not wait.

    Raises AnsibleAWSError when AWS refuses or cannot be reached, or when a group is not settled in time.
    """
    params = module.params
    owner = Owner(params["cluster_name"], params["project"])
    clients = connect(module, [GROUPS, TEMPLATES])
    started = datetime.now(UTC)

    def read() -> dict[str, dict[str, Any]]:
        found = {name: state_of(clients, owner, name) for name in params["groups"]}
        for state in found.values():
            _check_launches(clients, state["group"], started, params["await_spot"])
        return found

    states = poll(
        read=read,
        done=lambda found: module.check_mode or not any(state["lacks"] for state in found.values()),
        timeout=params["timeout"],
        interval=POLL_INTERVAL,
    )
    late = {name: state["lacks"] for name, state in states.items() if state["lacks"]}
    if late and params["await_spot"] and not module.check_mode:
        shortages = [f"{name}: {last_failure(clients, name) or lacks}" for name, lacks in late.items()]
        return {"states": states, "spot_shortages": shortages}
    if late and not module.check_mode:
        lines = [
            f"Found {lacks} in {name} after {params['timeout']} s, expected its VMs to be in service; last failure "
            f"reported by AWS: {last_failure(clients, name) or 'none'}; fix the cause and run again"
            for name, lacks in late.items()
        ]
        raise AnsibleAWSError(message="; ".join(lines))
    return {"states": states}
