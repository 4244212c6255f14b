# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the runs of an experiment, and finds those that have no result yet."""

from __future__ import annotations

import zlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from statistics import median
from typing import Any

from ..benchmark.config import HOPSFS, LAMBDAFS, SYSTEMS
from ..benchmark.plan import BENCHMARKS
from ..file_system.workspace import PREPARED, SCRATCH
from .axis import SCALE_OUT, SCHEDULER, axis_of, changes_of, points_of, reported_value, scales_out
from .capacity import created_inodes, prepared_inodes
from .file import FILES, LIMITS, OWN_STARTS, PLATFORMS, RESTARTS, SEED, TREE, settings_of
from .results import Result, key_of, successes
from .tuning import TUNING, tuning_label
from .variants import PROPERTIES, VARIANT_BUILDS, series_of, with_settings

Definition = Mapping[str, Any]
Run = dict[str, Any]

# The estimate for one run until durations are known, excluding the configured duration of the Spotify workload
RUN_SECONDS = 120
# For VMs that come, with all that is installed on them; for VMs that go
GROW_SECONDS, SHRINK_SECONDS = 420, 90
# To upgrade OpenWhisk's release for a point, and to restart its invokers
_RECONFIGURE_SECONDS = 240
# To restart the NameNodes of a system and create its directory
_SETUP_SECONDS = 120
# To restart the NameNodes before a run
_RESTART_SECONDS = 60
# A fraction of what bench/reset.py measures on two cores
_DELETIONS_PER_SECOND = 10_000
# What the utility writes besides, by the benchmark that prepares: pattern of the file with its paths
PATHS = {TREE: "output/createSubtree-*.txt", FILES: "output/writeToDirectoryPaths-*.txt"}
_NAMENODES = "hopsfs_namenode"
# A run with one of these labels had its own NameNodes: without any warm-up, or after this number of warm-up runs
_COLD_START, _WARMUPS = "cold_start", "warmups"


def run_of(definition: Definition, system: str, benchmark: str, settings: Mapping[str, Any], **labels: int) -> Run:
    """A run: `benchmark`, its `settings`, `paths` for the benchmark whose paths it needs, and `labels`.

    A run that writes has `scratch` as its paths: directories that are emptied before the next run.
    The labels in its manifest identify the run. Its limits are not among them.
    """
    needs = BENCHMARKS[benchmark].needs
    paths = SCRATCH if "directories" in needs else FILES if "paths" in needs else ""
    build = definition.get("deployed", {}).get(PLATFORMS[system])
    applied = dict(settings)
    if "workload" in needs:
        # Java's generator starts with almost the same number for consecutive seeds
        seed = zlib.crc32(str(labels.get("repetition", 0)).encode())
        applied["workload_extra"] = {SEED: seed, **settings["workload_extra"]}
    # A run without kills has the labels that it had before that setting existed
    ignored = LIMITS if settings.get("workload_kill_interval") else (*LIMITS, "workload_kill_interval")
    # Likewise a run with OpenWhisk's scheduler, and one of HopsFS
    deployment = dict(definition["deployment"])
    lacks_scheduler = not deployment.pop(SCHEDULER, True) and system == LAMBDAFS
    tuned = {**deployment.pop(TUNING, {}), SCALE_OUT: scales_out(definition, system)}
    tuning = tuning_label(tuned, PLATFORMS[system], axis_of(definition)[0])
    return {
        "benchmark": benchmark,
        "settings": applied,
        "paths": TREE if BENCHMARKS[benchmark].uses_tree else paths,
        "labels": {
            "experiment": definition["name"],
            "deployment": deployment,
            **({SCHEDULER: False} if lacks_scheduler else {}),
            TUNING: tuning,
            "system": system,
            **({"build": build} if build else {}),
            **({"namenodes": definition["hopsfs_namenodes"]} if PLATFORMS[system] == HOPSFS else {}),
            "benchmark": benchmark,
            **labels,
            **(_start_labels(definition, benchmark, settings) if labels else {}),
            "settings": {key: value for key, value in settings.items() if key not in ignored},
        },
    }


