# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Combines what the tasks of the role status have found into the full report."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TypedDict

from ..aws.costs import aws_costs
from ..software.builds import build_report
from ..vms.inventory import absence_problems, vm_problems
from .report import Report, Resources, status_report
from .verdict import status_with_problems

Result = Mapping[str, Any]
HostVariables = Mapping[str, Mapping[str, Any]]
_SKIPPED: Result = {
    "problem": "not queried: this run skipped it",
    "servers": [],
    "nodes": [],
    "wanted": 0,
    "schema": {},
}


class HostFacts(TypedDict):
    """The names of the variables in which a VM stores its results."""

    zookeeper: str
    ndb: str
    build: str
    disks: str


class AwsFindings(TypedDict):
    """What only a deployment on AWS has."""

    prices: Result
    deadline: Result  # the result of the module _deadline, which may have failed
    tiers: Sequence[Result]  # the VMs that the settings require
    inventory_sources: Sequence[str]


class Findings(TypedDict):
    """The results of the role's queries."""

    deployment: Mapping[str, str]  # cluster_name, project and region
    resources: Resources
    host_facts: HostFacts
    openwhisk: Result  # empty if it was not queried
    certificate: Result  # of OpenWhisk's API; has not_after if there is one
    jars: Result
    login: Sequence[str]
    unfinished: Sequence[Result]
    on_aws: bool
    aws: AwsFindings  # read only on AWS
    own_problems: Sequence[str]  # read only on the user's own machines


class StatusPlan(TypedDict):
    """What the role prints, and why it then fails."""

    report: Report
    inventory_problems: list[str]


def status_plan(found: Findings, groups: Mapping[str, Sequence[str]], hostvars: HostVariables) -> StatusPlan:
    """Return the report on a deployment, and the differences between its instances and the inventory."""
    hosts = {name: hostvars[name] for name in groups["all"]}  # Ansible collects the variables on every access
    deployment, resources, facts = found["deployment"], found["resources"], found["host_facts"]
    expiry = found["certificate"].get("not_after")
    report = status_report(
        resources,
        deployment["cluster_name"],
        deployment["region"],
        zookeeper=_answers(groups.get("zookeeper", []), hosts, facts["zookeeper"]),
        ndb=_answers([*groups.get("ndb_mgmd", []), *groups.get("ndb_sql", [])], hosts, facts["ndb"]),
        openwhisk=found["openwhisk"],
        hosts=[*hosts, *(host["instance_id"] for host in hosts.values() if "instance_id" in host)],
        certificates=[{"what": "certificate of OpenWhisk's API", "not_after": expiry}] if expiry else [],
    )
    if found["on_aws"]:
        aws, instances = found["aws"], resources["instances"]
        deadline = aws["deadline"]
        report["costs"] = aws_costs(resources, deployment["region"], aws["prices"])
        report["deadline"] = deadline.get("report") or {"state": "unknown", "text": deadline["msg"]}
        mismatches = vm_problems(instances, hosts, hosts, deployment, aws["inventory_sources"])
        problems = [*mismatches, *absence_problems(aws["tiers"], instances)]
    else:
        mismatches, problems = [], list(found["own_problems"])
    problems += [line for host in hosts.values() for line in host.get(facts["disks"], {}).get("problems", [])]
    report["software"] = build_report(hosts, hosts, facts["build"], found["jars"])
    report |= {"login": found["login"], "unfinished": found["unfinished"]}
    return {"report": status_with_problems(report, problems), "inventory_problems": mismatches}


def _answers(names: Iterable[str], hosts: HostVariables, fact: str) -> list[Result]:
    """Return the answer that each host has stored, or an empty answer if the run skipped the host."""
    return [hosts[name].get(fact, {**_SKIPPED, "name": name}) for name in dict.fromkeys(names)]
