# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Validation rules for the settings of a deployment: pure functions that return one message per problem.

``Settings`` maps a setting's name to its value in its declared type. A name whose value has
the wrong type is absent, because that was already reported: a rule skips what is absent.
"""

from __future__ import annotations

import difflib
import ipaddress
import re
from collections.abc import Callable, Iterable, Mapping
from itertools import combinations
from typing import Any

from ..common.ndb_limits import MAX_DATA_NODES, REPLICAS
from ..common.tiers import FIXED, SCALED
from .duration import duration_problems
from .eks_rules import GROUPS, MAX_NODES, eks_problems
from .endpoint_ranges import endpoint_ranges, is_refused
from .text import UNLIKE_TEXT
from .user_subnet_rules import subnet_id_problems

Settings = Mapping[str, Any]
Rule = Callable[[Settings], list[str]]

TIERS = tuple(tier.setting for tier in FIXED)
SCALING_GROUPS = tuple(tier.setting for tier in SCALED)

# Variables that look like settings but are set by the collection itself
INVENTORY_VARIABLES = frozenset({"lambdafs_cluster", "lambdafs_component", "lambdafs_index"})
PUBLISHED_FACTS = frozenset(
    {
        "aws_prices_found",
        "lambdafs_openwhisk_api_host",
        "ndb_mgmd_needed_memory_mb",
        "preflight_images",
        "preflight_zones",
    }
)
SETTINGS_PREFIX = "lambdafs_"
CONFIRM_PREFIX = "confirm_"
CONFIRM_VARIABLES = frozenset(
    f"confirm_{action}"
    for action in (
        "data_loss",
        "eks_upgrade",
        "format",
        "lost_hosts",
        "lost_state",
        "new_hosts",
        "new_login",
        "new_password",
        "resize",
        "shrink",
        "teardown",
    )
)
# Maps each removed setting to its replacement
REMOVED_VARIABLES: dict[str, str] = {}

# Minimum similarity for a suggestion; the names always share a prefix
SIMILARITY = 0.75
# The same when the prefix itself may be misspelled
WHOLE_SIMILARITY = 0.9

# Booleans that filters and modules read in the same way; the filter `bool` treats "y" and "true " as false
TRUTH_VALUES = frozenset({"yes", "no", "on", "off", "true", "false", "1", "0"})
WHOLE_NUMBER = re.compile(r"-?[0-9]+")
EXPECTED = {"bool": "true or false", "int": "an integer"}

MAX_DEPLOYMENTS = 1000
MAX_MANAGEMENT_NODES = 2
# SQL node IDs start at 145 and all IDs end at 255; the remaining ones are for the file systems
MAX_SQL_NODES = 64
MIN_ROOT_VOLUME_GIB = 8
# By the end of a setting's name. AWS raises these limits from time to time, so it decides on a larger value
_AWS_LIMITS = {
    "_volume_gib": (65536, "GiB of a gp3 volume"),
    "_volume_iops": (80000, "IOPS of a gp3 volume"),
    "_volume_throughput": (2000, "MiB/s of a gp3 volume"),
    **{f"_eks_{group}_max_count": (MAX_NODES, "nodes of EKS's default quota for a node group") for group in GROUPS},
}
RESERVED_TAGS = ("Cluster", "Component", "Index", "Name", "Project")
ZONE_COUNT = 2
# By connection mode
_SSH_SOURCES = {
    "private": "the control node's address in the VPC or the VPN",
    "bastion": "the private address of the bastion",
}
# What the filter in the subnets' default returns if the VPC's CIDR has no such subnet
NO_SUBNET = "False"

# The AMI setting that selects the official Ubuntu image even if a published AMI exists
UBUNTU = "ubuntu"
AMI_ID = re.compile(r"ami-[0-9a-f]{8}(?:[0-9a-f]{9})?")
CLUSTER_NAME = re.compile(r"[a-z][a-z0-9-]{0,38}[a-z0-9]")
DATABASE_NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]{0,62}")
DATABASE_USER = re.compile(r"[A-Za-z_][A-Za-z0-9_]{0,31}")
# Characters that need no escaping in option files and Java properties
DATABASE_PASSWORD = re.compile(r"[A-Za-z0-9!@%^*()_+=.,:/?~-]{12,79}")
RESERVED_DATABASES = frozenset({"information_schema", "mysql", "ndbinfo", "performance_schema", "sys"})
RESERVED_USERS = frozenset({"root", "mysql_infoschema", "mysql_session", "mysql_sys"})
REGION = re.compile(r"[a-z]{2,4}(?:-[a-z]+)+-[0-9]{1,2}")


def unknown_name_problems(names: Iterable[str], known: Iterable[str], prefixes: Iterable[str]) -> list[str]:
    """Report unknown variables that look like the collection's own.

    A variable ``confirm_something`` counts only if it resembles one of ours, because others use that prefix too.

    Args:
        names: names of all variables that are set anywhere.
        known: names that the roles declare.
        prefixes: the collection's variable prefixes, such as ``zookeeper_``.
    """
    settable = sorted(known)
    own = tuple(prefixes)
    problems = []
    for name in sorted({*names} - {*settable, *CONFIRM_VARIABLES, *INVENTORY_VARIABLES, *PUBLISHED_FACTS}):
        if name in REMOVED_VARIABLES:
            problems.append(f"{name} was removed: use {REMOVED_VARIABLES[name]}")
            continue
        if name.startswith(CONFIRM_PREFIX):
            action = name.removeprefix(CONFIRM_PREFIX)
            actions = [variable.removeprefix(CONFIRM_PREFIX) for variable in sorted(CONFIRM_VARIABLES)]
            close = [CONFIRM_PREFIX + match for match in difflib.get_close_matches(action, actions, n=1)]
        elif name.startswith(own):
            close = difflib.get_close_matches(name, settable, n=1, cutoff=SIMILARITY)
        elif _begins_almost_like_ours(name):
            plain = name.lower().replace("-", "_")
            close = difflib.get_close_matches(plain, settable, n=1, cutoff=WHOLE_SIMILARITY)
        else:
            continue
        if close:
            problems.append(f"{name} is not a variable of this collection: did you mean {close[0]}?")
        elif name.startswith(own):
            problems.append(
                f"{name} is not a variable of this collection, and no variable has a similar name: remove it"
            )
    return problems


def _begins_almost_like_ours(name: str) -> bool:
    """Whether a name may have been meant to begin with lambdafs_, such as lamdafs_region and Lambdafs-region.

    Names that begin with an underscore are the collection's own internals.
    """
    beginning = name[: len(SETTINGS_PREFIX)].lower()
    return not name.startswith("_") and difflib.SequenceMatcher(None, beginning, SETTINGS_PREFIX).ratio() >= SIMILARITY


def is_misread(value: object, kind: str, *, written: bool) -> bool:
    """Whether a value that modules accept for its type would be interpreted differently in templates or files.

    Args:
        value: as the user gave it.
        kind: the type of its option.
        written: whether it is written to files unchanged, as a port is.
    """
    if kind == "bool":
        return str(value).lower() not in TRUTH_VALUES
    return kind == "int" and (isinstance(value, bool) or (written and not WHOLE_NUMBER.fullmatch(str(value))))


def value_problem(name: str, value: object, spec: Mapping[str, Any]) -> str:
    """The message for a value that does not satisfy its argument spec."""
    expected = EXPECTED.get(spec.get("type", "str"), spec.get("type", "str"))
    if "elements" in spec:
        expected += f" of {spec['elements']}"
    if "choices" in spec:
        expected = _choice(spec["choices"])
    text = "" if value is None else str(value)
    found = "a hidden value" if spec.get("no_log") else text if text == text.strip() else repr(text)
    return f"{name} is {found or 'empty'}; expected {expected}; correct it"


def cluster_name_problems(settings: Settings) -> list[str]:
    """The name goes into tags, host names and file names."""
    name = settings.get("lambdafs_cluster_name")
    if name is None or CLUSTER_NAME.fullmatch(name):
        return []
    return [
        f"lambdafs_cluster_name is {name!r}; expected 2 to 40 lower-case letters, digits and hyphens, starting with a "
        "letter and not ending with a hyphen; choose another name"
    ]


def region_problems(settings: Settings) -> list[str]:
    """Check only the format of the name; the preflight queries AWS for whether the region exists."""
    region = settings.get("lambdafs_region")
    if region is None or REGION.fullmatch(region):
        return []
    return [f"lambdafs_region is {region!r}; expected a region name such as us-east-1; correct it"]


def zone_problems(settings: Settings) -> list[str]:
    """The zones must be unset, or two different zones of the region."""
    zones = settings.get("lambdafs_availability_zones") or []
    region = settings.get("lambdafs_region", "")
    problems = []
    if zones and len(set(zones)) != ZONE_COUNT:
        problems.append(
            f"lambdafs_availability_zones contains {_join(zones)}; expected {ZONE_COUNT} different zones, or an empty "
            "list to select them automatically"
        )
    problems += [
        f"lambdafs_availability_zones contains {zone}, which is not in {region}; expected a zone of that region; "
        "correct it or lambdafs_region"
        for zone in zones
        if not zone.startswith(region)
    ]
    return problems


def count_problems(settings: Settings) -> list[str]:
    """Counts that NDB and the generated configuration support; ZooKeeper's are declared as choices."""
    problems = []
    for tier in TIERS:
        count = settings.get(f"lambdafs_{tier}_count")
        if count is not None and count < 0:
            problems.append(f"lambdafs_{tier}_count is {count}; expected 0 or more; correct it")
    deployments = settings.get("lambdafs_namenode_deployments")
    if deployments is not None and not 1 <= deployments <= MAX_DEPLOYMENTS:
        problems.append(f"lambdafs_namenode_deployments is {deployments}; expected 1 to {MAX_DEPLOYMENTS}; correct it")
    return problems


