# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The results of experiments as a table with a row for each run, and what is needed to repeat them."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from statistics import fmean, harmonic_mean
from typing import Any

from ..aws.costs import aws_planned_costs
from ..aws.prices import Prices
from ..benchmark.config import DISTRIBUTION, HOPSFS, LAMBDAFS
from ..benchmark.cpu_use import TIERS
from ..benchmark.output import Trial
from ..benchmark.plan import BENCHMARKS
from ..benchmark.queue_use import QUEUE_VALUES
from ..common.tiers import NDB_GROUPS
from .axis import DEPLOYMENTS, HOPSFS_NAMENODES, SCHEDULER, axis_of
from .builds import IS_BASELINE, build_caveat, build_of
from .deployments import loaded_columns
from .directory import DEFINITION, EARLIER, RUNS, experiment_directory, is_kept_report, read_definition
from .earlier_formats import UNKNOWN, planned_labels, stored_cpu_percent, upgraded_definition
from .file import PLATFORMS, SEED, ExperimentError
from .latency import latency_counts, latency_of
from .matching import check_throughputs, left_out, matches_of, valid_measurements
from .namenode_prices import namenode_price, vm_size
from .plan import all_measurements
from .results import Result, key_of, read_results
from .setup import HOPSFS_VCPUS, NAMENODE_VCPUS, Aspects, Setup, load_of, setup_of, write_percent
from .stored_report import stored_prices
from .testbeds import testbed_names

# Experiment, system, build, OpenWhisk's mode, settings and testbed
Series = tuple[str, ...]

# The inventory groups that serve each file system. Drivers and clients only generate load
SERVERS: Mapping[str, Sequence[str]] = {LAMBDAFS: ("zookeeper", *NDB_GROUPS), HOPSFS: (*NDB_GROUPS, "namenode_hopsfs")}
# λFS counts a miss by inode ID as a hit, and the utility does not record which NameNode served a request
_UPPER_BOUNDS = ("use_usd_per_million_ops", "cache_hit_rate")


