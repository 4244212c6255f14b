# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The parts of the status page, and their rendering as plain text.

To add a part, add a function to PARTS, which every format of the page is built from.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..common.advice import abridged
from ..common.table import aligned
from ..software.builds import build_lines

Report = Mapping[str, Any]
INDENT = "  "
MISSING_SHOWN = 5
MIB = 1024 * 1024
NDB_KINDS = {"mgmd": "management server", "datanode": "data node", "sql": "SQL node"}
NDB_GOOD = {"mgmd": {"started", "connected"}, "datanode": {"started"}, "sql": {"started", "connected"}}
ZOOKEEPER_GOOD = frozenset({"leader", "follower", "observer", "standalone"})
EKS_GOOD = frozenset({"ACTIVE"})
# Transitional and stopped states. Any other state that is not good is bad
PASSING = frozenset(
    {"pending", "stopping", "shutting-down", "starting", "electing", "creating", "updating", "deleting"}
)
OFF = frozenset({"stopped", "terminated", "down"})


class Cell(str):
    """The text of a table cell, with the extra data that the HTML page shows."""

    level: str = ""
    """The health level of the state in the cell: good, passing, off or bad."""
    share: float | None = None
    """The fraction that the cell represents, from 0 to 1."""


@dataclass(frozen=True)
class Part:
    """A part of the page: a title with a summary, a table, and lines below it."""

    title: str
    summary: str = ""
    header: Sequence[str] = ()
    rows: Sequence[Sequence[str]] = ()
    notes: Sequence[str] = ()
    headed: bool = True
    """Whether the table has its header in plain text, too."""


def status_page(report: Report) -> str:
    """Return the page: lines separated by line breaks, no line break at the end."""
    place = f"in {report['region']}" if report["region"] else "on your own machines"
    title = f"Cluster {report['cluster']} {place}"
    if not report["deployed"]:
        return f"{title}: nothing is deployed"
    problems = text_of(Part("Problems", notes=report["problems"])) if report.get("problems") else []
    sections = [problems, *(section(report) for section in SECTIONS)]
    return "\n".join([title, *(line for section in sections if section for line in ["", *section])])


def state_cell(state: str, good: Container[str]) -> Cell:
    """Return a state with its level."""
    cell = Cell(state)
    word = state.lower()
    cell.level = "good" if state in good else "passing" if word in PASSING else "off" if word in OFF else "bad"
    return cell


def share_cell(text: str, amount: float, whole: float) -> Cell:
    """Return a cell that represents a fraction of a total."""
    cell = Cell(text)
    cell.share = amount / whole if whole else None
    return cell


def _software_part(report: Report) -> list[Part]:
    """Return the builds of λFS and HopsFS, and where they are mixed."""
    notes = build_lines(report.get("software", {}))
    return [Part("Software", notes=notes)] if notes else []


def unfinished_part(report: Report) -> list[Part]:
    """Return each unfinished operation with its command."""
    notes = [
        line
        for one in report.get("unfinished", [])
        for line in (f"{one['operation']}: {one['state']}. {one['advice']}", INDENT + one["command"])
    ]
    return [Part("Unfinished operations", notes=notes)] if notes else []


def _login_part(report: Report) -> list[Part]:
    """Return the commands for SSH and kubectl."""
    return [Part("Log in", notes=report["login"])] if report.get("login") else []


def network_part(report: Report) -> list[Part]:
    """Return the network; nothing on the user's own machines."""
    if not report["region"]:
        return []
    network = report["network"]
    rows = [
        *[
            ("VPC", vpc["id"], vpc["name"], "existing, not owned by the cluster" if vpc["existing"] else vpc["cidr"])
            for vpc in network["vpcs"]
        ],
        *[
            (
                "subnet",
                net["id"],
                net["name"],
                f"{net['cidr']} {net['zone']} {'public' if net['public'] else 'private'}",
            )
            for net in network["subnets"]
        ],
        *[("internet gateway", gateway["id"], gateway["name"], "") for gateway in network["internet_gateways"]],
        *[
            ("NAT gateway", gateway["id"], gateway["name"], " ".join([gateway["state"], *gateway["public_ips"]]))
            for gateway in network["nat_gateways"]
        ],
        *[("security group", group["id"], group["name"], "") for group in network["security_groups"]],
    ]
    return [Part("Network", "" if rows else "none", ("part", "id", "name", "details"), rows, headed=False)]


