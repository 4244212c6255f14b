# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applies the decision table for unfinished operations to a run, and builds the messages."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ..settings.rules import SCALING_GROUPS
from ..state.operation_tags import HIDDEN, read_record
from .findings import Evidence, Finding, Stage, findings, is_down, unknown_because
from .table import FINISHED_BY_SITE, Action, Run, decide, installs_servers, job, starts_namenodes

Command = Callable[[str, "Mapping[str, str | None]"], str]
"""Returns the shell command for a playbook with further variables, and without those that are None."""
# An experiment sets them itself, and no other operation needs them
_GROUP_SIZES: dict[str, str | None] = {f"lambdafs_{group}_count": None for group in SCALING_GROUPS}


def plan(
    run: Run, evidence: Evidence, settings: Mapping[str, Any], command: Command, checkpoint: str = "only"
) -> dict[str, Any]:
    """The result of the filter _unfinished_plan.

    Args:
        run: the playbook.
        evidence: the state that the run has read.
        settings: the run's values of the sizing, and of the archives if they are set.
        command: builds a command for this deployment.
        checkpoint: `only`; or `first` before a run starts VMs and prepares SSH, and `second` afterwards.
    """
    found = findings(evidence)
    down = checkpoint != "second" and is_down(evidence)
    archives = next((one.variables for one in found if one.stage is Stage.VERSIONS_MIXED), {})
    advisor = _Advisor(command, down, {**_remembered(evidence, settings), **archives})
    actions = {one.stage: decide(run, one.stage, down or one.playbook == "start") for one in found}
    stopping = {Action.STOP} if checkpoint == "first" else {Action.STOP, Action.REPAIR}
    # Without them the run would switch servers back to the old version
    unset = [name for name in archives if name not in settings] if installs_servers(run) else []
    refusal = ""
    if blocking := [one for one in found if actions[one.stage] in stopping]:
        refusal = advisor.refusal(run, blocking[0])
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
        "notice": "\n".join(advisor.notice(run, one, actions[one.stage]) for one in found),
        "needs_second_check": starts_namenodes(run) and (not evidence.serving or Action.REPAIR in actions.values()),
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
    return f"an unfinished {finding.stage.operation} ({finding.stage.consequence})"


@dataclass(frozen=True)
class _Advisor:
    """Builds the messages. Each command has a line of its own, which Ansible does not wrap."""

    command: Command
    down: bool
    variables: Mapping[str, str]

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
        return f"To {purpose} run:", self.command(finding.playbook, _GROUP_SIZES | known) + tags

    def _advice(self, finding: Finding) -> str:
        return "\n  ".join(self._next_step(finding))

    def entry(self, finding: Finding) -> dict[str, str]:
        advice, command = self._next_step(finding)
        stage = finding.stage
        return {"operation": stage.operation, "state": stage.consequence, "advice": advice, "command": command}

    def notice(self, run: Run, finding: Finding, action: Action) -> str:
        if action is Action.FINISH and finding.stage is Stage.SETTINGS_CHANGED and run.playbook != "experiment":
            done = "This run restores the deployment's settings, but keeps those VMs and measures nothing."
            return f"Found {_text(finding)}. {done} {self._advice(finding)}"
        if action is Action.FINISH:
            return f"Found {_text(finding)}. This run continues it."
        if action is Action.REPAIR:
            return f"Found {_text(finding)}. This run starts the servers, and stops before the schema and NameNodes."
        return f"Found {_text(finding)}. {self._advice(finding)}"

    def refusal(self, run: Run, finding: Finding) -> str:
        return (
            f"Found {_text(finding)}, expected none: finish it unless it is still running, then repeat "
            f"{run.playbook}.yml.\n{self._advice(finding)}"
        )

    def missing_archives(self, first: Finding, names: Sequence[str]) -> str:
        """Report the archives that an upgrade needs. `first` is the upgrade, or an operation to finish before it."""
        if first.stage is not Stage.VERSIONS_MIXED:
            first = replace(first, playbook="start", variables={}, tags=(), purpose="continue with them")
        return (
            f"Found an unfinished upgrade that was started with {', '.join(names)}, expected these settings in this "
            f"run too, which would otherwise go back to the old version.\n{self._advice(first)}"
        )
