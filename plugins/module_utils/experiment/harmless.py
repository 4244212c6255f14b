# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The allow-list for publication: which keys and values of settings, experiments and results are known to be harmless.

Nothing here searches for private values. A text is harmless only if it has a known form in a known place.
A place is the path of keys to a value, such as `labels/deployment/zookeeper`. An item has its list's place.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from ..benchmark.config import OPERATIONS
from ..benchmark.manifest import SECRET
from ..benchmark.plan import BENCHMARKS
from ..common.secret_parts import Secret
from ..common.tiers import ALL

_NUMBER = r"[-+]?(?:\d{1,19}(?:\.\d{1,20})?|\.\d{1,20})(?:[eE][-+]?\d{1,3})?"
_QUANTITY = re.compile(
    rf"({_NUMBER}) ?(?:[kmgtp]i?b?|b|%|f|[num]?s|h|d|(?:milli)?(?:second|minute|hour|day)s?)?", re.IGNORECASE
)
# A number under such a name identifies or authenticates someone
_IDENTITY = re.compile(
    r"(?:(?:^|[._/-]|(?-i:(?<=[a-z])(?=[A-Z])))(?:account|user|owner|tenant|host|address|ip|[ug]?id|pin|pw|key)"
    r"(?:name)?|account_?id|tags)$",
    re.IGNORECASE,
)
# An AWS account has 12 digits, so such a number must be round, or have been measured
_ACCOUNT_DIGITS = 12
_MEASURED = re.compile(r"parts/|outcome/(?!properties|problems)")
# These describe a secret without being one, as in dfs.namenode.delegation.token.max-lifetime
_ABOUT_A_SECRET = re.compile(r"(?:lifetime|interval|timeout|length|size)$", re.IGNORECASE)
_INSTANCE_TYPE = r"[a-z]{1,4}\d[a-z]{0,5}(?:-flex)?\.(?:nano|micro|small|medium|\d{0,3}x?large|metal(?:-\d+xl)?)"
_REGION = r"(?:af|ap|ca|cn|eu|il|me|mx|sa|us)(?:-gov)?-(?:central|(?:north|south)?(?:east|west)?)-\d"
_CHECKSUM = r"(?:sha\d+:|md5:)?(?:[0-9a-f]{32}|[0-9a-f]{40}|[0-9a-f]{64}|[0-9a-f]{128})"
_BUILD_ID = r"[0-9a-f]{12}"
_DIGEST = re.compile(r"(.+)(@sha256:[0-9a-f]{64})")
_VERSION = r"v?\d{1,4}(?:\.\d{1,4}){0,2}(?:[._+-]?(?:SNAPSHOT|RC|rc|dev|a|b|_)\d{0,4})?"
_CLASS = r"(?:org\.apache|io\.hops|com\.mysql|com\.sun|javax?)(?:\.[a-z][a-z0-9]*)*(?:[.$][A-Z][A-Za-z0-9]*)+"
_SYSTEM = "lambdafs|hopsfs|hopsfs_cache"
_LIBRARY = r"(?:hadoop|hops)(?:-[a-z]+)+"
# A template that computes a number from a host's size
_FORMULA = r"\{\{(?:[ ()*/+|,\[\]-]|\d{1,6}(?:\.\d+)?\b|ansible_(?:processor_\w+|memtotal_mb)\b|int|round|min|max)+\}\}"
# A regular expression of words and number patterns. It has no literal after `=`, and none with a dot, slash or @
_EXPRESSION = (
    r"(?:[A-Za-z]\d{1,2}\b|[A-Za-z_]++(?!\d)|[ ,()|^$*+?#%-]|[=:](?! *\w)|\(\?:|\\[dswbDSW()\[\]]|\\\.(?=\\d|\[|\?)"
    r"|\.[*+]|\{\d{1,2}(?:,\d{0,2})?\}|\[(?:0-9|\\d|\\?[.,+eE-])+\])++"
)
_ANYWHERE = re.compile(
    rf"|true|false|yes|no|on|off|none|null|auto|default|trace|debug|info|warn|error|fatal|lru|lfu|fifo|random|tcp|udp"
    rf"|https?|{_FORMULA}",
    re.IGNORECASE,
)
_FIELD = r"[a-z][a-z0-9]*(?:_[a-z0-9]+)*"
# The keys of definitions, manifests and summaries below which the collection names the fields
_SECTIONS = (
    "operations|prepare|deployment|builds|deployed|variants|variant_builds|prices|labels|outcome|plan|experiment|client"
    "|config|tiers|node_groups|zones|versions|unit|vms|cpu_percent|cpu_sampled_seconds|collected|parts"
)
_CAMEL_CASE = r"[A-Za-z][a-z]*(?:[A-Z][a-z]*)+"
# A part of a property's name has digits only in a technical term, unlike the name of a host
_PART = r"(?:s3a?|log4j2?|(?i:v\d|l\d|p9\d|http2|md5|sha\d+|crc32|lz4)(?!\d)|[A-Za-z_-])++"
_TUNABLE = (
    "enabled?|size|depth|width|count|threads|capacity|entries|limit|max|min|threshold|ratio|factor|percent|chance"
    "|timeout|interval|delay|ttl|retries|ms|millis|seconds|bytes|[kmg]b|level|mode|policy|class|impl"
)
_NAMESPACES = (
    "admin|akka|autopurge|benchmark|com.mysql|com.sun|dfs|file|files|fs|ha|hadoop|hops|interleaved|io|ipc|java|javax|jdk"
    "|jute|log4j2?|metadatacache|ndb|net|num|raw|serverless|ssl|storage|sun|user|warmup|whisk|zookeeper"
).replace(".", r"\.")
# Hadoop puts the name of a user, bucket, account or name service after these words
_TAKES_A_NAME = r"proxyuser|bucket|account|address|namenodes|proxy\.provider|mounttable|acl|users?"
_DOMAIN = r"\..*\.(?:com|org|net|edu|gov|internal)\b|\.(?:com|org|edu|local|lan|test|(?!ms|[kmg]b|id|on)[a-z]{2})$"
_PROPERTY = rf"(?!.*\.(?:{_TAKES_A_NAME})\.)(?!.*(?:{_DOMAIN})){_PART}(?:\.{_PART})+"
# The experiment has found its own properties in the jars. Another one must begin or end with a known word
_KNOWN_PROPERTY = rf"(?=(?:{_NAMESPACES})\.|.*[._-](?:{_TUNABLE})$){_PROPERTY}"
# The texts that are harmless at the end of a place
_TEXTS = {
    # Names that the user chose for the paper
    r"^name|^labels/experiment": r"(?s:.*)",
    r"^builds/\*/label|^(?:builds/\*/parts|experiment/build)/variant/name": r"(?s:.*)",
    r"^caveat": r"(?:[^\W\d_]++|\d{1,6}\b|[ '()-]|[,.;:](?= |$))+",
    r"^metrics/\*": _EXPRESSION,
    # The experiment
    r"systems?|platform": _SYSTEM,
    r"^declared_properties": _PROPERTY,
    r"^original": r"original\.json",
    r"^variants/\*/(?:jar|software)": r"jars/[0-9a-f]{12}\.jar|~/bundle(?:-\d{1,2})?",
    r"^operations|benchmark|benchmark_name": "|".join(BENCHMARKS),
    r"spread": "same|different",
    r"distribution": "UNIFORM|PARETO|POISSON|ZIPF",
    r"subtree_root": r"/benchmark(?:/experiment\.(?:lambdafs|hopsfs)/prepared)?",
    # Machines
    r"instance_types?": _INSTANCE_TYPE,
    r"deployment/\w+": rf"(?:\d{{1,6}} ?)?(?:{_INSTANCE_TYPE})?(?:, (?:{_INSTANCE_TYPE})?)?",
    r"region|zones/\w+": rf"{_REGION}[a-z]?",
    r"ami_type": r"(?:AL2|AL2023|BOTTLEROCKET)_(?:x86_64|ARM_64)(?:_STANDARD)?",
    r"shared_hosts": "|".join([*(tier.group for tier in ALL), "invoker"]),
    r"ansible_distribution": "Ubuntu|Debian|Amazon|RedHat|Rocky|AlmaLinux",
    r"ansible_kernel": r"\d\.\d+\.\d+(?!\.)"
    r"(?:[.+_-](?:\d{1,6}|aws|generic|cloud|amd64|arm64|x86_64|(?:deb|el|amzn)\d+))*",
    # Settings
    r"^cluster|lambdafs_cluster(?:_name)?": "lambdafs",
    r"lambdafs_size": "paper|trial",
    r"database": "vanilla_hopsfs|hopsfs_metadata",
    r"eks_openwhisk_namenode_kind": r"generic-namenode:\d+",
    r"eks_openwhisk_namenode_limit": r"a share of (?:\d+|None)",
    r"tuning/\w+": "set per host",
    r"serverless\.platform": "openwhisk|nuclio",
    r"hadoop\.security\.authentication": "simple|kerberos",
    r"innodb_flush_method": "fsync|O_DSYNC|O_DIRECT(?:_NO_FSYNC)?",
    r"/ThreadConfig": r"(?:(?:ldm|query|recover|tc|send|recv|main|rep|io|count|cpubind|cpuset)\b|[\d={}, -])+",
    r"(?i:pullpolicy)": "Always|IfNotPresent|Never",
    r"containerFactory/impl": "docker|kubernetes",
    r"(?i:class|class_name|classes|impl|provider|factory|policy|main)": _CLASS,
    # Software
    r"labels/build|^(?:deployed|variant_builds/\w+)/[^/]+": _BUILD_ID,
    r"checksum|sha256|libraries/[^/]+|/(?:hadoop|utility|jar|software|namenode_jars)": _CHECKSUM,
    r"shaded": _LIBRARY,
    r"images(?:/[^/]+)?": r"(?:openwhisk/[a-z]+(?:-[a-z]+)*(?:-v[\d.]+)?|scusemua/java8action)"
    rf"(?::(?:latest|nightly|{_VERSION}|[0-9a-f]{{7}}))?(?:@sha256:[0-9a-f]{{64}})?|sha256:[0-9a-f]{{64}}",
    r"version|versions/\w+": rf"(?:{_VERSION}(?:-[0-9a-f]{{40}})?(?:\+|$))+"
    r"|Hadoop \d(?:\.\d+){2,3}(?:-SNAPSHOT|-RC\d+)?"
    rf'|(?:openjdk|java) version "{_VERSION}"(?: \d{{4}}-\d\d-\d\d)?|Compiled with protoc {_VERSION}',
    # A run
    r"^outcome/(?:started|ended)": r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ",
    r"^outcome/phase": "not started|starting|waiting|running|ended",
    r"^outcome/latency_ms/samples": r"operations|(?:requests of 1 ms|the first request of each operation)[a-z ,'-]+",
    r"^plan/done": "|".join(re.escape(benchmark.done) for benchmark in BENCHMARKS.values()),
}