@dataclass(frozen=True)
class Row:
    """A run that has a result. Values that the utility or the price list did not report are None.

    `namenodes` are λFS's deployments, or HopsFS's VMs; `live_namenodes` is the mean number of running NameNodes.
    `servers_usd_per_hour` bills all VMs that serve the file system. The `lifetime` and `use` costs bill only NameNodes:
    each while it is alive, or at most while a request is in flight. A VM is billed in full in both.
    `axis` is the setting that the experiment varies, and `axis_value` its value in this run: None if the axis
    does not affect the system.
    `namespace_inodes` is the size of the whole file system before the run, and `zones` are those of its tiers.
    `scheduler` is whether OpenWhisk's scheduler placed λFS's NameNodes.
    `write_percent` is that of the Spotify workload's mix, and `paper_figure` the figure that the experiment names.
    `cold_starts` and `evictions` are λFS's, during the measurement. A `cpu` column is that of a tier's busiest member.
    `settings` are the run's tuning, and `discarded_runs` the invalid runs of its series at its point.
    `scaled_out` is whether a deployment of λFS had several NameNodes; `namenode_vcpus` is the total at the peak.
    `loaded_deployments` are those of λFS that serve the operation. At their peaks they had `loaded_namenodes`, and
    `deployments_at_limit` of them had as many as their limit allows.
    The `queue` columns are about λFS's HTTP requests: their number, those that were dropped, and the others' waits.
    `testbed` is what distinguishes the run's machines from others in its directory. `upper_bounds` names the columns
    whose values are upper bounds, and `missing` the files without which some columns are empty.
    `setup` and the attributes after it are no columns of their own. `name` is the one that the user gave the series.
    `is_baseline` is None unless the run is of a variant, and `baseline_load` unless that variant has another load.
    `has_points` is whether the experiment has several, measured or not. `original` is the experiment that this one
    repeats, among those that are drawn.
    """

    experiment: str
    system: str
    operation: str
    clients: int
    namenodes: int | None
    threads: int
    repetition: int
    trials: int
    throughput_ops_per_s: float
    latency_mean_ms: float | None
    latency_p50_ms: float | None
    latency_p95_ms: float | None
    latency_p99_ms: float | None
    servers_usd_per_hour: float | None
    usd_per_million_ops: float | None
    run: str
    warmup_trials: int = 0
    successful_ops: int | None = None
    failed_ops: int | None = None
    live_namenodes: float | None = None
    namenode_usd_per_hour: float | None = None
    lifetime_usd_per_million_ops: float | None = None
    use_usd_per_million_ops: float | None = None
    caveat: str = ""
    axis: str = ""
    axis_value: float | str | None = None
    killed_namenodes: int = 0
    build: str = UNKNOWN
    build_label: str = ""
    namespace_inodes: int | None = None
    zones: str = ""
    write_only_deployments: int | None = None
    cache_hit_rate: float | None = None
    distribution: str = ""
    seed: str = ""
    offered_ops_per_s: float | None = None
    build_caveat: str = ""
    scheduler: bool | None = None
    write_percent: float | None = None
    paper_figure: int | None = None
    namenode_concurrency: int | None = None
    cold_starts: int | None = None
    evictions: int | None = None
    cpu_clients_percent: int | None = None
    cpu_namenodes_percent: int | None = None
    cpu_ndb_percent: int | None = None
    cpu_zookeeper_percent: int | None = None
    settings: str = ""
    discarded_runs: int = 0
    peak_namenodes: int | None = None
    scaled_out: bool | None = None
    namenode_vcpus: float | None = None
    namenode_limit: int | None = None
    namenode_write_limit: int | None = None
    loaded_deployments: int | None = None
    loaded_namenodes: int | None = None
    deployments_at_limit: int | None = None
    queue_requests: int | None = None
    queue_dropped: int | None = None
    queue_wait_mean_ms: float | None = None
    queue_waited_percent: float | None = None
    testbed: str = ""
    upper_bounds: str = ""
    missing: str = ""
    setup: Setup = field(default_factory=Setup, compare=False)
    result: Result | None = field(default=None, compare=False, repr=False)
    name: str = field(default="", compare=False)
    is_baseline: bool | None = field(default=None, compare=False)
    baseline_load: Aspects | None = field(default=None, compare=False)
    has_points: bool = field(default=False, compare=False)
    original: str = field(default="", compare=False)
    latency_counts: Counter[float] = field(default_factory=Counter, compare=False, repr=False)
    metrics: Mapping[str, float | None] = field(default_factory=dict, compare=False)

    def value(self, column: str) -> Any:
        """Its value in a column, which may be a metric that only other runs have."""
        return getattr(self, column) if column in _COLUMNS else self.metrics.get(column)

    def series(self) -> Series:
        """What the runs of one line in a figure share."""
        return self.experiment, self.system, self.build, str(self.scheduler), self.settings, self.testbed

    def is_flat(self) -> bool:
        """Whether the run stands for every value of its experiment's axis."""
        return bool(self.axis) and self.axis_value is None

    def place(self, size: str) -> Any:
        """Its value in a column that `size_of` returns; None if it stands for every value."""
        return None if self.is_flat() and size != "clients" else getattr(self, size)


_COLUMNS = frozenset(column.name for column in fields(Row) if column.compare)


def metric_names(rows: Iterable[Row]) -> list[str]:
    """The metrics that the users' files define."""
    return list(dict.fromkeys(name for row in rows for name in row.metrics))


def values_of(runs: Sequence[Row], column: str) -> list[Any]:
    """The known values of a column among repetitions; none if one run may have lost its value with its files."""
    if any(row.missing and row.value(column) is None for row in runs):
        return []
    return [value for row in runs if (value := row.value(column)) is not None]