def ndb_count_problems(settings: Settings) -> list[str]:
    """Node counts that NDB supports and that form complete node groups."""
    problems = []
    data_nodes = settings.get("lambdafs_ndb_datanode_count", 0)
    managers = settings.get("lambdafs_ndb_mgmd_count")
    sql_nodes = settings.get("lambdafs_ndb_sql_count", 0)
    replicas = settings.get("lambdafs_ndb_replicas", 2)
    if replicas not in REPLICAS:
        problems.append(f"lambdafs_ndb_replicas is {replicas}; expected {_choice(REPLICAS)}; correct it")
    elif data_nodes % replicas or data_nodes > MAX_DATA_NODES:
        problems.append(
            f"lambdafs_ndb_datanode_count is {data_nodes}; expected a multiple of {replicas} up to {MAX_DATA_NODES}, "
            "because each node group has lambdafs_ndb_replicas data nodes; correct it"
        )
    if managers is not None and managers > MAX_MANAGEMENT_NODES:
        problems.append(f"lambdafs_ndb_mgmd_count is {managers}; expected 1 or {MAX_MANAGEMENT_NODES}; correct it")
    if sql_nodes > MAX_SQL_NODES:
        problems.append(f"lambdafs_ndb_sql_count is {sql_nodes}; expected {MAX_SQL_NODES} or fewer; correct it")
    if managers == 0 and (data_nodes or sql_nodes):
        problems.append(
            f"lambdafs_ndb_mgmd_count is 0 with {data_nodes} data nodes and {sql_nodes} VMs for SQL nodes; expected 1 "
            f"or {MAX_MANAGEMENT_NODES}, because they get their configuration from a management server; set it, or "
            "set those counts to 0"
        )
    if managers and managers > 0 and not data_nodes:
        problems.append(
            f"lambdafs_ndb_datanode_count is 0 with {managers} management servers; expected {replicas} or more; set "
            "it, or set lambdafs_ndb_mgmd_count to 0"
        )
    return problems


