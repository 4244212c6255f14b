# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The file that defines an experiment: systems, operations, numbers of clients, repetitions.

Omitted keys have the defaults of the role `benchmark`, so the file alone determines what is run.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

from ..settings.control_node import missing_requirements

with suppress(ImportError):  # ansible-core requires it, but ansible-test imports module_utils without it
    import yaml

from ansible.module_utils.common.yaml import yaml_load

from ..benchmark.config import HOPSFS, LAMBDAFS, SYSTEMS
from ..benchmark.plan import BENCHMARKS, benchmark_problems
from ..common.repeated_keys import repeated_key_problems
from .axis import (
    DEPLOYMENT_AXES,
    DEPLOYMENTS,
    HOPSFS_CACHE,
    HOPSFS_NAMENODES,
    REALS,
    SCALE_OUT,
    affects,
    axis_of,
    deployment_axis,
    points_of,
    reported_value,
)
from .file_secrets import secret_problems
from .metrics import METRICS, metric_problems
from .properties import is_property, property_problem
from .typed_values import load_as_typed
from .variants import PROPERTIES, VARIANTS, variant_form_problems, variant_problems, variants_of, with_settings

# System of an experiment: the file system whose VMs and utility it runs on
PLATFORMS: Mapping[str, str] = {LAMBDAFS: LAMBDAFS, HOPSFS: HOPSFS, HOPSFS_CACHE: HOPSFS}
# Of a definition. One without this key is from a version in which `hopsfs` had its cache on
FORMAT = 3
# A key that definitions up to release 0.8.0 lack: their runs without a warm-up inherited the NameNodes of the last run
RESTARTS = "restarts"
# A key that definitions up to release 0.10.0 lack: repetitions with a warm-up shared their NameNodes
OWN_STARTS = "own_starts"
# The key with the properties that no jar has, because the code composes their names
DECLARED = "declared_properties"
MAX_BYTES = 65_536
# The directory of the results with what repeats the experiment, and its copy of the file
REPEAT, REPEATED_FILE = "repeat", "experiment.yml"
# The key of that copy with the record of the builds that a repeat must have
ORIGINAL = "original"
_MAX_DEPTH, _MAX_VALUES, _MAX_RUNS = 10, 10_000, 10_000
# hdfs dfs expands these, and would delete other directories than the experiment's
_GLOB = re.compile(r"[*?\[\]{}\\]|/\.\.?(/|$)")
ROLE_DEFAULTS = Path(__file__).resolve().parents[3] / "roles" / "benchmark" / "defaults" / "main.yml"
NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,99}")
# Key: its default, and the least value of what is a number
NUMBERS: Mapping[str, tuple[int, int]] = {"repetitions": (3, 1), "warmups": (1, 0), "hopsfs_namenodes": (1, 1)}
KEYS = (
    "name",
    "systems",
    "operations",
    "clients",
    "axis",
    VARIANTS,
    DECLARED,
    DEPLOYMENTS,
    *NUMBERS,
    "settings",
    "prepare",
    METRICS,
    "paper_figure",
    SCALE_OUT,
    ORIGINAL,
)
_PAPER_FIGURES = (8, 11, 12, 14, 15)
# It determines the bursts of the Spotify workload. The paper's figures have the utility's default
SEED, PAPER_SEED = "benchmark.random.seed", 0
# The settings that answer the prompts of a benchmark
SETTINGS: Mapping[str, tuple[str, ...]] = {
    "threads": ("threads",),
    "operations": ("operations",),
    "trials": ("trials", "warmup_trials"),
    "paths": ("shuffle",),
    "directories": ("spread",),
    "subtree": ("subtree_root", "subtree_depth", "subtree_width"),
    "workload": (
        "workload_threads",
        "workload_warmup_files",
        "workload_warmup_wait_ms",
        "workload_duration_ms",
        "workload_rate_interval",
        "workload_rate_skipped",
        "workload_distribution",
        "workload_pareto_alpha",
        "workload_pareto_location",
        "workload_percentages",
        "workload_extra",
        "workload_kill_interval",
    ),
}
# Settings that do not influence what a run measures
LIMITS = ("timeout", "max_failed_percent")
COMMON = ("heap_gib", *LIMITS)
_RUN_SETTINGS = (*COMMON, *(key for need in SETTINGS if need != "subtree" for key in SETTINGS[need]))
# The benchmarks that print a result; the others create their input
MEASURED = tuple(name for name, benchmark in BENCHMARKS.items() if benchmark.done)
CREATING_FILES = tuple(name for name in MEASURED if BENCHMARKS[name].creates_files)
TREE, FILES = "create_subtree", "write_files_to_dirs"
MOST_PATHS = 1_000_000
PREPARE = ("subtree_root", "subtree_depth", "subtree_width", "threads", "operations")