def rows_of(definition: Mapping[str, Any], results: Iterable[Result], prices: Prices | None = None) -> list[Row]:
    """A row for each run that is wanted and has a result, in the order of the experiment, for each series.

    Args:
        definition: as of read_definition.
        results: of all runs.
        prices: as for aws_costs.
    """
    matches = list(matches_of(definition, list(results)))
    runs = [result for match in matches for result in (*match.valid, *match.invalid)]
    names = testbed_names([(PLATFORMS[one.manifest["labels"]["system"]], one.testbed) for one in runs])
    testbeds = {result.folder: name for result, name in zip(runs, names, strict=True)}

    def point(result: Result) -> tuple[str, str]:
        """What all repetitions of a series at one point share."""
        return key_of({**result.manifest["labels"], "repetition": None}), testbeds[result.folder]

    discarded = Counter(point(result) for match in matches for result in match.invalid)
    has_points = len(definition["clients"]) > 1 or len(axis_of(definition)[1]) > 1
    rows = []
    for match in matches:
        for result in match.valid:
            if row := row_of(match.run, result, prices):
                build, label = build_of(definition, result.manifest)
                caveat = build_caveat(definition.get("builds", {}), build)
                row = replace(row, build=build, build_label=label, build_caveat=caveat, testbed=testbeds[result.folder])
                row = replace(row, **_variant_fields(definition, match.run, row, result))
                row = replace(row, paper_figure=definition.get("paper_figure"), has_points=has_points)
                rows.append(replace(row, discarded_runs=discarded[point(result)]))
    return rows


def _variant_fields(definition: Mapping[str, Any], run: Mapping[str, Any], row: Row, result: Result) -> dict[str, Any]:
    load = load_of({**run["labels"], "settings": run["baseline_settings"]}, result.manifest.get("workload") or {})
    return {
        "is_baseline": definition.get("builds", {}).get(row.build, {}).get(IS_BASELINE),
        "baseline_load": load if load != row.setup.load else None,
    }


def _throughput(trials: Sequence[Trial]) -> tuple[float, float]:
    """All operations divided by all seconds, and the number of operations, or 0 if it is unknown."""
    durations = [trial.seconds for trial in trials if trial.seconds]
    if len(durations) < len(trials):
        return harmonic_mean([trial.throughput for trial in trials]), 0  # each trial attempts the same number
    operations = sum(trial.throughput * seconds for trial, seconds in zip(trials, durations, strict=True))
    return operations / sum(durations), operations


def row_of(run: Mapping[str, Any], result: Result, prices: Prices | None) -> Row | None:
    """The row of a run; None if the utility's output has no throughput."""
    labels, outcome = run["labels"], result.outcome
    trials = result.trials
    throughput, operations = _throughput(trials) if trials else (0, 0)
    if not throughput:
        return None
    latency = latency_of(result, throughput, operations)
    cpu = stored_cpu_percent(result.manifest, trials)
    cpu_columns: dict[str, Any] = {f"cpu_{tier}_percent": cpu.get(tier) for tier in TIERS}
    queue_columns: dict[str, Any] = {f"queue_{name}": outcome.get("queue", {}).get(name) for name in QUEUE_VALUES}
    hourly = hourly_cost(labels["system"], result.manifest, prices)
    live, price = _namenodes(labels, result)
    busy = _busy_namenodes(live, outcome.get("latency_ms") or {}, trials) if labels["system"] == LAMBDAFS else live
    lookups = sum(trial.cache_hits + trial.cache_misses for trial in trials)
    # λFS counts a miss by inode ID as a hit, and a write makes no other lookup
    has_hit_rate = lookups and "directories" not in BENCHMARKS[labels["benchmark"]].needs

    def per_million(usd_per_hour: float | None, count: float | None = 1) -> float | None:
        return round(usd_per_hour * count / (throughput * 3600) * 1e6, 6) if usd_per_hour and count else None

    row = Row(
        experiment=labels["experiment"],
        system=labels["system"],
        operation=labels["benchmark"],
        clients=labels["clients"],
        namenodes=labels.get("namenodes", labels["deployment"].get("namenodes")),
        threads=int(run["settings"].get("threads", run["settings"].get("workload_threads", 0))),
        repetition=labels["repetition"],
        trials=len(trials),
        throughput_ops_per_s=round(throughput, 3),
        latency_mean_ms=latency.get("mean"),
        latency_p50_ms=latency.get("p50"),
        latency_p95_ms=latency.get("p95"),
        latency_p99_ms=latency.get("p99"),
        servers_usd_per_hour=hourly,
        usd_per_million_ops=per_million(hourly),
        run=result.folder.name,
        result=result,
        latency_counts=latency_counts(result, operations),
        metrics=result.metrics,
        missing="; ".join(result.summary.missing()),
        warmup_trials=result.warmup_trials,
        successful_ops=outcome["operations"].get("successful"),
        failed_ops=outcome["operations"].get("failed"),
        live_namenodes=None if live is None else round(live, 3),
        namenode_usd_per_hour=price,
        lifetime_usd_per_million_ops=per_million(price, live),
        use_usd_per_million_ops=per_million(price, busy),
        caveat=result.manifest.get("caveat", ""),
        axis=run.get("axis", ""),
        axis_value=run.get("axis_value"),
        killed_namenodes=len(result.kills),
        cold_starts=outcome.get("cold_starts"),
        evictions=outcome.get("evictions"),
        cache_hit_rate=round(sum(trial.cache_hits for trial in trials) / lookups, 4) if has_hit_rate else None,
        **cpu_columns,
        **queue_columns,
        **_conditions(PLATFORMS[labels["system"]], result),
    )
    bounds = [name for name in _UPPER_BOUNDS if row.system == LAMBDAFS and getattr(row, name) is not None]
    return replace(row, upper_bounds=" ".join(bounds))