def _start_labels(definition: Definition, benchmark: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """The labels for the state in which a measurement finds the NameNodes. The Spotify workload has no trials."""
    has_trial = benchmark != "random_workload" and settings.get("warmup_trials")
    if RESTARTS in definition and not (definition["warmups"] or has_trial):
        return {_COLD_START: True}
    return {_WARMUPS: definition["warmups"]} if OWN_STARTS in definition else {}


def has_own_start(labels: Mapping[str, Any]) -> bool:
    """Whether a run with these labels had NameNodes that no other repetition used."""
    return _COLD_START in labels or _WARMUPS in labels


def _workspace_path(definition: Definition, system: str) -> str:
    """Return the workspace's path. All builds use the same one, because the hash of a path selects its NameNode."""
    names = filter(None, str(definition["prepare"]["subtree_root"]).split("/"))
    return "/".join(["", *names, f"experiment.{PLATFORMS[system]}"])


def _workspace(definition: Definition, system: str) -> dict[str, Any]:
    writes = any("directories" in BENCHMARKS[name].needs for name in definition["operations"])
    return {
        "path": _workspace_path(definition, system),
        "levels": int(definition["prepare"]["subtree_depth"]) + 1 if writes else 0,
        "width": int(definition["prepare"]["subtree_width"]),
    }


def preparations(definition: Definition, system: str) -> list[Run]:
    """The runs that create the input of the others: directories first, then files in them."""
    wanted = {run_of(definition, system, name, own)["paths"] for name, own in definition["operations"].items()}
    needed = [TREE, FILES] if FILES in wanted else [TREE] if TREE in wanted else []
    own = {**definition["prepare"], "subtree_root": f"{_workspace_path(definition, system)}/{PREPARED}"}
    return [run_of(definition, system, name, settings_of(name, own)) for name in needed]


def measurements(definition: Definition, system: str, clients: int) -> Iterator[Run]:
    """Yield the runs for one number of clients in their order, each with the name of its `variant` and its `changes`.

    The variants alternate within each repetition, and each repetition begins with the next one. A drift over time,
    and an effect of the previous run, therefore reach all variants alike.
    """
    builds = definition.get(VARIANT_BUILDS, {}).get(system)

    def deployed(variant: str) -> dict[str, Any]:
        return {"deployed": {PLATFORMS[system]: builds[variant]}} if builds else {}

    series = [
        (name, changes, {**with_settings(definition, changes), **deployed(name)})
        for name, changes in series_of(definition, system).items()
    ]
    for operation in definition["operations"]:
        for number in range(definition["repetitions"]):
            first = number % len(series)
            for name, changes, own in (*series[first:], *series[:first]):
                settings = own["operations"][operation]
                run = run_of(own, system, operation, settings, clients=clients, repetition=number + 1)
                yield run | {"variant": name, "changes": changes}


def sizes_of(definition: Definition, system: str = "") -> list[tuple[int, Any, Definition]]:
    """Each point that `points_of` returns: number of clients, value of the axis or None, and its definition."""
    points = points_of(definition, system)
    return [(clients, value, own) for clients in definition["clients"] for value, own in points]


def all_measurements(definition: Definition) -> Iterator[Run]:
    """Every run of `measurements`, with `axis`, `axis_value`, and the `baseline_settings` of its point."""
    name, _values = axis_of(definition)
    for system in definition["systems"]:
        baseline, *_others = series_of(definition, system).values()
        for clients, value, own in sizes_of(definition, system):
            settings = with_settings(own, baseline)["operations"]
            point = {"axis": name, "axis_value": reported_value(value)}
            for run in measurements(own, system, clients):
                yield {**run, **point, "baseline_settings": settings[run["benchmark"]]}


def _with_warmups(run: Run, warmups: int, point: Mapping[str, Any], is_first: bool) -> Iterator[Run]:
    """Yield a repetition after its own warm-ups, each with what precedes it.

    The first one `starts_cold`, on restarted NameNodes. If it `configures` them, they and the clients first get its
    `namenode_properties` and `properties`; HopsFS's also get the addresses of the point's NameNodes.
    A run that `starts_namenodes` begins with one in each deployment.
    """
    own = run["changes"].get(PROPERTIES, {})
    properties = {key: {**point[key], **own} for key in ("properties", "namenode_properties")}
    # The Spotify workload has a rate that starting NameNodes would miss
    is_workload, is_lambdafs = run["benchmark"] == "random_workload", run["labels"]["system"] == LAMBDAFS
    for index, one in enumerate([{**run, "labels": {**run["labels"], "repetition": 0}}] * warmups + [run]):
        yield one | {
            **properties,
            "starts_cold": not index,
            "configures": not index
            and (bool(run["variant"]) or (is_first and (point["reconfigure"] or not is_lambdafs))),
            "starts_namenodes": is_lambdafs and (is_workload or (not index and point["starts_namenodes"])),
        }


def plan_of(definition: Definition, results: Sequence[Result]) -> dict[str, Any]:
    """Plan the runs that have no result yet.

    Args:
        definition: what read_experiment returns, and `deployment`, which identifies the deployment.
        results: the results of all runs so far.

    Returns:
        `systems`, by name: `prepare`, a list of runs, and `sizes`, the points in descending order. Each point has
        `clients`, `hopsfs_namenodes`, what `changes_of` returns, and its `runs`. Warm-ups precede each remaining
        repetition and never count as done, and neither do preparations: each series starts with an empty directory.
        `workspaces` describes that directory for each file system.
        Besides, how many runs there are: `total`, `done`, `left`, `warmups`, `preparations`; and `failed`, the number
        of those that had no result and were not repeated yet.
    """
    done = successes(results)
    systems: dict[str, Any] = {}
    count = {"total": 0, "done": 0, "left": 0, "warmups": 0, "preparations": 0}
    left_keys: set[str] = set()
    for system in definition["systems"]:
        sizes = []
        for clients, value, own in reversed(sizes_of(definition, system)):
            runs: list[Run] = []
            changes = changes_of(definition, system, value)
            for run in measurements(own, system, clients):
                count["total"] += 1
                if (key := key_of(run["labels"])) not in done:
                    left_keys.add(key)
                    count["left"] += 1
                    count["warmups"] += definition["warmups"]
                    placed = run | {"axis_value": reported_value(value)}
                    runs += _with_warmups(placed, definition["warmups"], changes, is_first=not runs)
            if runs:
                sizes.append({"clients": clients, "hopsfs_namenodes": own["hopsfs_namenodes"], **changes, "runs": runs})
        prepare = preparations(definition, system) if sizes else []
        systems[system] = {"prepare": prepare, "sizes": sizes}
        count["preparations"] += len(systems[system]["prepare"])
    count["done"] = count["total"] - count["left"]
    count["failed"] = len(left_keys & {result.key for result in results})
    return {"systems": systems, "workspaces": {one: _workspace(definition, one) for one in SYSTEMS}, **count}


def paths_of(definition: Definition, system: str, results: Iterable[Result]) -> dict[str, str]:
    """The path files that a system's preparations wrote, by the benchmark that created them."""
    done = successes(results)
    found = {}
    for run in preparations(definition, system):
        result = done.get(key_of(run["labels"]))
        files = sorted(result.folder.glob(PATHS[run["benchmark"]])) if result else []
        if files:
            found[run["benchmark"]] = str(files[-1])
    return found


def estimate(
    plan: Mapping[str, Any], results: Iterable[Result], present: Mapping[str, int], started: str = ""
) -> dict[str, Any]:
    """Estimate the remaining time in `seconds`, and the hours of the additional VMs in `client_hours`.

    Args:
        plan: what plan_of returns.
        results: the results so far. Their durations predict those of the remaining runs with the same load.
        present: how many clients each file system has anyway; `client_hours` has the same keys. With the key
            `hopsfs_namenode`, HopsFS's NameNodes are included.
        started: the system whose series is under way, and so has its VMs and prepared files.

    Returns:
        Both estimates, and `measured`, which is true if a remaining run has such a result.
    """
    times: dict[str, list[float]] = {}
    for result in results:
        if not result.problems and result.seconds is not None:
            times.setdefault(_load_key(result.manifest["labels"]), []).append(result.seconds)
    known = {key: median(seconds) for key, seconds in times.items()}
    remaining = (run for part in plan["systems"].values() for size in part["sizes"] for run in size["runs"])
    is_measured = any(_load_key(run["labels"]) in known for run in remaining)

    def seconds_of(run: Run) -> float:
        workload = float(run["settings"].get("workload_duration_ms", 0)) / 1000
        return max(known.get(_load_key(run["labels"]), RUN_SECONDS + workload), workload)

    total = 0.0
    client_hours: dict[str, float] = {}
    for system, part in plan["systems"].items():
        platform = PLATFORMS[system]
        hours = client_hours.get(platform, 0.0)
        for index, size in enumerate(part["sizes"]):
            extra = max(size["clients"] - present.get(platform, 0), 0)
            begins = not index and system != started
            runs = [*part["prepare"], *size["runs"]] if begins else size["runs"]
            scaling = GROW_SECONDS if begins else SHRINK_SECONDS if index else 0
            seconds = sum(map(seconds_of, runs)) + (scaling if extra else 0)
            restarts = max(sum(run["starts_cold"] for run in size["runs"]) - size["changes_release"], 0)
            seconds += _RECONFIGURE_SECONDS * size["changes_release"] + _RESTART_SECONDS * restarts
            inodes = sum(created_inodes(run["benchmark"], run["settings"], size["clients"] + 1) for run in runs)
            if begins:
                inodes += prepared_inodes(part["prepare"])
                seconds += _SETUP_SECONDS
            seconds += inodes / _DELETIONS_PER_SECOND
            total += seconds
            hours += seconds / 3600 * extra
            if _NAMENODES in present:
                added = max(size["hopsfs_namenodes"] - present[_NAMENODES], 0) if platform == HOPSFS else 0
                client_hours[_NAMENODES] = round(client_hours.get(_NAMENODES, 0) + seconds / 3600 * added, 4)
        client_hours[platform] = round(hours, 4)
    return {"seconds": round(total), "client_hours": client_hours, "measured": is_measured}


def _load_key(labels: Mapping[str, Any]) -> str:
    """The same for runs whose clients each do the same work on the same system."""
    return key_of({name: labels.get(name) for name in ("system", "benchmark", "settings")})