class ExperimentError(Exception):
    """What is wrong with an experiment's file; `problems` has a sentence each."""

    def __init__(self, problems: Sequence[str]) -> None:
        """Keep the problems."""
        super().__init__("; ".join(problems))
        self.problems = list(problems)


def require_scipy() -> None:
    """Raise ExperimentError if the confidence intervals cannot be computed. It does not import scipy, which is slow."""
    if missing := missing_requirements([], ["scipy"]):
        raise ExperimentError([f"The control node lacks what the ratios need, expected {missing[0]}"])


@cache
def setting_defaults() -> Mapping[str, Any]:
    """The defaults of the role `benchmark`, by the names that the experiment's file has for them."""
    found: Mapping[str, Any] = yaml_load(ROLE_DEFAULTS.read_text(encoding="utf-8"))
    return {name.removeprefix("benchmark_"): value for name, value in found.items()}


def read_experiment(content: bytes, file_name: str) -> dict[str, Any]:
    """The experiment, with a value for every key, and all settings of each operation.

    Args:
        content: of the file.
        file_name: the default name of the experiment; also used in error messages.

    Raises:
        ExperimentError: something in it cannot be used.
    """
    given = parsed(content, file_name)
    problems = list(form_problems(given))
    if problems:
        raise ExperimentError([f"{file_name}: {problem}" for problem in problems])
    common = given.get("settings") or {}
    operations = given["operations"]
    if not isinstance(operations, Mapping):
        operations = dict.fromkeys(listed(operations))
    axis = given.get("axis") or {DEPLOYMENTS: given.get(DEPLOYMENTS, [])}
    axis = {name: _ordered(listed(values)) for name, values in axis.items() if listed(values)}
    definition = {
        "format": FORMAT,
        RESTARTS: True,
        OWN_STARTS: True,
        "name": given.get("name", Path(file_name).stem),
        "systems": listed(given.get("systems", list(SYSTEMS))),
        "clients": sorted(listed(given.get("clients", 0))),
        "axis": axis,
        **({VARIANTS: variants_of(given[VARIANTS])} if VARIANTS in given else {}),
        **({DECLARED: listed(given[DECLARED])} if given.get(DECLARED) else {}),
        "namenode_deployments": axis.get(DEPLOYMENTS, []),
        **{key: given.get(key, default) for key, (default, _least) in NUMBERS.items()},
        "operations": {name: settings_of(name, {**common, **(own or {})}) for name, own in operations.items()},
        "prepare": {key: setting_defaults()[key] for key in PREPARE} | dict(given.get("prepare") or {}),
        **({METRICS: dict(given[METRICS])} if given.get(METRICS) else {}),
        **({"paper_figure": given["paper_figure"]} if "paper_figure" in given else {}),
        **({SCALE_OUT: True} if given.get(SCALE_OUT) else {}),
    }
    if "paper_figure" in given and (workload := definition["operations"].get("random_workload")):
        for own in (workload, *(variant.get("settings", {}) for variant in definition.get(VARIANTS, {}).values())):
            if "workload_extra" in own:
                own["workload_extra"] = {SEED: PAPER_SEED, **own["workload_extra"]}
    problems = list(value_problems(definition))
    if problems:
        raise ExperimentError([f"{file_name}: {problem}" for problem in problems])
    return definition


