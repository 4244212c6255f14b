# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The setups and ratios of the λFS paper's figures (ASPLOS '23, section 5), and how runs differ from them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..benchmark.config import HOPSFS, LAMBDAFS
from . import setup
from .axis import HOPSFS_CACHE, LIMIT, TOTAL_LIMIT
from .captions import OPERATION_NAMES, SYSTEM_NAMES
from .file import PAPER_SEED
from .report import Row

THROUGHPUT, LATENCY = "throughput_ops_per_s", "latency_mean_ms"
_WORKLOAD = "random_workload"
_FIVE = ("reads_v2", "list_dirs", "stat", "write", "mkdir")
_HIGH_RATE = 50_000

Ratios = Mapping[tuple[str, str, str, str], str]


@dataclass(frozen=True)
class PaperFigure:
    """A figure of the paper.

    Attributes:
        name: its number.
        operations: those that it measures.
        setup: the aspects that the paper states, as captions print them.
        systems: those of its systems that the collection deploys.
        ratios: by system, baseline, operation and column of the results.
        ratios_by_threads: the same for each number of client threads, in a figure that varies it.
        condition: the aspects that runs must share with the figure for its ratios to apply to them.
        meaning: what those ratios are.
        design: how the figure differs from every experiment.
    """

    name: str
    operations: tuple[str, ...]
    setup: Mapping[str, str]
    systems: tuple[str, ...] = (LAMBDAFS, HOPSFS, HOPSFS_CACHE)
    ratios: Ratios = field(default_factory=dict)
    ratios_by_threads: Mapping[Any, Ratios] = field(default_factory=dict)
    condition: Mapping[str, str] = field(default_factory=dict)
    meaning: str = ""
    design: str = ""

    def ratios_for(self, rows: Sequence[Row]) -> Ratios:
        """The paper's ratios at the point of these runs; none if it has no such point."""
        aspects = [{**row.setup.load, **row.setup.scale} for row in rows]
        if any(_summary(own[name] for own in aspects if name in own) != text for name, text in self.condition.items()):
            return {}
        return self.ratios_by_threads.get(aspects[0].get(setup.THREADS), self.ratios)


def _throughputs(baseline: str, **ratios: str) -> dict[tuple[str, str, str, str], str]:
    return {(LAMBDAFS, baseline, operation, THROUGHPUT): ratio for operation, ratio in ratios.items()}


def _workload_ratios(means: Mapping[str, tuple[float, float]]) -> dict[tuple[str, str, str, str], str]:
    """From each system's mean throughput and latency."""
    return {
        (system, baseline, _WORKLOAD, column): f"{means[system][index] / means[baseline][index]:#.3g}"
        for system in means
        for baseline in means.keys() - {system, LAMBDAFS}
        for index, column in enumerate((THROUGHPUT, LATENCY))
    }


_SCALE = {
    setup.INVOKER_VCPUS: "512",
    setup.HOPSFS_VCPUS: "512",
    setup.NAMENODE_VCPUS: "6.25",
    setup.NAMENODE_GB: "30",
    setup.HANDLERS: "200",
    setup.DATA_NODES: "4 r5.4xlarge",
    setup.STRAGGLERS: "on",
    setup.IDLE_TIMEOUT: "15 minutes",
    setup.POOL: "1840000 MB",
}
_MICROBENCHMARK = {**_SCALE, setup.OPERATIONS: "3,072", setup.PLACEMENT: "random"}
_SPOTIFY_LOAD = {
    setup.THREADS: "1,024",
    setup.MIX: setup.mix_name(setup.PAPER_MIX),
    setup.RATE: "25,000",
    setup.BURSTS: "PARETO 2 every 15 s",
    setup.SEEDS: str(PAPER_SEED),
    setup.SECONDS: "300",
    setup.KILLS: "0",
}
_SPOTIFY = {**_SCALE, **_SPOTIFY_LOAD}
# Client threads: λFS's throughput over HopsFS's, for each of the five operations
_FIGURE_11 = {
    8: ("23.9", "9.7", "5.5", "0.95", "1.36"),
    16: ("21.3", "9.2", "4.4", "1.19", "1.31"),
    32: ("18.9", "10.2", "2.8", "1.19", "1.18"),
    64: ("15.6", "9.9", "3.1", "1.32", "0.88"),
    128: ("17.5", "12.0", "4.2", "1.42", "0.97"),
    256: ("21.7", "16.7", "4.9", "1.57", "1.04"),
    512: ("26.0", "18.8", "8.4", "1.52", "1.06"),
    1024: ("26.4", "19.9", "8.2", "1.50", "1.03"),
}
_FIGURES = {
    figure.name: figure
    for figure in (
        PaperFigure(
            "8a",
            (_WORKLOAD,),
            {**_SPOTIFY, setup.INVOKER_VCPUS: "256", setup.NAMENODE_VCPUS: "5", setup.NAMENODE_GB: "6"},
            ratios=_workload_ratios({LAMBDAFS: (45_690, 1.02), HOPSFS: (38_134, 10.58), HOPSFS_CACHE: (45_945, 3.348)}),
            condition=_SPOTIFY_LOAD,
            meaning="those of its means over the workload",
        ),
        PaperFigure(
            "8b",
            (_WORKLOAD,),
            {**_SPOTIFY, setup.RATE: f"{_HIGH_RATE:,}", setup.NAMENODE_VCPUS: "5"},
            ratios=_workload_ratios({LAMBDAFS: (90_876, 4.31), HOPSFS: (44_956, 22.40)}),
            condition={**_SPOTIFY_LOAD, setup.RATE: f"{_HIGH_RATE:,}"},
            meaning="those of its means over the workload",
        ),
        PaperFigure(
            "11",
            _FIVE,
            {**_MICROBENCHMARK, setup.THREADS: "8 to 1,024"},
            ratios_by_threads={
                threads: _throughputs(HOPSFS, **dict(zip(_FIVE, ratios, strict=True)))
                for threads, ratios in _FIGURE_11.items()
            },
            meaning="read from its plot at the same number of client threads",
        ),
        PaperFigure(
            "12",
            _FIVE,
            {**_MICROBENCHMARK, setup.INVOKER_VCPUS: "16 to 512", setup.HOPSFS_VCPUS: "16 to 512"},
            ratios=_throughputs(HOPSFS, reads_v2="30.67", stat="9.30", list_dirs="20.69"),
            condition={setup.INVOKER_VCPUS: "512", setup.HOPSFS_VCPUS: "512"},
            meaning="those at 512 vCPUs",
            design="The paper varies the total vCPUs of every system.",
        ),
        PaperFigure(
            "14",
            _FIVE,
            _SCALE,
            systems=(LAMBDAFS,),
            ratios=_throughputs(LAMBDAFS, reads_v2="3.53 to 3.80", stat="3.53 to 3.80", list_dirs="14.37"),
            condition={setup.INVOKER_VCPUS: "512"},
            meaning="those of no limit to one NameNode for each deployment",
            design="The paper's limits are 1, 2 to 3, and any number of NameNodes for each deployment.",
        ),
        PaperFigure("15", (_WORKLOAD,), {**_SPOTIFY, setup.KILLS: "0 to 30"}, systems=(LAMBDAFS,)),
    )
}