def _conditions(platform: str, result: Result) -> dict[str, Any]:
    """The columns that describe the conditions of a run."""
    workload, zones = result.manifest.get("workload") or {}, result.manifest.get("zones", {})
    tiers = [*SERVERS[platform], f"driver_{platform}", f"client_{platform}", *["invoker"] * (platform == LAMBDAFS)]
    write_only = result.outcome.get("properties", {}).get("num.write-only.deployments", "")
    load = result.summary.load()
    mix = result.manifest["labels"]["settings"].get("workload_percentages")
    concurrency = result.manifest.get("experiment", {}).get("namenode_concurrency")
    limits = result.manifest.get("experiment", {}).get("namenode_limits") if platform == LAMBDAFS else None
    setup = setup_of(result.manifest)
    return {
        **_limit_columns(limits or [], result.outcome.get("properties", {})),
        **_peak(platform, result, setup),
        **(loaded_columns(result) if platform == LAMBDAFS else {}),
        "settings": "; ".join(f"{name}={value}" for name, value in setup.tuning.items()),
        "namenode_concurrency": concurrency if platform == LAMBDAFS else None,
        "setup": setup,
        "write_percent": write_percent(mix) if mix else None,
        "namespace_inodes": result.manifest.get("experiment", {}).get("namespace_inodes"),
        "zones": " ".join(sorted({zone for tier in tiers for zone in zones.get(tier, [])})),
        "write_only_deployments": int(write_only) if platform == LAMBDAFS and write_only.isdecimal() else None,
        "scheduler": result.manifest["labels"].get(SCHEDULER, True) if platform == LAMBDAFS else None,
        "distribution": workload.get(DISTRIBUTION, ""),
        "seed": workload.get(SEED, "0") if workload else "",
        "offered_ops_per_s": round(fmean(second.offered for second in load), 3) if load else None,
    }


def _limit_columns(limits: Sequence[int], properties: Mapping[str, str]) -> dict[str, Any]:
    """The limits of the first deployment in use, which reads, and of the last, which takes the writes."""
    used = limits[: int(properties.get("serverless.deployments.max") or len(limits))]
    return {"namenode_limit": used[0], "namenode_write_limit": used[-1]} if used else {}


def _peak(platform: str, result: Result, setup: Setup) -> dict[str, Any]:
    """The columns about the largest number of NameNodes."""
    if platform != LAMBDAFS:
        count = result.manifest.get("tiers", {}).get("namenode_hopsfs", {}).get("count")
        return {"peak_namenodes": count, "namenode_vcpus": setup.scale[HOPSFS_VCPUS]}
    peak, vcpus = result.outcome["peak_namenodes"], setup.scale[NAMENODE_VCPUS]
    return {
        "peak_namenodes": peak,
        "scaled_out": result.outcome["scaled_out"],
        "namenode_vcpus": round(peak * float(vcpus), 3) if peak and vcpus else None,
    }