def parsed(content: bytes, file_name: str) -> Mapping[str, Any]:
    """The file's mapping. A byte order mark and any line ends are taken."""
    if len(content) > MAX_BYTES:
        raise ExperimentError([f"{file_name} is too large, expected at most {MAX_BYTES} bytes: shorten it"])
    try:
        excess = _excess(content)
        found, ambiguous = (None, []) if excess else load_as_typed(content)
    except yaml.reader.ReaderError as error:
        place = f"byte {error.character:#04x} at {error.position}"
        raise ExperimentError([f"{file_name} has {place}, expected UTF-8: save it in that encoding"]) from error
    except Exception as error:  # whichever the YAML library has
        raise ExperimentError([f"{file_name} is not YAML: {' '.join(str(error).split())}: correct it"]) from error
    if excess:
        raise ExperimentError([f"{file_name} {excess}: simplify it"])
    if repeated := repeated_key_problems(content, file_name):
        raise ExperimentError(repeated)
    if ambiguous:
        raise ExperimentError([f"{file_name}: {problem}" for problem in ambiguous])
    if not isinstance(found, Mapping):
        kind = "nothing" if found is None else f"a {type(found).__name__}"
        raise ExperimentError([f"{file_name} holds {kind}, expected keys such as operations and clients: see the docs"])
    return found


def original_of(content: bytes, file: Path) -> Path | None:
    """The record of the experiment that a valid file repeats, if any. It is not part of the definition."""
    name = parsed(content, str(file)).get(ORIGINAL)
    return file.parent / name if name else None


def _excess(content: bytes) -> str:
    """The limit that the YAML exceeds once its aliases are expanded, or nothing. Found without expanding them."""
    anchors: dict[str | None, tuple[int, int]] = {}  # number of values, and depth
    unclosed: list[tuple[str | None, int]] = []  # anchor, and the number of values before it
    depths = [0]  # of the deepest value so far in each unclosed collection
    values = 0
    for event in yaml.parse(content, Loader=yaml.SafeLoader):
        if isinstance(event, yaml.CollectionStartEvent):
            unclosed.append((event.anchor, values))
            depths.append(0)
            anchors[event.anchor] = (1, _MAX_DEPTH + 1)  # an alias inside its own anchor nests without end
            values += 1
        elif isinstance(event, yaml.CollectionEndEvent):
            (anchor, before), depth = unclosed.pop(), depths.pop() + 1
            anchors[anchor] = (values - before, depth)
            depths[-1] = max(depths[-1], depth)
        elif isinstance(event, yaml.AliasEvent):
            size, depth = anchors.get(event.anchor, (1, 0))
            values += size
            depths[-1] = max(depths[-1], depth)
        elif isinstance(event, yaml.ScalarEvent):
            values += 1
        if len(unclosed) + depths[-1] > _MAX_DEPTH:
            return f"is nested too deeply, expected at most {_MAX_DEPTH} levels"
        if values > _MAX_VALUES:
            return f"has too many values, expected at most {_MAX_VALUES} with its aliases expanded"
    return ""


def listed(value: Any) -> list[Any]:
    """A list, also of a single value."""
    return list(value) if isinstance(value, (list, tuple)) else [value]


def _ordered(values: list[Any]) -> list[Any]:
    """Numbers ascend. Words and booleans keep the order of the file."""
    return sorted(values) if all(map(REALS.accepts, values)) else values


def is_number(value: object, least: int) -> bool:
    """Whether it is a whole number of at least this."""
    return isinstance(value, int) and not isinstance(value, bool) and value >= least


