# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applies the decision table for unfinished operations to a run, and builds the messages."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from ..settings.rules import SCALING_GROUPS
from ..state.operation_tags import HIDDEN, read_record
from .findings import Evidence, Finding, Stage, cached_systems, findings, is_down, unknown_because
from .table import FINISHED_BY_SITE, Action, Run, decide, installs_servers, job, starts_namenodes, turns_cache_off

Command = Callable[[str, "Mapping[str, str | None]"], str]
"""Returns the shell command for a playbook with further variables, and without those that match a name with None."""
# An experiment sets them itself, and no other operation needs them
_GROUP_SIZES: dict[str, str | None] = {f"lambdafs_{group}_count": None for group in SCALING_GROUPS}
# The variables that start with the name of such a playbook describe only its own run
_OWN_VARIABLES = ("benchmark", "experiment", "status")


def plan(
    run: Run, evidence: Evidence, settings: Mapping[str, Any], command: Command, checkpoint: str = "only"
) -> dict[str, Any]:
    """The result of the filter _unfinished_plan.

    Args:
        run: the playbook.
        evidence: the state that the run has read.
        settings: the run's values of the sizing, and of the archives and `experiment_file` if they are set.
        command: builds a command for this deployment.
        checkpoint: `only`; or `first` before a run starts VMs and prepares SSH, and `second` afterwards.
    """
    found = findings(evidence)
    down = checkpoint != "second" and is_down(evidence)
    archives = next((one.variables for one in found if one.stage is Stage.VERSIONS_MIXED), {})
    remembered = _remembered(evidence, settings)
    advisor = _Advisor(run, command, down, {**remembered, **archives}, str(settings.get("experiment_file", "")))
    actions = {one.stage: decide(run, one.stage, down or one.playbook == "start") for one in found}
    # The restart registers this run's number of deployments, which needs znodes and tables
    can_restart = not (is_down(evidence) or unknown_because(evidence) or "lambdafs_namenode_deployments" in remembered)
    turns_off = run.may_restart and turns_cache_off(run, actions) and can_restart
    # namenode_jar.yml goes first, because the restart would deploy its jar without a rollback
    is_postponed = checkpoint == "first" or (job(run) == "namenode_jar" and checkpoint == "only")
    if turns_off or (
        unknown_because(evidence) and actions.get(Stage.CACHE_ON) is Action.STOP and starts_namenodes(run)
    ):
        actions[Stage.CACHE_ON] = Action.PROCEED
    stopping = {Action.STOP} if checkpoint == "first" else {Action.STOP, Action.REPAIR}
    # Without them the run would switch servers back to the old version
    unset = [name for name in archives if name not in settings] if installs_servers(run) else []
    refusal = ""
    if blocking := [one for one in found if actions[one.stage] in stopping]:
        refusal = advisor.refusal(blocking[0])
    elif unset:
        refusal = advisor.missing_archives(found[0], unset)
    elif checkpoint != "first" and starts_namenodes(run) and (problem := unknown_because(evidence)):
        refusal = (
            f"Could not check for an unfinished restore ({problem}), expected an SQL node to confirm that the tables "
            "are complete before NameNodes start: make its VM reachable, or start it with playbooks/start.yml"
        )
    finished = [stage for stage, action in actions.items() if action is Action.FINISH and job(run) == "site"]
    return {
        "operations": [advisor.entry(one) for one in found],
        "refusal": refusal,
        "notice": "\n".join(advisor.notice(one, actions[one.stage], turns_off) for one in found),
        "needs_second_check": (turns_off and is_postponed)
        or (starts_namenodes(run) and (not evidence.serving or Action.REPAIR in actions.values())),
        "caches_to_turn_off": cached_systems(evidence) if turns_off and not is_postponed else [],
        "finished_by_site": {stage.operation: parts for stage, parts in FINISHED_BY_SITE.items() if stage in finished},
        "upgrading": sorted(read_record(evidence.tags, "upgrade").parts) if installs_servers(run) else [],
        "rotating": sorted(read_record(evidence.tags, "rotation").parts),
        "stale_caches": sorted(read_record(evidence.tags, "reformat").parts),
        "experiment": dict(read_record(evidence.tags, "experiment").note),
    }