def vm_part(report: Report) -> list[Part]:
    """Return the VMs, tier by tier."""
    if not report["tiers"]:
        return [Part("VMs", "none")]
    if not report["region"]:
        return [_hosts_part(report)]
    header = ("VM", "state", "private", "public", "type", "AMI", "id")
    keys = ("private_ip", "public_ip", "type", "ami", "id")
    rows = [
        (vm["name"], state_cell(vm["state"], {"running"}), *(vm[key] for key in keys))
        for tier in report["tiers"]
        for vm in tier["vms"]
    ]
    counts = "; ".join(f"{tier['name']} {count_states(tier['vms'])}" for tier in report["tiers"])
    return [Part("VMs", counts, header, rows)]


def _hosts_part(report: Report) -> Part:
    """Return the user's own machines, each with its tiers."""
    hosts = {vm["name"]: vm for tier in report["tiers"] for vm in tier["vms"]}
    tiers: dict[str, list[str]] = {name: [] for name in hosts}
    for tier in report["tiers"]:
        for vm in tier["vms"]:
            tiers[vm["name"]].append(tier["name"])
    rows = [
        (name, state_cell(vm["state"], {"running"}), vm["private_ip"], ", ".join(tiers[name]))
        for name, vm in sorted(hosts.items())
    ]
    return Part("Hosts", count_states(hosts.values()), ("host", "state", "address", "tiers"), rows)


def count_states(vms: Iterable[Report]) -> str:
    """Summarize how many VMs are in each state."""
    return ", ".join(f"{number} {state}" for state, number in Counter(vm["state"] for vm in vms).items())


def tag_part(report: Report) -> list[Part]:
    """Return the tags that users gave to VMs."""
    total = sum(len(tier["vms"]) for tier in report["tiers"])
    rows = [
        (tag["key"], tag["value"], "all" if len(tag["vms"]) == total else first_of(tag["vms"]))
        for tag in report.get("tags", [])
    ]
    return [Part("Tags", "", ("tag", "value", "VMs"), rows)] if rows else []


def scaling_part(report: Report) -> list[Part]:
    """Return the Auto Scaling groups, one per row, or nothing if there are none."""
    if not report["scaling_groups"]:
        return []
    header = ("group", "desired", "min", "max", "running", "template", "old template", "note")
    rows = [
        (
            group["name"],
            *(str(group["sizes"][key]) for key in ("desired", "min", "max")),
            str(group["running"]),
            f"{group['template']} version {group['version']}" if group["template"] else "",
            ", ".join(group["old"]),
            group["state"],
        )
        for group in report["scaling_groups"]
    ]
    running = sum(group["running"] for group in report["scaling_groups"])
    wanted = sum(group["sizes"]["desired"] for group in report["scaling_groups"])
    return [Part("Auto Scaling groups", f"{running} of {wanted} VMs in service", header, rows)]


def zookeeper_part(report: Report) -> list[Part]:
    """Return the ensemble."""
    ensemble = report["zookeeper"]
    if not ensemble["servers"]:
        return [Part("ZooKeeper", "none")]
    header = ("server", "address", "mode", "version", "zxid", "connections", "note")
    rows = [
        (
            server["name"],
            server["address"],
            state_cell(server["mode"], ZOOKEEPER_GOOD),
            *(str(server[key]) for key in header[3:]),
        )
        for server in ensemble["servers"]
    ]
    summary = f"{plural(len(rows), 'server')}, {quorum_text(ensemble)}"
    return [Part("ZooKeeper", summary, header, rows, [znode_line(ensemble["znodes"])])]


def openwhisk_part(report: Report) -> list[Part]:
    """Return OpenWhisk; nothing where it is not deployed."""
    platform = report["openwhisk"]
    release = platform["release"]
    if not release["name"]:
        return [Part("OpenWhisk", platform["note"])] if platform["note"] else []
    rows = [
        ("release", f"{release['name']} in {release['namespace']}, revision {release['revision']} {release['status']}"),
        ("chart", release["chart"]),
        ("API", platform["api_host"]),
        *_namenode_rows(platform.get("namenodes", {})),
        ("note", platform["note"]),
    ]
    shown = [row for row in rows if row[1]]
    return [Part("OpenWhisk", registered_text(platform), ("part", "value"), shown, headed=False)]


def _namenode_rows(namenodes: Mapping[str, Mapping[str, int]]) -> list[tuple[str, str]]:
    """Return one row for the deployments that have the same number of running NameNodes and the same limit."""
    numbers: dict[tuple[int, int], list[str]] = {}
    for number, counts in enumerate(namenodes.values()):
        numbers.setdefault((counts["running"], counts["limit"]), []).append(str(number))
    return [
        ("NameNodes", f"{running} of at most {limit} in deployment{'s' * (len(own) > 1)} {', '.join(own)}")
        for (running, limit), own in sorted(numbers.items(), reverse=True)
    ]