def paper_figure(row: Row) -> PaperFigure:
    """The figure that a run's experiment names, or else the one that is most like the run."""
    number = row.paper_figure or (8 if row.operation == _WORKLOAD else 14 if row.axis in (LIMIT, TOTAL_LIMIT) else 11)
    if number == 8:
        return _FIGURES["8b" if row.setup.load.get(setup.RATE) == _HIGH_RATE else "8a"]
    return _FIGURES[str(number)]


def differences(figure: PaperFigure, rows: Sequence[Row]) -> list[tuple[str, str, str]]:
    """Each aspect in which runs differ from a figure, with their value and the paper's."""
    values: dict[tuple[str, str], list[float | str | None]] = {}
    for row in rows:
        for aspect, value in {**row.setup.load, **row.setup.scale}.items():
            is_per_operation = aspect in (setup.OPERATIONS, setup.PLACEMENT)
            values.setdefault((aspect, OPERATION_NAMES[row.operation] if is_per_operation else ""), []).append(value)
    found: dict[tuple[str, str], list[str]] = {}
    for (aspect, operation), own in values.items():
        if aspect in figure.setup and (text := _summary(own)) != figure.setup[aspect]:
            found.setdefault((aspect, text), []).append(operation)
    return [
        (f"{aspect} of {', '.join(operations)}" if any(operations) else aspect, text, figure.setup[aspect])
        for (aspect, text), operations in found.items()
    ]


def differences_text(figure: PaperFigure, rows: Sequence[Row]) -> str:
    """The same in one line, with the paper's values in parentheses."""
    return "; ".join(f"{aspect}: {ours} ({papers})" for aspect, ours, papers in differences(figure, rows))


def _summary(values: Iterable[float | str | None]) -> str:
    distinct = set(values)
    numbers = sorted(value for value in distinct if isinstance(value, int | float))
    span = " to ".join(dict.fromkeys(f"{number:,.10g}" for number in numbers[:1] + numbers[-1:]))
    texts = sorted(value for value in distinct if isinstance(value, str))
    return " or ".join(filter(None, (span, *texts, "not recorded" if None in distinct else "")))


def design_notes(figure: PaperFigure, rows: Sequence[Row]) -> Iterator[str]:
    """What `differences` cannot express as two values."""
    if figure.design:
        yield figure.design
    different = {aspect for aspect, _ours, _papers in differences(figure, rows)}
    if different & {setup.IDLE_TIMEOUT, setup.POOL}:
        yield "The paper's values for OpenWhisk are those of its authors' Helm chart."
    if setup.NAMENODE_GB in different:
        yield "Its authors' image fixes the heap of a λFS NameNode at 7,500 MB, whatever its memory."


def paper_notes(rows: Sequence[Row]) -> Iterator[str]:
    """For a caption: what separates the runs from the figures that their experiments name."""
    named: dict[str, list[Row]] = {}
    for row in rows:
        if row.paper_figure:
            named.setdefault(paper_figure(row).name, []).append(row)
    for name, own in named.items():
        figure = _FIGURES[name]
        if found := differences_text(figure, own):
            yield f"Differences from the paper's figure {name}, whose values are in parentheses: {found}."
        yield from design_notes(figure, own)
        measured = {row.system for row in own} | {row.operation for row in own}
        names = {**SYSTEM_NAMES, **OPERATION_NAMES}
        if missing := [names[one] for one in (*figure.systems, *figure.operations) if one not in measured]:
            yield f"In the paper's figure {name}, but not measured here: {', '.join(missing)}."