def form_problems(given: Mapping[str, Any]) -> Iterator[str]:
    """What keeps the file from being read as an experiment."""
    if "deployment" in given and "prepare" in given:
        yield f"this is the record of an experiment, expected its file: use {REPEAT}/{REPEATED_FILE} of the results"
        return
    for key in given:
        if key not in KEYS:
            yield f"key {key!r} is unknown, expected some of {', '.join(KEYS)}: correct it"
    for key, value in {"operations": given.get("operations"), "clients": given.get("clients", 0)}.items():
        if not value and value != 0:
            yield f"{key} is missing or empty, expected at least one: add it"
    for key, (default, least) in NUMBERS.items():
        if not is_number(given.get(key, default), least):
            yield f"{key} is {given[key]!r}, expected a whole number of {least} or more: correct it"
    for key, least in {"clients": 0, "namenode_deployments": 1}.items():
        sizes = listed(given.get(key, []))
        if not all(is_number(size, least) for size in sizes):
            yield f"{key} is {given[key]!r}, expected whole numbers such as [1, 2, 4]: correct it"
        elif len(set(sizes)) < len(sizes):
            yield f"{key} is {sizes}, expected each number once: remove the duplicates"
    if "axis" in given:
        yield from _axis_form_problems(given)
    if VARIANTS in given:
        yield from list(variant_form_problems(given[VARIANTS])) or (
            problem
            for name, variant in variants_of(given[VARIANTS]).items()
            for problem in _mapping_problems(f"{VARIANTS}.{name}.settings", variant.get("settings", {}))
        )
    if given.get(METRICS) is not None:
        yield from metric_problems(given[METRICS])
    if "paper_figure" in given and not (is_number(figure := given["paper_figure"], 0) and figure in _PAPER_FIGURES):
        yield f"paper_figure is {figure!r}, expected one of {', '.join(map(str, _PAPER_FIGURES))}: correct or remove it"
    if not isinstance(scale_out := given.get(SCALE_OUT, False), bool):
        yield f"{SCALE_OUT} is {scale_out!r}, expected true or false without quotes: correct it"
    if ORIGINAL in given and not (isinstance(original := given[ORIGINAL], str) and NAME.fullmatch(original)):
        yield f"{ORIGINAL} is {original!r}, expected the name of a file beside this one: correct or remove it"
    name = given.get("name", "x")
    if not isinstance(name, str) or not NAME.fullmatch(name):
        yield f"name is {name!r}, expected letters, digits, '.', '_' and '-': it names a directory"
    systems = listed(given.get("systems", list(SYSTEMS)))
    if not systems or any(str(system) not in PLATFORMS for system in systems) or len(set(systems)) < len(systems):
        yield f"systems is {given['systems']!r}, expected some of {', '.join(PLATFORMS)}, each once: correct it"
    operations = given.get("operations") or {}
    names = list(operations) if isinstance(operations, Mapping) else listed(operations)
    for name in names:
        if name not in MEASURED:
            yield f"operations has {name!r}, expected some of {', '.join(MEASURED)}: correct it"
    parts = {f"operations.{name}": own for name, own in operations.items()} if isinstance(operations, Mapping) else {}
    known = {*COMMON, *(key for name in MEASURED for need in BENCHMARKS[name].needs for key in SETTINGS[need])}
    for place, expected in {"settings": known, "prepare": set(PREPARE), **dict.fromkeys(parts, known)}.items():
        own = parts.get(place) if place in parts else given.get(place)
        if own is not None and not isinstance(own, Mapping):
            yield f"{place} is {own!r}, expected settings by their names: correct it"
        else:
            yield from (
                f"{place} has {key!r}, expected some of {', '.join(sorted(expected))}: correct it"
                for key in own or {}
                if key not in expected
            )
            yield from _mapping_problems(place, own or {})


