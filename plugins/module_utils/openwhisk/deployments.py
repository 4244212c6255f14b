# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads and changes the deployments of a namespace, with parallel requests."""

from __future__ import annotations

import json
import random
import threading
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from dataclasses import dataclass, replace
from time import sleep
from typing import Any, TypeVar

from .client import Client, Pieces, Refused, Retryable, WhiskError, api_path
from .deployment import Change, Registered, Wanted, creation, from_action, from_list, is_equal, removal, update
from .jar import sha256_of_code
from .platform import DEFAULT_NAMESPACE

T = TypeVar("T")
R = TypeVar("R")
_PAGE = 200
_ATTEMPTS = 6
_FIRST_PAUSE = 0.25


class Interrupted(WhiskError):
    """Some of the changes were not applied. `done` holds those that were."""

    def __init__(self, message: str, done: Sequence[Change]) -> None:
        super().__init__(message)
        self.done = done


@dataclass(frozen=True)
class Plan:
    """The changes, in the order of the deployments, and how many deployments stay as they are."""

    changes: tuple[Change, ...]
    equal: int

    def names(self, action: str) -> list[str]:
        """The names of the deployments with this action."""
        return [change.name for change in self.changes if change.action == action]


def each(work: Callable[[T], R], items: Sequence[T], parallel: int) -> list[R]:
    """Apply `work` to the items, `parallel` at a time, and return the results in order. An error cancels the rest."""
    if not items:
        return []
    with ThreadPoolExecutor(max_workers=min(parallel, len(items))) as pool:
        futures = [pool.submit(work, item) for item in items]
        try:
            return [future.result() for future in futures]
        finally:
            for future in futures:
                future.cancel()