def _namenodes(labels: Mapping[str, Any], result: Result) -> tuple[float | None, float | None]:
    """The mean number of live NameNodes in a run, and the hourly price of one."""
    if labels["system"] == LAMBDAFS:
        counts = [count for count in result.outcome.get("live_namenodes", []) if count is not None]
        return fmean(counts) if counts else None, namenode_price(labels["deployment"].get("namenode_size"))
    tier = result.manifest.get("tiers", {}).get("namenode_hopsfs")
    if not tier:
        return None, None
    recorded = result.manifest.get("experiment", {}).get("instance_types", {})
    return tier["count"], namenode_price(vm_size(next(iter(tier["instance_types"]), ""), recorded))


def _busy_namenodes(live: float | None, latency: Mapping[str, float], trials: Sequence[Trial]) -> float | None:
    """An upper bound of the mean number of NameNodes that execute a request.

    The utility does not record which NameNode served a request. No more can be busy than there are requests in flight.
    """
    seconds = sum(trial.seconds or 0 for trial in trials)
    if live is None or not latency or not seconds:
        return None
    return min(live, latency["count"] * latency["mean"] / 1000 / seconds)


def hourly_cost(system: str, manifest: Mapping[str, Any], prices: Prices | None) -> float | None:
    """What the VMs that serve a file system cost an hour; None where a price is not known."""
    tiers = [
        {"name": name, "count": tier["count"], "instance_type": next(iter(tier["instance_types"]), "")}
        for name, tier in manifest.get("tiers", {}).items()
        if name in SERVERS[PLATFORMS[system]]
    ]
    if system == LAMBDAFS:
        groups = manifest.get("node_groups") or {}
        tiers += [{"name": name, **group} for name, group in groups.items()]
        tiers.append({"name": "EKS", "count": 0, "eks_clusters": int(bool(groups))})
    costs = aws_planned_costs(tiers, manifest.get("region", ""), prices)
    return None if costs["unknown"] or not costs["per_hour"] else float(costs["per_hour"])


def grouped(rows: Iterable[Row], key: Callable[[Row], Hashable]) -> list[list[Row]]:
    """The rows with the same key, in the order of their first."""
    groups: dict[Hashable, list[Row]] = {}
    for row in rows:
        groups.setdefault(key(row), []).append(row)
    return list(groups.values())


def size_of(rows: Iterable[Row]) -> str:
    """The column on a figure's horizontal axis: `clients`, `namenodes` or `axis_value`.

    Raises:
        ExperimentError: the experiments vary different settings.
    """
    rows = list(rows)
    axes = {row.experiment: row.axis for row in rows}
    # These two share a column, so that λFS and HopsFS can be compared
    if set(axes.values()) - {"", DEPLOYMENTS, HOPSFS_NAMENODES}:
        if len(set(axes.values())) > 1:
            found = ", ".join(
                f"{experiment} has {f'the axis {axis}' if axis else 'no axis'}" for experiment, axis in axes.items()
            )
            raise ExperimentError([f"{found}, expected the same axis in one figure: draw them separately"])
        return "axis_value"
    numbers: dict[str, set[tuple[str, str]]] = {"clients": set(), "namenodes": set()}
    first: dict[tuple[str, str], Row] = {}
    for row in rows:
        series = (row.experiment, row.system)
        for column, several in numbers.items():
            if getattr(row, column) != getattr(first.setdefault(series, row), column):
                several.add(series)
    if numbers["clients"] and numbers["namenodes"]:
        names = [" and ".join(sorted({experiment for experiment, _system in several})) for several in numbers.values()]
        raise ExperimentError(
            [
                f"{names[0]} has several numbers of clients and {names[1]} of NameNode deployments, expected one"
                " axis in a figure: draw them separately"
            ]
        )
    # An unfinished experiment may have only one point so far
    is_planned = not numbers["clients"] and all(row.axis and row.has_points for row in rows)
    return "namenodes" if numbers["namenodes"] or is_planned else "clients"