_CHART_PARTS = (
    "whisk|k8s|nginx|controller|scheduler|invoker|db|kafka|zookeeper|etcd|redis|apigw|metrics|probes|affinity"
)
# The keys that are harmless in the mapping at the end of a place. The first match decides
_KEYS = {
    r"^vms": "",
    r"^axis": rf"{_FIELD}|{_PROPERTY}",
    r"^variants/\*/properties|variant/properties|deployment/properties": _PROPERTY,
    r"^builds": _BUILD_ID,
    r"instance_types|prices/instances": _INSTANCE_TYPE,
    r"latency_counts": _NUMBER,
    r"libraries": _LIBRARY,
    r"classes": _CLASS,
    r"^config": rf"{_FIELD}|{_CAMEL_CASE}",
    r"properties": rf"(?:hdfs|core)(?:_site|-site\.xml)|ndb_config|ndb-config\.properties|{_KNOWN_PROPERTY}",
    r"properties/[^/]+|workload_extra|^workload": _KNOWN_PROPERTY,
    # The servers do not start with a name that they do not know
    r"ndb_mgmd_extra_parameters": rf"{_CAMEL_CASE}|Diskless|Numa|Arbitration",
    r"ndb_sql_extra_settings": r"[a-z]+(?:[_-][a-z]+)+",
    r"zookeeper_extra_settings": rf"{_CAMEL_CASE}|{_KNOWN_PROPERTY}",
    r"eks_openwhisk_values": _CHART_PARTS,
    r"eks_openwhisk_values/.*(?i:annotations|labels|selector|env|hosts|aliases|users|auth)": "",
    r"eks_openwhisk_values/.+": rf"{_CAMEL_CASE}|[a-z]+",
    r"_limits(?:_m[bs])?": "min|std|max",
    r"eks_openwhisk_volume_sizes_mib": _CHART_PARTS,
    r"workload_percentages": "|".join(OPERATIONS),
    r"tuning/.+|/jvm_options": "",
    r"^parts/latencies": r"[a-z0-9]+(?:[ _][a-z]+)*",
    rf"^(?:settings|(?:{_SECTIONS})(?:/.+)?)?": _FIELD,
    r"": "",
}
# Mappings whose keys are names that the user chose for the paper, or IDs. A place has * for such a key
_BY_NAME = re.compile(r"variants|metrics|variant_builds/\w+")
_BY_ID = ("builds", "vms")
_OPTIONS = re.compile(r"(?:_options|Options|^plan/argv)$")
_FLAG = re.compile(
    r"-(?:server|client|[ed]s?a|verbose:(?:gc|class|jni)|XX:[+-][A-Z]\w+|Xlog:gc\*?|Xshare:(?:on|off|auto)"
    r"|X(?:m[nsx]|ss)\d+[kKmMgGtT]?|X(?:int|comp|mixed|batch|rs|noclassgc|verify:none))"
)
_ASSIGNMENT = re.compile(rf"-XX:(?P<flag>[A-Z]\w+)|-D(?P<property>{_KNOWN_PROPERTY})")
_OPTION_WITH_PATH = re.compile(r"-(?:Xloggc|Xlog|javaagent|agentlib|agentpath|Xbootclasspath)(?=[:/])")
_ABSENT = object()