def ndb_account_problems(settings: Settings) -> list[str]:
    """Names must need no quoting, and the password no escaping. The password is never shown."""
    problems = []
    for name, form, reserved, length in (
        ("lambdafs_ndb_database", DATABASE_NAME, RESERVED_DATABASES, 63),
        ("lambdafs_hopsfs_database", DATABASE_NAME, RESERVED_DATABASES, 63),
        ("lambdafs_ndb_user", DATABASE_USER, RESERVED_USERS, 32),
    ):
        value = settings.get(name)
        if name == "lambdafs_hopsfs_database" and value == settings.get("lambdafs_ndb_database"):
            continue
        if value is not None and (not form.fullmatch(value) or value.lower() in reserved):
            problems.append(
                f"{name} is {value!r}; expected up to {length} letters, digits and underscores, not starting with a "
                "digit and not reserved by MySQL; choose another"
            )
    password = settings.get("lambdafs_ndb_password")
    if password and not DATABASE_PASSWORD.fullmatch(password):
        problems.append(
            "lambdafs_ndb_password is invalid (value hidden); expected 12 to 79 letters, digits and symbols without "
            "spaces, quotes, backslash, #, $, & and ;, because it is written to option and properties files; choose "
            "another"
        )
    return problems


def scaling_problems(settings: Settings) -> list[str]:
    """An Auto Scaling group's size must be empty or at most its maximum, which must be at least 1."""
    problems = []
    for group in SCALING_GROUPS:
        maximum = settings.get(f"lambdafs_{group}_max_count")
        count = settings.get(f"lambdafs_{group}_count") or ""
        if maximum is not None and maximum < 1:
            problems.append(f"lambdafs_{group}_max_count is {maximum}; expected 1 or more; correct it")
        elif count and not (count.isascii() and count.isdecimal()):
            problems.append(
                f"lambdafs_{group}_count is {count!r}; expected a number, or an empty value to keep the group's "
                "current size; correct it"
            )
        elif count and maximum is not None and int(count) > maximum:
            problems.append(
                f"lambdafs_{group}_count is {count}; expected {maximum} or less; correct it, or raise "
                f"lambdafs_{group}_max_count"
            )
    return problems