def registered_text(platform: Report) -> str:
    """Summarize how many NameNode deployments are registered, and in which versions."""
    if platform.get("stopped"):
        return "stopped: EKS has no nodes"
    deployments = platform["deployments"]
    text = f"{len(deployments)} NameNode deployments registered"
    if len(deployments) != platform["wanted"]:
        text += f", expected {platform['wanted']}"
    forms = Counter((item["memory"], item["concurrency"]) for item in deployments)
    kinds = [f"{number} with {memory} MB and concurrency {requests}" for (memory, requests), number in forms.items()]
    return ": ".join([text, *([", ".join(kinds)] if kinds else [])])


def quorum_text(ensemble: Report) -> str:
    """Report whether the ensemble is serving, and its leader."""
    if not ensemble["asked"]:
        return "none could be queried"
    return f"quorum, leader {ensemble['leader']}" if ensemble["quorum"] else "no quorum"


def znode_line(znodes: Report) -> str:
    """Report how many of the deployments' znodes exist, and which do not."""
    if not znodes["known"]:
        return "znodes unknown: no server checked them"
    line = f"{znodes['found']} znodes below {znodes['roots']} roots"
    if not znodes["missing"]:
        return line
    return f"{line}, expected {znodes['wanted']}; missing: {first_of(znodes['missing'])}"


def first_of(names: Sequence[str]) -> str:
    """List the first few, and count the rest."""
    return abridged(names, MISSING_SHOWN)


def ndb_part(report: Report) -> list[Part]:
    """Return the database: its nodes, their memory, the schema."""
    ndb = report["ndb"]
    if not ndb["nodes"]:
        return [Part("NDB", "none")]
    header = ("node", "kind", "id", "address", "state", "group", "memory", "version", "note")
    rows = [
        (
            node["name"],
            NDB_KINDS[node["kind"]],
            str(node["id"]),
            node["address"],
            state_cell(node["state"], NDB_GOOD[node["kind"]]),
            node["node_group"],
            share_cell(memory_text(node), node["data_memory_used_bytes"], node["data_memory_bytes"]),
            node["version"],
            node["note"],
        )
        for node in ndb["nodes"]
    ]
    schema = ndb["schema"]
    notes = [
        *(shortage["message"] for shortage in ndb["shortages"]),
        schema_line(schema),
        *map(namespace_line, schema.get("file_systems", [])),
    ]
    return [Part("NDB", ndb_text(ndb), header, rows, notes)]


def namespace_line(namespace: Report) -> str:
    """Report whether a file system was formatted, and how many inodes it has."""
    line = f"{' and '.join(namespace['systems'])} in {namespace['database']}: "
    if namespace["unfinished"]:
        return f"{line}a format started by {namespace['unfinished']} is not known to have finished"
    return line + (f"formatted, {plural(namespace['inodes'], 'inode')}" if namespace["formatted"] else "not formatted")


def ndb_text(ndb: Report) -> str:
    """Summarize the number and the health of the nodes of each kind."""
    counts = Counter(node["kind"] for node in ndb["nodes"])
    numbers = [plural(counts[kind], title) for kind, title in NDB_KINDS.items() if counts[kind]]
    if ndb["node_groups"]:
        numbers[-1 if "sql" not in counts else -2] += f" in {plural(len(ndb['node_groups']), 'group')}"
    text = ", ".join(numbers)
    if not ndb["asked"]:
        return f"{text}; none could be queried"
    bad = [node for node in ndb["nodes"] if node["state"] not in NDB_GOOD[node["kind"]]]
    findings = [
        *([f"{plural(len(bad), 'node')} unhealthy"] if bad else []),
        *(f"{'out of' if one['is_exhausted'] else 'low on'} {one['name']}" for one in ndb["shortages"]),
    ]
    return f"{text}; {', '.join(findings) or 'all healthy'}"


def plural(number: int, noun: str) -> str:
    """Format a count with its noun."""
    return f"{number} {noun}{'' if number == 1 else 's'}"


def memory_text(node: Report) -> str:
    """Report how much of a data node's memory for rows is used."""
    total = node["data_memory_bytes"]
    if not total:
        return ""
    return f"{node['data_memory_used_bytes'] // MIB} of {total // MIB} MiB"


def schema_line(schema: Report) -> str:
    """Report the database's schema version and its problems."""
    if not schema["known"]:
        return "schema unknown: no SQL node reported it"
    line = (
        f"schema of {schema['database']}: version {schema['version'] or 'none'}, {schema['tables']} tables, "
        f"{schema['deployments']} deployments"
    )
    return f"{line}; {'; '.join(schema['problems'][:MISSING_SHOWN])}" if schema["problems"] else line