@dataclass(frozen=True)
class Harmless:
    """The harmless part of a value, and the name of each omission. The names are harmless too."""

    value: Any
    omitted: list[str]


@dataclass
class Placeholders:
    """Numbers omitted values in their order, so that equal values stay equal and nothing else about them is known."""

    _numbers: dict[str, int] = field(default_factory=dict)

    def of(self, value: Any) -> str:
        """Return the placeholder of a value."""
        text = json.dumps(value, sort_keys=True, default=repr)
        return f"omitted-{self._numbers.setdefault(text, len(self._numbers) + 1)}"


def harmless_part(document: Mapping[Any, Any], placeholders: Placeholders | None = None) -> Harmless:
    """Filter settings by their names, an experiment's file or definition, or a run's manifest or summary.

    Args:
        placeholders: replaces what is not harmless. Without it, that key or list item is dropped.
    """
    walk = _Walk(placeholders)
    return Harmless(walk.mapping(document, "", ""), list(dict.fromkeys(walk.omitted)))


@dataclass
class _Walk:
    """One pass over a document. Each method takes a value, its place, and its name for readers."""

    placeholders: Placeholders | None
    omitted: list[str] = field(default_factory=list)

    def mapping(self, mapping: Mapping[Any, Any], place: str, name: str) -> dict[Any, Any]:
        kept = {}
        is_named = _BY_NAME.fullmatch(place) is not None
        for key, item in mapping.items():
            own = _joined(place, "/", "*" if is_named or place in _BY_ID else key)
            if is_named or (key != "" and _key_form(place).fullmatch(str(key))):
                kept[key] = self.value(item, own, _joined(name, ".", "*" if place in _BY_ID else key))
            else:
                shown = self._omit(key, f"a key of {name or 'the file'}")
                if shown is not _ABSENT:
                    is_known = place in _BY_ID
                    kept[shown] = self.value(item, own, f"{name}.*") if is_known else self._placeholder(item)
        return {key: item for key, item in kept.items() if item is not _ABSENT}

    def value(self, value: Any, place: str, name: str) -> Any:
        if isinstance(value, Mapping):
            return self.mapping(value, place, name)
        if isinstance(value, list | tuple):
            return [kept for item in value if (kept := self._item(item, place, name)) is not _ABSENT]
        if isinstance(value, str) and (parsed := _parsed_label(value, place)):
            return json.dumps(self.value(parsed, place, name), sort_keys=True, ensure_ascii=False)
        if _is_harmless(value, place):
            return value
        if isinstance(value, str) and _OPTIONS.search(place):
            return " ".join(self.value(value.split(), place, name))
        if isinstance(value, str) and "images" in place and (pinned := _DIGEST.fullmatch(value)):
            repository = self._omit(pinned[1], name)
            return pinned[2][1:] if repository is _ABSENT else f"{repository}{pinned[2]}"
        omitted = self._omit(value, name)
        # The expression of a metric needs a group
        return f"({omitted})" if place == "metrics/*" and omitted is not _ABSENT else omitted

    def _item(self, item: Any, place: str, name: str) -> Any:
        if not _OPTIONS.search(place) or isinstance(item, Mapping | list | tuple):
            return self.value(item, place, name)
        text = item.value if isinstance(item, Secret) else item
        option, _equals, argument = str(text).partition("=")
        assignment = _ASSIGNMENT.fullmatch(option)
        if isinstance(item, str):
            own = assignment and (assignment["flag"] or assignment["property"])
            if _FLAG.fullmatch(item) or (own and _is_harmless(argument, f"option/{own}")):
                return item
        known = assignment or _OPTION_WITH_PATH.match(option)
        return self._omit(item, f"{known[0] if known else 'an item'} in {name}")

    def _omit(self, value: Any, name: str) -> Any:
        self.omitted.append(" ".join(name.split()))
        return self._placeholder(value)

    def _placeholder(self, value: Any) -> Any:
        return self.placeholders.of(value) if self.placeholders else _ABSENT