def volume_problems(settings: Settings) -> list[str]:
    """Sizes are in GiB; a data volume size of 0 means no volume."""
    problems = []
    for tier in (*TIERS, *SCALING_GROUPS):
        for kind, minimum in (("root", MIN_ROOT_VOLUME_GIB), ("data", 0)):
            name = f"lambdafs_{tier}_{kind}_volume_gib"
            size = settings.get(name)
            if size is not None and size < minimum:
                problems.append(f"{name} is {size}; expected {minimum} GiB or more; correct it")
    return problems


def _volume_performance_problems(settings: Settings) -> list[str]:
    """The baseline of gp3, and its ratio of throughput to IOPS; 0 means unset."""
    problems = []
    for kind in ("root", "data"):
        names = f"lambdafs_{kind}_volume_iops", f"lambdafs_{kind}_volume_throughput"
        iops, throughput = (settings.get(name) or 0 for name in names)
        if iops and iops < 3000:
            problems.append(f"{names[0]} is {iops}; expected 3000 or more, or 0; correct it")
        if throughput and not 125 <= throughput <= (iops or 3000) // 4:
            problems.append(
                f"{names[1]} is {throughput}; expected 125 or more and at most a quarter of {names[0]} "
                f"({iops or 3000}), or 0; correct it"
            )
    return problems


def image_problems(settings: Settings) -> list[str]:
    """AMI IDs must be well formed; the data nodes use one for all, or one for each of their two types."""
    named = {f"lambdafs_{tier}_ami": [settings.get(f"lambdafs_{tier}_ami")] for tier in (*TIERS, *SCALING_GROUPS)}
    data_node_images = settings.get("lambdafs_ndb_datanode_amis") or []
    named["lambdafs_ndb_datanode_amis"] = data_node_images
    problems = [
        f"{name} contains {image!r}; expected an AMI ID such as ami-0123456789abcdef0, or ubuntu for the official "
        "Ubuntu image; correct it, or leave it empty"
        for name, images in named.items()
        for image in images
        if image and image != UBUNTU and not AMI_ID.fullmatch(image)
    ]
    if len(data_node_images) > 2:
        problems.append(
            f"lambdafs_ndb_datanode_amis contains {len(data_node_images)} IDs; expected none, one for all data nodes, "
            "or one for each of the two types; remove the others"
        )
    return problems


