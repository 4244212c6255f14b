"""How a playbook ended.

Tests assert exit codes, state, and the settings, hosts and values that a message names, but not its wording.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

RECAP = re.compile(r"^(\S+)\s+: ok=(\d+)\s+changed=(\d+)\s+unreachable=(\d+)\s+failed=(\d+)", re.MULTILINE)
# A task's result with its indented lines, or an error of Ansible without the source code that it quotes
_ERROR = re.compile(r"^(?:fatal|failed): .*(?:\n+ .*)*|^\[ERROR\]: .*(?:\n(?!Origin: ).+)*", re.MULTILINE)
# The tests use Ansible's default callback, which prints what the collection's own omits
_OF_IAM_ROLE = "assume_role_policy_document_raw|deprecation_warnings=False"
_SHOWN = 6000


@dataclass(frozen=True)
class Task:
    """A task that a test waits for or looks for. tests/unit/test_e2e_rules.py checks that it exists."""

    name: str
    """Its name, or the end of it."""
    role: str = ""

    def starts_in(self, line: str) -> bool:
        """Whether this line of a playbook's output is the task's header."""
        return line.startswith("TASK [") and f"{self.name}]" in line and (not self.role or f".{self.role} : " in line)


def _folded(text: str) -> str:
    return " ".join(text.split())


@dataclass
class Result:
    """The exit code and the output of a run."""

    code: int
    output: str

    @property
    def changed(self) -> dict[str, int]:
        """Host to number of changed tasks."""
        return {host: int(changed) for host, _, changed, _, _ in RECAP.findall(self.output)}

    @property
    def changed_hosts(self) -> dict[str, int]:
        """The same without the hosts on which nothing changed."""
        return {host: count for host, count in self.changed.items() if count}

    @property
    def text(self) -> str:
        """The output with its white space folded, for messages that are wrapped."""
        return _folded(self.output)

    @property
    def errors(self) -> str:
        """The error messages alone. The rest of the output repeats the command line and names every host."""
        return _folded(" ".join(_ERROR.findall(self.output)))

    @property
    def warnings(self) -> str:
        return _folded(" ".join(re.findall(r"^\[WARNING\]: .*(?:\n(?!TASK|PLAY).+)*", self.output, re.MULTILINE)))

    @property
    def warnings_without_setting(self) -> list[str]:
        """All deprecations, and the warnings that name no setting which the user could change."""
        found = re.findall(r"^\[(?:DEPRECATION )?WARNING\]: .*", self.output, re.MULTILINE)
        allowed = rf"^\[WARNING.*\b(?:lambdafs|eks_openwhisk)_\w|{_OF_IAM_ROLE}"
        return [line for line in found if not re.search(allowed, line)]

    @property
    def cost_report(self) -> str:
        """What follows the recap."""
        return RECAP.sub("", self.output.partition("PLAY RECAP")[2])

    @property
    def data_loss_confirmation(self) -> str:
        """The setting that a rejected teardown asks for."""
        return str(re.findall(r"confirm_data_loss=[\w,-]+", self.errors)[0])

    def of_task(self, task: Task) -> str:
        """The output of each run of a task, with its header; empty if it never started."""
        parts = re.split(r"^(?=TASK \[|PLAY )", self.output, flags=re.MULTILINE)
        return "".join(part for part in parts if task.starts_in(part.partition("\n")[0]))

    def ran_in_order(self, *tasks: Task) -> bool:
        """Whether all of the tasks started, and each for the first time after the one before it."""
        lines = self.output.splitlines()
        starts = [next((number for number, line in enumerate(lines) if task.starts_in(line)), -1) for task in tasks]
        return -1 not in starts and starts == sorted(starts)

    def succeeded(self) -> Result:
        assert self.code == 0, self.output[-_SHOWN:]
        return self

    def unchanged(self, but: Task | tuple[Task, ...] = ()) -> Result:
        """Assert that the run succeeded and changed nothing, except by these tasks."""
        self.succeeded()
        allowed = sum(self.of_task(task).count("\nchanged: ") for task in ([but] if isinstance(but, Task) else but))
        changes = [part for part in self.output.split("\nTASK ") if "\nchanged: " in part]
        assert self.changed and sum(self.changed.values()) == allowed, "\n".join(changes)[-_SHOWN:]
        return self

    def failed(self, *names: str) -> Result:
        """Assert that the run failed, with errors that contain each of the names."""
        assert self.code != 0, self.output[-_SHOWN:]
        assert [name for name in names if name not in self.errors] == [], self.output[-_SHOWN:]
        return self

    def rejected(self, *names: str) -> Result:
        """Assert the same, and that the run changed nothing."""
        self.failed(*names)
        assert self.changed_hosts == {}, self.output[-_SHOWN:]
        return self