class Deployments:
    """The actions in the namespace of the client's API key, excluding those in packages."""

    def __init__(self, client: Client, namespace: str, parallel: int) -> None:
        self._client = client
        self._namespace = namespace
        self._parallel = parallel

    def path(self, name: str) -> str:
        """Return the API path of an action."""
        return api_path("namespaces", DEFAULT_NAMESPACE, "actions", name)

    def read(self) -> dict[str, Registered]:
        """Return all actions by name, from the paginated listing."""
        found: dict[str, Registered] = {}
        path = api_path("namespaces", DEFAULT_NAMESPACE, "actions")
        skip = 0
        while True:
            page = self._client.get(path, limit=_PAGE, skip=skip)
            found |= {item["name"]: from_list(item) for item in page if item["namespace"] == self._namespace}
            skip += len(page)
            if len(page) < _PAGE:
                return found

    def read_one(self, name: str) -> Registered | None:
        """Return one action with the details that the listing omits, or None if it does not exist."""
        try:
            return from_action(self._client.get(self.path(name), code=False))
        except Refused as refusal:
            if refusal.status == 404:
                return None
            raise

    def verified(self, present: Registered) -> Registered:
        """Read a deployment again, and replace its annotated hash with the hash of its downloaded code."""
        read = self.read_one(present.name)
        if read is None:
            raise WhiskError(f"{present.name} was deleted while it was being read: run again")
        with self._client.response("GET", self.path(present.name), {"code": True}) as response:
            return replace(read, code_sha256=sha256_of_code(response.read) or "")

    def plan(
        self,
        present: dict[str, Registered],
        names: Sequence[str],
        wanted: Wanted,
        verifying: bool,
        prune: Sequence[str],
    ) -> Plan:
        """Plan the changes that bring the deployments to the desired state.

        Args:
            present: the deployments that exist.
            names: the deployments that should exist.
            wanted: their desired state.
            verifying: whether to read the code and settings from the server instead of trusting the annotations.
            prune: names to remove.
        """
        known = [present[name] for name in names if name in present]
        verified = {one.name: one for one in each(self.verified, known, self._parallel)} if verifying else {}
        differing = [one for one in known if not is_equal(verified.get(one.name, one), wanted)]
        changed = each(lambda one: self._update(verified.get(one.name, one), wanted), differing, self._parallel)
        updates = {change.name: change for change in changed if change is not None}
        changes = [
            updates[name] if name in present else creation(name, wanted)
            for name in names
            if name in updates or name not in present
        ]
        removals = [removal(present[name]) for name in prune]
        return Plan((*changes, *removals), len(names) - len(changes))

    def _update(self, present: Registered, wanted: Wanted) -> Change | None:
        """The change of a deployment that differs, after reading what the list does not show."""
        read = present if present.main is not None else self.read_one(present.name)
        return creation(present.name, wanted) if read is None else update(read, wanted)

    def plan_removal(self, present: dict[str, Registered], names: Sequence[str]) -> Plan:
        """Plan the deletion of these deployments."""
        there = [name for name in names if name in present]
        return Plan(tuple(removal(present[name]) for name in there), 0)

    def apply(self, plan: Plan, wanted: Wanted | None, code: memoryview, verifying: bool) -> None:
        """Apply the plan.

        Args:
            plan: the changes.
            wanted: the desired state; None if all changes are removals.
            code: the jar's base64, which is sent without being copied.
            verifying: the value that the plan was created with.

        Raises:
            Interrupted: a change failed. Changes in progress were finished, and no others were started.
        """
        if not plan.changes:
            return
        stopped = threading.Event()

        def apply_one(change: Change) -> Change | None:
            if stopped.is_set():
                return None
            try:
                self._apply_one(change, wanted, code, verifying)
            except BaseException:
                stopped.set()
                raise
            return change

        with ThreadPoolExecutor(max_workers=min(self._parallel, len(plan.changes))) as pool:
            futures = [pool.submit(apply_one, change) for change in plan.changes]
            wait(futures, return_when=FIRST_EXCEPTION)
        errors = [error for future in futures if (error := future.exception()) is not None]
        if errors:
            done = [applied for future in futures if future.exception() is None and (applied := future.result())]
            raise Interrupted(
                f"{errors[0]}; {len(done)} of {len(plan.changes)} changes were applied", done
            ) from errors[0]

    def _apply_one(self, change: Change | None, wanted: Wanted | None, code: memoryview, verifying: bool) -> None:
        """Apply one change. After an unknown outcome or a concurrent modification, read the state and replan."""
        pause = _FIRST_PAUSE
        for attempt in range(_ATTEMPTS):
            if change is None:
                return
            try:
                self._send(change, code)
            except Retryable:
                if attempt == _ATTEMPTS - 1:
                    raise
                sleep(pause * random.uniform(0.5, 1.5))  # noqa: S311
                pause *= 2
                change = self._replan(change, wanted, verifying)
            else:
                return

    def _replan(self, change: Change, wanted: Wanted | None, verifying: bool) -> Change | None:
        """The remaining change, given the deployment's current state, or the original change if that is unknown."""
        try:
            present = self.read_one(change.name)
            if present is not None and verifying:
                present = self.verified(present)
        except Retryable:
            return change
        if change.action == "remove" or wanted is None:
            return None if present is None else change
        if present is None:
            return creation(change.name, wanted)
        return update(present, wanted)

    def _send(self, change: Change, code: memoryview) -> None:
        path = self.path(change.name)
        if change.action == "remove":
            try:
                self._client.request("DELETE", path)
            except Refused as refusal:
                if refusal.status != 404:
                    raise
            return
        body = pieces(change.body, code if change.sends_code else None)
        self._client.request("PUT", path, {"overwrite": change.action == "update"}, body)


def pieces(body: Any, code: memoryview | None) -> Pieces:
    """The JSON body of a PUT, with the code between two pieces so that it is not copied."""
    if code is None:
        return Pieces([json.dumps(body).encode()])
    executable = json.dumps(body["exec"])
    rest = json.dumps({key: value for key, value in body.items() if key != "exec"})
    head = f'{{"exec":{executable[:-1]},"code":"'.encode()
    tail = f'"}}{"," if len(rest) > 2 else ""}{rest[1:]}'.encode()
    return Pieces([head, code, tail])


def unsettled(
    present: Mapping[str, Registered], names: Sequence[str], wanted: Wanted | None, gone: Sequence[str]
) -> str:
    """The deployments whose changes the listing does not show yet. Empty if it shows all."""
    found = [name for name in gone if name in present]
    if wanted is not None:
        found += [name for name in names if name not in present or not is_equal(present[name], wanted)]
    return ", ".join(found)