def _joined(parent: str, separator: str, key: Any) -> str:
    return f"{parent}{separator}{key}" if parent else str(key)


def _parsed_label(text: str, place: str) -> Sequence[Any] | Mapping[str, Any] | None:
    """The list or mapping that a run's tuning label has as JSON."""
    if place.startswith("labels/tuning/") and text.startswith(("[", "{")):
        with suppress(ValueError):
            parsed: Sequence[Any] | Mapping[str, Any] = json.loads(text)
            return parsed
    return None


def _is_harmless(value: Any, place: str) -> bool:
    """Whether a single value is."""
    if value is None or isinstance(value, bool) or value in ("", "true", "false"):
        return True
    if not isinstance(value, str | int | float) or _is_secret_place(place):
        return False
    text = str(value)
    if any(form.fullmatch(text) for form in _text_forms(place)):
        return True
    if quantity := _QUANTITY.fullmatch(text):
        digits = quantity[1].removesuffix(".0")
        may_be_account = len(digits) == _ACCOUNT_DIGITS and digits.isdecimal() and not _MEASURED.match(place)
        may_be_identity = len(digits) > 1 and digits.isdecimal() and _IDENTITY.search(place)
        return not may_be_identity and not (may_be_account and int(digits) % 1000 and int(digits) % 1024)
    return isinstance(value, float) or _ANYWHERE.fullmatch(text) is not None


@cache
def _is_secret_place(place: str) -> bool:
    return any(SECRET.search(key) and not _ABOUT_A_SECRET.search(key) for key in place.split("/"))


@cache
def _text_forms(place: str) -> list[re.Pattern[str]]:
    return [re.compile(form) for end, form in _TEXTS.items() if re.search(f"(?:{end})$", place)]


@cache
def _key_form(place: str) -> re.Pattern[str]:
    return next(re.compile(form) for end, form in _KEYS.items() if re.search(f"(?:{end})$", place))