def _mapping_problems(place: str, settings: Mapping[str, Any]) -> Iterator[str]:
    for key, value in settings.items():
        is_mapping = isinstance(value, Mapping) and all(isinstance(name, str) for name in value)
        if isinstance(setting_defaults().get(key), Mapping) and not is_mapping:
            yield f"{place}.{key} is {value!r}, expected values by their names: correct it"


def _axis_form_problems(given: Mapping[str, Any]) -> Iterator[str]:
    axis = given["axis"]
    if not isinstance(axis, Mapping) or len(axis) != 1:
        yield f"axis is {axis!r}, expected one setting with its values, such as {{threads: [8, 16]}}: correct it"
        return
    ((name, values),) = ((key, listed(value)) for key, value in axis.items())
    known = [*filter(_can_be_axis, _RUN_SETTINGS), *DEPLOYMENT_AXES]
    expected = varied.values if (varied := deployment_axis(name)) else REALS
    if name not in known and not is_property(name):
        yield f"axis has {name!r}, expected one of {', '.join(known)}, or a Hadoop property: correct it"
    elif is_property(name) and (problem := property_problem(name)):
        yield problem
    elif not values or not all(map(expected.accepts, values)):
        yield f"axis.{name} is {axis[name]!r}, expected {expected.description}: correct it"
    elif len(set(map(reported_value, values))) < len(values):
        yield f"axis.{name} is {values}, expected each value once: remove the duplicates"
    for key in (DEPLOYMENTS, HOPSFS_NAMENODES):
        if key in given and key in (name, DEPLOYMENTS):
            yield f"both axis and {key} are given, expected one of them: remove {key}"


def _can_be_axis(setting: str) -> bool:
    return setting not in LIMITS and REALS.accepts(setting_defaults()[setting])


def settings_of(name: str, given: Mapping[str, Any]) -> dict[str, Any]:
    """All settings that a benchmark heeds."""
    keys = [*COMMON, *(key for need in BENCHMARKS[name].needs for key in SETTINGS[need])]
    return {key: given.get(key, setting_defaults()[key]) for key in keys}


def value_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """What the benchmarks would refuse, by the keys of the file."""
    name = definition["name"]
    if not NAME.fullmatch(name):  # that of the file
        yield f"the file's name gives the experiment the name {name!r}, expected letters and digits: add the key name"
    variants = list(definition.get(VARIANTS, {"": {}}).values())
    sizes = len(definition["clients"]) * max(len(axis_of(definition)[1]), 1) * len(variants)
    points = len(definition["systems"]) * len(definition["operations"]) * sizes
    runs = points * definition["repetitions"] * (1 + definition["warmups"])
    if runs > _MAX_RUNS:
        yield f"the experiment has too many runs, expected at most {_MAX_RUNS}: lower repetitions, warmups or clients"
        return
    if misnamed := list(_name_problems(definition)):
        yield from misnamed
        return
    yield from _axis_problems(definition)
    yield from variant_problems(definition)
    yield from secret_problems(definition)
    measured = [with_settings(point, variant) for _value, point in points_of(definition) for variant in variants]
    operation_problems = dict.fromkeys(
        f"operations.{operation}: {problem.replace('benchmark_', '')}"
        for point in measured
        for operation, settings in point["operations"].items()
        for system in definition["systems"]
        # The paths come from the preparation
        for problem in benchmark_problems(
            operation, PLATFORMS[system], {**setting_defaults(), **settings, "paths_file": "prepared"}
        )
    )
    yield from operation_problems
    prepare = definition["prepare"]
    given = {**setting_defaults(), **prepare, "paths_file": "prepared"}
    found = dict.fromkeys(
        problem
        for benchmark in (TREE, FILES)
        for problem in benchmark_problems(benchmark, PLATFORMS[definition["systems"][0]], given)
    )
    yield from (f"prepare: {problem.replace('benchmark_', '')}" for problem in found)
    if _GLOB.search(root := str(prepare["subtree_root"])):
        yield f"prepare: subtree_root is {root!r}, expected a path without wildcards, '.' and '..': correct it"
    if not found and not operation_problems:
        yield from dict.fromkeys(problem for point in measured for problem in path_problems(point))