def tag_problems(settings: Settings) -> list[str]:
    """Tags must be strings, and must not be the reserved ones that teardown and the inventory rely on."""
    tags = settings.get("lambdafs_tags") or {}
    unquoted = [
        f"lambdafs_tags contains {key!r}: {value!r}; expected strings; quote values that YAML does not read as "
        "strings, such as 'yes' and '1.10'"
        for key, value in tags.items()
        if isinstance(key, UNLIKE_TEXT) or isinstance(value, UNLIKE_TEXT)
    ]
    return unquoted + [
        f"lambdafs_tags contains {key!r}; expected names other than {_choice(RESERVED_TAGS)} and aws:*, which are set "
        "by the collection and by AWS; rename it"
        for key in map(str, tags)
        if key in RESERVED_TAGS or key.lower().startswith("aws:")
    ]


def subnet_problems(settings: Settings) -> list[str]:
    """CIDRs must be valid, of a size that AWS allows, inside the VPC, and not overlapping."""
    if settings.get("lambdafs_subnet_ids"):
        return []
    vpc_cidr = settings.get("lambdafs_vpc_cidr")
    problems = _network_problems("lambdafs_vpc_cidr", [] if vpc_cidr is None else [vpc_cidr])
    # The default subnets are derived from the VPC's CIDR, so they are wrong whenever it is
    vpc_is_wrong = bool(problems)
    vpc = None if settings.get("lambdafs_vpc_id") else parse_network(vpc_cidr)
    subnets: list[tuple[str, ipaddress.IPv4Network]] = []
    for name in ("lambdafs_public_subnet_cidrs", "lambdafs_private_subnet_cidrs"):
        cidrs = settings.get(name)
        if cidrs is None:
            continue
        if len(cidrs) != ZONE_COUNT:
            problems.append(
                f"{name} contains {len(cidrs)} subnets; expected {ZONE_COUNT}, one for each Availability Zone; "
                "correct it"
            )
        if NO_SUBNET in cidrs and not vpc_is_wrong:
            problems.append(
                f"lambdafs_vpc_cidr {vpc_cidr} has no room for the default {name}; expected a /16; "
                f"correct it, or set {name}"
            )
        elif not vpc_is_wrong:
            problems += _network_problems(name, cidrs)
        subnets += [(name, subnet) for subnet in map(parse_network, cidrs) if subnet is not None]
    problems += [
        f"{name} contains {subnet}, which is outside lambdafs_vpc_cidr {vpc}; expected a subnet of it; correct one of "
        "the two"
        for name, subnet in subnets
        if vpc is not None and not vpc_is_wrong and not subnet.subnet_of(vpc)
    ]
    problems += [
        f"{second_name} contains {second}, which overlaps {first} of {first_name}; expected separate subnets; correct "
        "one"
        for (first_name, first), (second_name, second) in combinations(subnets, 2)
        if first.overlaps(second)
    ]
    return problems


def _own_machine_problems(settings: Settings) -> list[str]:
    if settings.get("lambdafs_subnet") and settings.get("lambdafs_cloud") == "aws":
        return ["lambdafs_subnet is only for your own machines, and lambdafs_cloud is aws: use lambdafs_vpc_cidr"]
    if settings.get("lambdafs_firewall") is False and settings.get("lambdafs_cloud") == "aws":
        return ["lambdafs_firewall is only for your own machines, and lambdafs_cloud is aws: remove it"]
    return []


def address_problems(settings: Settings) -> list[str]:
    """Each fixed private address in use must be unique, and assignable in a public subnet."""
    cidrs = [] if settings.get("lambdafs_subnet_ids") else settings.get("lambdafs_public_subnet_cidrs") or []
    subnets = [subnet for subnet in map(parse_network, cidrs) if subnet is not None]
    owners: dict[ipaddress.IPv4Address, str] = {}
    problems = []
    for tier in TIERS:
        name = f"lambdafs_{tier}_private_ips"
        count = max(0, settings.get(f"lambdafs_{tier}_count") or 0)
        for text in (settings.get(name) or [])[:count]:
            address = _address(text)
            if address is None:
                problems.append(f"{name} contains {text!r}; expected an IPv4 address such as 10.0.8.233; correct it")
                continue
            problem = _placement_problem(address, subnets)
            if not problem and subnets and settings.get("lambdafs_single_zone") and address not in subnets[0]:
                problem = (
                    f"is outside the first public subnet {subnets[0]}; expected all VMs there with"
                    " lambdafs_single_zone; set that to false, or choose another address for a new VM"
                )
            if address in owners:
                problem = f"is already in {owners[address]}; expected one VM per address; change one of them"
            owners.setdefault(address, name)
            if problem:
                problems.append(f"{name} contains {address}, which {problem}")
    return problems