def places_of(rows: Iterable[Row], size: str) -> list[Any]:
    """The values on a figure's horizontal axis. Numbers ascend, and words have the order of the rows."""
    places = [place for place in dict.fromkeys(row.place(size) for row in rows) if place is not None]
    return places if any(isinstance(place, str) for place in places) else sorted(places)


def _unused_name(directory: Path, used: Collection[str]) -> str:
    """The shortest end of a directory's path that is not the name of another experiment."""
    ends = (
        "/".join(directory.parts[-length:]) for length in range(1 + is_kept_report(directory), len(directory.parts))
    )
    return next((end for end in ends if end not in used), str(directory))


def report_of(
    folders: Sequence[Path], prices: Prices | None = None, read: Callable[[Path], list[Result]] = read_results
) -> tuple[list[Row], dict[str, Any]]:
    """The rows of several experiments, and the manifest of their figure.

    Without `prices`, an experiment has those of its last report, so that the same results give the same table.
    A caller that needs the results too passes a cached `read`, so that no run is reduced twice.

    Raises:
        ExperimentError: an experiment has no result yet, or a file that it needs is damaged; or see size_of.
    """
    rows: list[Row] = []
    experiments = []
    drawn: set[str] = set()
    for directory in dict.fromkeys(folders):
        definition, results = read_definition(directory), read(directory)
        definition = upgraded_definition(definition, (one.manifest["labels"].get("system") for one in results))
        check_throughputs(definition, results)
        # The prices may be in the first directory's report, which can cover the others. A copy uses only its own
        reports = [directory] if definition["name"] in drawn else [folders[0], directory]
        own_prices = prices or stored_prices(definition["name"], *reports)
        own = rows_of(definition, results, own_prices)
        # A copy must not be averaged with its original
        if {(row.experiment, row.system) for row in rows} & {(row.experiment, row.system) for row in own}:
            name = _unused_name(directory, {row.experiment for row in rows})
            own = [replace(row, experiment=name, original=row.experiment) for row in own]
        drawn.add(definition["name"])
        reasons = left_out(definition, results)
        if not own and reasons:
            raise ExperimentError(
                [
                    f"None of the {len(reasons)} valid runs in {directory} matches its {DEFINITION}, expected some: run"
                    f" the experiment first, or draw a directory in {directory / EARLIER}"
                ]
            )
        if is_kept_report(directory) and not results:
            problem = f"{directory} is an earlier report, expected its runs in {experiment_directory(directory) / RUNS}"
            raise ExperimentError([f"{problem}: copy the whole directory of its experiment"])
        if not own:
            problems = [problem for result in results for problem in result.problems]
            last = f" (last failure: {problems[-1]})" if problems else ""
            raise ExperimentError(
                [f"{directory} has no run with a result, expected some: run the experiment first{last}"]
            )
        rows += own
        wanted = {row.run for row in own}
        done = {
            key_of(planned_labels(one.manifest["labels"], definition)) for one in results if one.folder.name in wanted
        }
        versions = {key_of(result.manifest.get("versions", {})) for result in results if result.folder.name in wanted}
        unused = (one.folder.name for one in valid_measurements(results) if one.folder.name not in wanted)
        invalid = (result for match in matches_of(definition, results) for result in match.invalid)
        experiments.append(
            {
                "folder": directory.name,
                "definition": definition,
                "prices": own_prices,
                "runs_with_result": len(own),
                "runs_without_result": sum(key_of(run["labels"]) not in done for run in all_measurements(definition)),
                "runs_that_failed": [result.folder.name for result in results if result.problems],
                "runs_left_out": dict.fromkeys(unused, "without a throughput") | reasons,
                "missing": {row.run: row.missing for row in own if row.missing},
                "discarded": dict(Counter(one.manifest["labels"]["system"] for one in invalid)),
                "problems": {result.folder.name: result.problems for result in results if result.problems},
                "versions": [json.loads(version) for version in sorted(versions)],
            }
        )
    size_of(rows)
    shown = experiments[0]["prices"] if experiments else prices
    return rows, {"format": 1, "experiments": experiments, "prices": shown or "those that come with the collection"}
