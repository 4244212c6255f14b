# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether --tags, --skip-tags and --limit let a playbook do a complete job."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches
from pathlib import Path

from ..module_utils.common.advice import abridged

_COLLECTION = "lambdafs.cluster."
# Ansible's own tags that cut across the tasks of any playbook
_CROSSCUTTING = frozenset({"tagged", "untagged"})
_SHOWN_HOSTS = 8


@dataclass(frozen=True)
class Declaration:
    """The options of M(lambdafs.cluster._validate_scope)."""

    playbook: str
    whole: str | None = None
    parts: Sequence[str] = ()
    extras: Sequence[str] = ()
    alone: Sequence[str] = ()
    skippable: Sequence[str] = ()
    internal: Sequence[str] = ()
    hosts: Sequence[str] = ()

    @property
    def selectable(self) -> frozenset[str]:
        """The tags that --tags accepts."""
        return frozenset([*filter(None, [self.whole]), *self.parts, *self.extras])

    @property
    def tags(self) -> frozenset[str]:
        """All tags of the playbook."""
        return self.selectable.union(self.skippable, self.internal)


@dataclass(frozen=True)
class Run:
    """The scope that the user requested.

    Attributes:
        tags: --tags.
        skipped: --skip-tags.
        imported: whether a playbook of the user is part of the run.
        inherited: the tags on the user's import_playbook.
        groups: the inventory's groups with their hosts.
        hosts: the hosts that --limit includes; None without --limit.
    """

    tags: frozenset[str] = frozenset({"all"})
    skipped: frozenset[str] = frozenset()
    imported: bool = False
    inherited: frozenset[str] = frozenset()
    groups: Mapping[str, Sequence[str]] = field(default_factory=dict)
    hosts: frozenset[str] | None = None


def is_imported(playbook: str, started: Sequence[str], directory: Path) -> bool:
    """Whether the command line has anything but playbooks of ``directory``, or lacks this one."""
    directory = directory.resolve()
    names = set()
    for argument in started:
        path = Path(argument).resolve()
        if argument.startswith(_COLLECTION):
            names.add(argument.removeprefix(_COLLECTION).removesuffix(".yml"))
        elif path.parent == directory or path == directory.parent / "site.yml":
            names.add(path.stem)
        else:
            return True
    return playbook not in names


def scope_problems(declared: Declaration, run: Run) -> list[str]:
    """One line for each reason to reject the run."""
    tags, skipped = _relevant_tags(declared, run)
    if run.imported and (not tags - skipped or declared.whole in skipped or "all" in skipped):
        return []
    problems = [*_tag_problems(declared, tags), *_skip_problems(declared, skipped)]
    if not problems and _leaves_nothing(declared, tags, skipped):
        if run.imported:
            return []
        problems.append(
            f"--skip-tags {','.join(sorted(skipped))} leaves {declared.playbook}.yml nothing to do, expected at least "
            "one part to run: skip fewer tags"
        )
    return [*problems, *_limit_problems(declared, run)]


def selection(declared: Declaration, run: Run) -> tuple[list[str], bool]:
    """The playbook's tags that the run selects, and whether it runs every changing task on every host."""
    tags, skipped = _relevant_tags(declared, run)
    selected = frozenset() if declared.whole in skipped or "all" in skipped else tags - skipped
    return sorted(selected), "all" in selected and skipped <= {"verify", "never"} and run.hosts is None


def _relevant_tags(declared: Declaration, run: Run) -> tuple[frozenset[str], frozenset[str]]:
    """--tags and --skip-tags, without those that belong to the user's playbook."""
    if not run.imported:
        return run.tags, run.skipped
    special = _CROSSCUTTING | {"all"} | ({"never"} if declared.extras else set())
    skipped = run.skipped & (declared.tags | special | {"always"})
    if run.tags & run.inherited or "always" in run.inherited or (run.inherited and "tagged" in run.tags):
        return frozenset({"all"}), skipped
    tags = run.tags & (declared.tags | special)
    if tags & {"all", declared.whole}:
        tags -= {*declared.internal, *_CROSSCUTTING}
    return tags, skipped


def _tag_problems(declared: Declaration, tags: frozenset[str]) -> Iterator[str]:
    for tag in sorted(tags - declared.selectable - {"all"}):
        yield _rejection(declared, "--tags", tag, declared.selectable)
    if len(tags) > 1:
        for tag in sorted(tags.intersection(declared.alone)):
            yield (
                f"--tags {tag} is combined with {', '.join(sorted(tags - {tag}))}, expected it alone: run "
                f"{declared.playbook}.yml once for each"
            )


def _skip_problems(declared: Declaration, skipped: frozenset[str]) -> Iterator[str]:
    for tag in sorted(skipped - {*declared.skippable, "never"}):
        yield _rejection(declared, "--skip-tags", tag, declared.skippable)


def _rejection(declared: Declaration, option: str, tag: str, accepted: Collection[str]) -> str:
    name = f"{declared.playbook}.yml"
    expected = f"expected {'one of ' + ', '.join(sorted(accepted)) if accepted else 'none'}"
    if tag in declared.tags | _CROSSCUTTING | {"all", "always", "never"}:
        return f"{option} {tag} would leave the job of {name} incomplete, {expected}: remove it"
    # People type capitals, and spaces in place of commas
    words = [word for typed in tag.lower().split() for word in get_close_matches(typed, accepted, n=1)]
    advice = f"did you mean {','.join(words)}?" if words else "remove it"
    return f"{option} {tag} is not a tag of {name}, {expected}: {advice}"


def _leaves_nothing(declared: Declaration, tags: frozenset[str], skipped: frozenset[str]) -> bool:
    left = tags - skipped - (set(declared.extras) if "never" in skipped else set())
    if left == {"all"} and declared.parts and not declared.whole:
        return skipped.issuperset(declared.parts)
    return not left


def _limit_problems(declared: Declaration, run: Run) -> Iterator[str]:
    if run.hosts is None:
        return
    needed = {host for name in declared.hosts for host in run.groups.get(name, [])} | {"localhost"} & {*declared.hosts}
    excluded = sorted(needed - run.hosts, key=lambda host: (host != "localhost", host))
    if excluded:
        yield (
            f"--limit excludes {abridged(excluded, _SHOWN_HOSTS)}, which {declared.playbook}.yml needs; "
            f"expected it to include {','.join(declared.hosts)}: add them, or remove --limit"
        )