def operator_cidr_problems(settings: Settings) -> list[str]:
    """The networks that may reach SSH and the Kubernetes API; the latter default to the former."""
    operator = settings.get("lambdafs_operator_cidrs") or []
    endpoint = endpoint_ranges(operator, settings.get("lambdafs_eks_endpoint_cidrs") or [])
    named = {
        "lambdafs_operator_cidrs": operator,
        "lambdafs_eks_endpoint_cidrs": [cidr for cidr in endpoint if cidr not in operator],
    }
    return [
        f"{name} contains {cidr!r}; expected a network such as 203.0.113.7/32; {_network_advice(cidr)}"
        for name, cidrs in named.items()
        for cidr in cidrs
        if not _is_network(cidr)
    ]


def bastion_problems(settings: Settings) -> list[str]:
    """A bastion connection requires a bastion host."""
    if settings.get("lambdafs_connection") != "bastion" or settings.get("lambdafs_bastion"):
        return []
    return ["lambdafs_bastion is empty; expected user@host, because lambdafs_connection is bastion; set it"]


def _ssh_source_problems(settings: Settings) -> list[str]:
    """The detected public address of the control node is not the source of a connection to a private address."""
    source = _SSH_SOURCES.get(settings.get("lambdafs_connection", ""))
    if not source or settings.get("lambdafs_operator_cidrs") != []:
        return []
    return [
        f"lambdafs_operator_cidrs is empty and lambdafs_connection is {settings['lambdafs_connection']}; expected a "
        f"range with {source}, from which the VMs are reached; set it"
    ]


def ssh_source_warnings(settings: Settings) -> list[str]:
    """Only a warning, because a VPC or a VPN can use public ranges for its private addresses."""
    source, cidrs = _SSH_SOURCES.get(settings.get("lambdafs_connection", "")), settings.get("lambdafs_operator_cidrs")
    if not source or not cidrs or any(is_refused(cidr) or cidr.endswith("/0") for cidr in cidrs):
        return []
    return [f"lambdafs_operator_cidrs has only public ranges: SSH will time out unless one of them has {source}"]


def operator_cidr_warnings(settings: Settings) -> list[str]:
    """Access from the whole Internet is allowed, but deserves a warning."""
    exposed = "the metadata" if settings.get("lambdafs_cloud") == "none" else "SSH"
    return [
        f"lambdafs_operator_cidrs contains {cidr}: {exposed} will be open to the whole Internet"
        for cidr in settings.get("lambdafs_operator_cidrs") or []
        if _is_network(cidr) and ipaddress.ip_network(cidr).prefixlen == 0
    ]


def aws_limit_warnings(settings: Settings) -> list[str]:
    """Values above the limits that AWS had at the time of this release."""
    return [
        f"{name} is {value}, more than the {limit} {unit}: AWS will refuse it unless it has raised that limit"
        for end, (limit, unit) in _AWS_LIMITS.items()
        for name, value in settings.items()
        if name.startswith(SETTINGS_PREFIX) and name.endswith(end) and value > limit
    ]


def shared_database_warnings(settings: Settings, hopsfs_namenodes: int) -> list[str]:
    """A warning if NameNodes of both systems can serve one database.

    Args:
        settings: of the deployment.
        hopsfs_namenodes: how many are in the inventory; they stay if their count is not set.
    """
    database = settings.get("lambdafs_ndb_database")
    wanted = str(settings.get("lambdafs_hopsfs_namenode_count", "")).strip()
    both_live = settings.get("lambdafs_eks") and (wanted.strip("0") if wanted else hopsfs_namenodes)
    caches = [name for name in ("lambdafs_namenode_cache", "lambdafs_hopsfs_cache") if settings.get(name)]
    if not both_live or database is None or database != settings.get("lambdafs_hopsfs_database"):
        return []
    stale = f", and reads can be stale with {' and '.join(caches)}" if caches else ""
    return [
        f"λFS and HopsFS both serve database {database}, where they ignore each other's subtree locks{stale}; use each"
        " system on its own paths, or give HopsFS an empty file system of its own with lambdafs_hopsfs_database"
    ]