def eks_part(report: Report) -> list[Part]:
    """Return the EKS clusters, each as a part."""
    return [eks_cluster_part(cluster) for cluster in report["eks"]["clusters"]]


def eks_cluster_part(cluster: Report) -> Part:
    """Return one EKS cluster: its node groups, then its add-ons."""
    header = ("part", "name", "state", "version", "nodes", "type", "note")
    groups = [
        (
            "node group",
            group["name"],
            state_cell(group["state"], EKS_GOOD),
            group["version"],
            "{desired} ({min} to {max})".format(**group["sizes"]),
            " ".join(group["types"]),
            group["note"],
        )
        for group in cluster["node_groups"]
    ]
    addons = [
        ("add-on", addon["name"], state_cell(addon["state"], EKS_GOOD), addon["version"], "", "", addon["note"])
        for addon in cluster["addons"]
    ]
    summary = (
        f"cluster {cluster['name']} {cluster['state']}, Kubernetes {cluster['version']}, "
        f"{cluster['endpoint'] or 'no endpoint yet'}"
    )
    warnings = [f"warning: {warning}" for warning in cluster.get("warnings", [])]
    return Part("EKS", summary, header, [*groups, *addons], warnings)


def end_part(report: Report) -> list[Part]:
    """Return the certificates that expire soon, one per row, or nothing if there are none."""
    rows = [
        (item["what"], item["ends"], f"in {plural(item['days'], 'day')}" if item["days"] >= 0 else "expired")
        for item in report.get("ends_soon", [])
    ]
    return [Part("Expires soon", "", ("what", "expires", "when"), rows, headed=False)] if rows else []


def _deadline_part(report: Report) -> list[Part]:
    """Return when the deployment stops by itself."""
    return [Part("Deadline", report["deadline"]["text"])] if report.get("deadline") else []


def cost_part(report: Report) -> list[Part]:
    """Return what the deployment costs; nothing for a report without it."""
    return [costs_by_tier(report["costs"])] if report.get("costs") else []


def costs_by_tier(costs: Report) -> Part:
    """Return the hourly cost in total and per tier, and the items without a known price."""
    rows = [
        (tier["name"], share_cell(f"${tier['per_hour']:.3f}", tier["per_hour"], costs["per_hour"]))
        for tier in costs["tiers"]
    ]
    missing = [f"not included, since their prices are unknown: {', '.join(costs['unknown'])}"]
    stopped = [f"when stopped: ${costs['stopped_per_month']:.2f} per month"] if costs.get("stopped_per_month") else []
    return Part(
        "Costs",
        f"${costs['per_hour']:.2f} per hour, ${24 * costs['per_hour']:.2f} per day, based on {costs['source']}",
        ("tier", "per hour"),
        rows,
        stopped + costs.get("notes", []) + (missing if costs["unknown"] else []),
        headed=False,
    )


def cost_lines(costs: Report) -> list[str]:
    """Return the costs as lines of text."""
    return text_of(costs_by_tier(costs))


def text_of(part: Part) -> list[str]:
    """Return a part as lines of text."""
    header = [part.header] if part.headed and part.header else []
    return [
        f"{part.title}: {part.summary}" if part.summary else part.title,
        *table([*header, *part.rows]),
        *(INDENT + note for note in part.notes),
    ]


def section_of(parts: Callable[[Report], list[Part]]) -> Callable[[Report], list[str]]:
    """Return a function that renders the given parts as lines of text."""
    return lambda report: [line for part in parts(report) for line in text_of(part)]


def table(rows: Sequence[Sequence[str]]) -> list[str]:
    """Return rows as lines with aligned columns, indented; an empty cell shows as a dash."""
    return aligned([[cell or "-" for cell in row] for row in rows], INDENT)


PARTS: tuple[Callable[[Report], list[Part]], ...] = (
    unfinished_part,
    network_part,
    vm_part,
    tag_part,
    scaling_part,
    zookeeper_part,
    ndb_part,
    eks_part,
    openwhisk_part,
    _software_part,
    _login_part,
    end_part,
    _deadline_part,
    cost_part,
)
SECTIONS = tuple(section_of(part) for part in PARTS)
(
    _unfinished_section,
    network_section,
    vm_section,
    _tag_section,
    scaling_section,
    zookeeper_section,
    ndb_section,
    eks_section,
    openwhisk_section,
    _software_section,
    _login_section,
    end_section,
    _deadline_section,
    cost_section,
) = SECTIONS