def properties_of(definition: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Each property that the file sets, after the name of its variant, which is empty for the axis."""
    if is_property(name := axis_of(definition)[0]):
        yield "", name
    for variant, own in definition.get(VARIANTS, {}).items():
        yield from ((variant, name) for name in own.get(PROPERTIES, ()))


def place_of(variant: str) -> str:
    """What messages call the place of a result of `properties_of`."""
    return f"{VARIANTS}.{variant}.{PROPERTIES}" if variant else "axis"


def _name_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """The declarations that have no effect, and the dotted names that mean a part of the file."""
    declared, used = definition.get(DECLARED, []), [name for _variant, name in properties_of(definition)]
    for name in declared:
        if name not in used:
            yield f"{DECLARED} has {name!r}, expected a property on the axis or of a variant: correct or remove it"
    for variant, name in properties_of(definition):
        parts = name.removeprefix("benchmark_").split(".")
        if name in declared or parts[0] not in (*KEYS, *_RUN_SETTINGS):
            continue
        setting = next((part for part in reversed(parts) if part in _RUN_SETTINGS), "")
        if not setting or parts[0] == "prepare":
            advice = "measure each value with a file of its own"
        elif _can_be_axis(setting) and not variant:
            advice = f"use the axis {setting}"
        else:
            whole = "all of " if isinstance(setting_defaults()[setting], Mapping) else ""
            advice = f"set {whole}{setting} in the settings of {'the' if variant else 'each'} variant"
        yield f"{place_of(variant)} has {name}, which is a part of this file, expected a property of Hadoop: {advice}"


def _axis_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Where the axis would not change what is measured, or could not be drawn."""
    name, _values = axis_of(definition)
    if not name:
        return
    if len(definition["clients"]) > 1:
        yield f"clients is {definition['clients']}, expected one number beside {name}: a figure has only one axis"
    if not (axis := deployment_axis(name)):
        for operation, settings in definition["operations"].items():
            if name not in settings:
                yield f"{name} does not affect {operation}, expected operations that use it: remove that operation"
        return
    if not any(affects(name, system) for system in definition["systems"]):
        found, expected = (" or ".join(systems) for systems in (definition["systems"], axis.systems))
        yield f"{name} does not affect {found}, expected {expected} in systems: correct it"


def path_problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Where the utility would give up, since it needs a path for each thread."""
    prepare = {key: value if key == "subtree_root" else int(value) for key, value in definition["prepare"].items()}
    if prepare["operations"] % prepare["threads"]:
        yield (
            f"prepare: operations is {prepare['operations']}, expected a multiple of threads, {prepare['threads']}:"
            " the utility divides the files among them"
        )
    # Search for the smallest sufficient depth, because a tree may be too large to count
    directories = 0
    for depth in range(prepare["subtree_depth"] + 1):
        directories += prepare["subtree_width"] ** (depth + 1)
        if directories >= MOST_PATHS:
            yield (
                f"prepare: subtree_depth {prepare['subtree_depth']} and subtree_width {prepare['subtree_width']} create"
                f" {directories} directories or more, expected less than {MOST_PATHS}: lower one of them"
            )
            return
    for name, settings in definition["operations"].items():
        if "directories" in BENCHMARKS[name].needs and settings["spread"] != "different":
            continue
        files = "paths" in BENCHMARKS[name].needs and not BENCHMARKS[name].uses_tree
        there = directories * (prepare["operations"] if files else 1)
        if "threads" in settings and there < int(settings["threads"]):
            yield (
                f"operations.{name}: threads is {settings['threads']}, expected no more than the {there} paths that"
                " prepare creates: raise subtree_width there"
            )