def _file_system_problems(settings: Settings) -> list[str]:
    """Values that Hadoop's configuration would accept and the file systems cannot use."""
    problems = []
    percent, handlers = settings.get("lambdafs_random_http_percent", 0), settings.get("lambdafs_hopsfs_handlers", 1)
    if not 0 <= percent <= 100:
        problems.append(f"lambdafs_random_http_percent is {percent}; expected 0 to 100; correct it")
    if handlers < 1:
        problems.append(f"lambdafs_hopsfs_handlers is {handlers}; expected 1 or more; correct it")
    for name in ("lambdafs_write_only_deployments", "lambdafs_access_time_precision_ms"):
        if settings.get(name, 0) < 0:
            problems.append(f"{name} is {settings[name]}; expected 0 or more; correct it")
    return problems


RULES: tuple[Rule, ...] = (
    _file_system_problems,
    cluster_name_problems,
    region_problems,
    zone_problems,
    count_problems,
    ndb_count_problems,
    ndb_account_problems,
    scaling_problems,
    volume_problems,
    _volume_performance_problems,
    image_problems,
    tag_problems,
    subnet_problems,
    subnet_id_problems,
    _own_machine_problems,
    address_problems,
    operator_cidr_problems,
    bastion_problems,
    _ssh_source_problems,
    eks_problems,
    duration_problems,
)


def settings_problems(settings: Settings) -> list[str]:
    """Every problem that the rules find, in the order of the rules."""
    return [problem for rule in RULES for problem in rule(settings)]


def parse_network(cidr: object) -> ipaddress.IPv4Network | None:
    """Parse an IPv4 CIDR; None if it is invalid."""
    if not isinstance(cidr, str) or "/" not in cidr:
        return None
    try:
        return ipaddress.IPv4Network(cidr)
    except ValueError:
        return None


def _network_problems(name: str, cidrs: Iterable[object]) -> list[str]:
    problems = []
    for cidr in cidrs:
        network = parse_network(cidr)
        if network is None:
            problems.append(
                f"{name} contains {cidr!r}; expected a network such as 10.0.0.0/20; {_network_advice(cidr)}"
            )
        elif not 16 <= network.prefixlen <= 28:
            problems.append(f"{name} contains {network}; expected a size that AWS allows, /16 to /28; correct it")
    return problems


def _network_advice(cidr: object) -> str:
    try:
        return f"did you mean {ipaddress.ip_network(str(cidr), strict=False)}?"
    except ValueError:
        return "correct it"


def _is_network(cidr: object) -> bool:
    try:
        ipaddress.ip_network(str(cidr))
    except ValueError:
        return False
    return True


def _address(text: object) -> ipaddress.IPv4Address | None:
    try:
        return ipaddress.IPv4Address(str(text))
    except ValueError:
        return None


def _placement_problem(address: ipaddress.IPv4Address, subnets: list[ipaddress.IPv4Network]) -> str:
    """Why a VM cannot use the address; empty if it can, or if there is no valid subnet to check against."""
    home = next((subnet for subnet in subnets if address in subnet), None)
    if home is None:
        if not subnets:
            return ""
        return (
            f"is outside the public subnets {_join(subnets)}; expected an address inside one of them; "
            "change it, or remove it to let AWS choose"
        )
    offset = int(address) - int(home.network_address)
    if offset < 4 or address == home.broadcast_address:
        return f"AWS reserves in {home} (the first four addresses and the last); expected another; change it"
    return ""


def _join(items: Iterable[object]) -> str:
    return ", ".join(str(item) for item in items)


def _choice(items: Iterable[object]) -> str:
    *first, last = [str(item) for item in items]
    return f"{', '.join(first)} or {last}" if first else last