def _remembered(evidence: Evidence, settings: Mapping[str, Any]) -> dict[str, str]:
    """Return the recorded values that this run would change. The command that finishes an operation keeps them."""
    stored = {name: str(value) for name, value in evidence.sizing.items() if name in settings}
    return {name: value for name, value in stored.items() if value != str(settings[name])}


def _text(finding: Finding) -> str:
    return f"an unfinished {finding.stage.operation} ({finding.state})"


@dataclass(frozen=True)
class _Advisor:
    """Builds the messages. Each command has a line of its own, which Ansible does not wrap."""

    run: Run
    command: Command
    down: bool
    variables: Mapping[str, str]
    experiment_file: str

    def _next_step(self, finding: Finding) -> tuple[str, str]:
        if self.down and finding.playbook not in ("site", "start"):
            finding = replace(finding, playbook="start", variables={}, tags=(), purpose="start the VMs first")
        tags = f" --tags {','.join(finding.tags)}" if finding.tags else ""
        variables = {**self.variables, **finding.variables}
        known: dict[str, str | None] = {name: value for name, value in variables.items() if value != HIDDEN}
        missing = ", ".join(name for name in variables if name not in known)
        purpose = (
            f"{finding.purpose}, add {missing} as in the interrupted run, and" if missing else f"{finding.purpose},"
        )
        is_foreign = self.run.playbook in _OWN_VARIABLES and self.run.playbook != finding.playbook
        own: dict[str, str | None] = {f"{self.run.playbook}_*": None} if is_foreign else {}
        return f"To {purpose} run:", self.command(finding.playbook, _GROUP_SIZES | own | known) + tags

    def _advice(self, finding: Finding) -> str:
        return "\n  ".join(self._next_step(finding))

    def entry(self, finding: Finding) -> dict[str, str]:
        advice, command = self._next_step(finding)
        return {"operation": finding.stage.operation, "state": finding.state, "advice": advice, "command": command}

    def _experiment_work(self, finding: Finding) -> str:
        """What a run that finishes an experiment, or a part of it, does."""
        interrupted = finding.variables["experiment_file"]
        if self.run.playbook != "experiment":
            return f"This run restores only the deployment's settings. {self._advice(finding)}"
        if job(self.run) == "abandon":
            return "This run abandons it, and keeps its results."
        if interrupted == HIDDEN:
            return "This run removes what it has left, and keeps its results."
        if Path(interrupted).expanduser().resolve() == Path(self.experiment_file).expanduser().resolve():
            return "This run continues it."
        return f"This run abandons {interrupted}, keeps its results, and measures {self.experiment_file}."

    def notice(self, finding: Finding, action: Action, turns_off: bool) -> str:
        if finding.stage is Stage.CACHE_ON and turns_off:
            return f"Found {_text(finding)}. This run restarts them with the deployment's settings."
        if action is Action.FINISH and finding.playbook == "experiment":
            return f"Found {_text(finding)}. {self._experiment_work(finding)}"
        if action is Action.FINISH:
            return f"Found {_text(finding)}. This run continues it."
        if action is Action.REPAIR:
            return f"Found {_text(finding)}. This run starts the servers, and stops before the schema and NameNodes."
        return f"Found {_text(finding)}. {self._advice(finding)}"

    def refusal(self, finding: Finding) -> str:
        return (
            f"Found {_text(finding)}, expected none: finish it unless it is still running, then repeat "
            f"{self.run.playbook}.yml.\n{self._advice(finding)}"
        )

    def missing_archives(self, first: Finding, names: Sequence[str]) -> str:
        """Report the archives that an upgrade needs. `first` is the upgrade, or an operation to finish before it."""
        if first.stage is not Stage.VERSIONS_MIXED:
            first = replace(first, playbook="start", variables={}, tags=(), purpose="continue with them")
        return (
            f"Found an unfinished upgrade that was started with {', '.join(names)}, expected these settings in this "
            f"run too, which would otherwise go back to the old version.\n{self._advice(first)}"
        )
