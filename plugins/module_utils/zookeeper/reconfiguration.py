# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Changes the membership of a live ensemble with ZooKeeper's atomic reconfiguration."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..common.polling import poll
from .members import Member, MembershipChange, parse_members, parse_version

if TYPE_CHECKING:
    from collections.abc import Callable

    from kazoo.client import KazooClient

    Plan = Callable[[tuple[Member, ...]], MembershipChange]

_INTERVAL = 5.0


class ReconfigurationFailed(Exception):
    """The ensemble did not accept the change."""


def read_membership(client: KazooClient) -> tuple[tuple[Member, ...], int]:
    """The live members and the version of their list."""
    client.sync("/zookeeper/config")
    text = client.get("/zookeeper/config")[0].decode("utf-8")
    return parse_members(text), parse_version(text)


def attempt(client: KazooClient, plan: Plan) -> tuple[Member, ...] | str:
    """Plan and apply the change against the current membership.

    Returns:
        The resulting members, or the name of a transient error.

    Raises:
        ReconfigurationFailed: ZooKeeper returned a permanent error.
    """
    from kazoo import exceptions

    passing = (
        exceptions.ConnectionLoss,
        exceptions.SessionExpiredError,
        exceptions.OperationTimeoutError,
        exceptions.BadVersionError,
        exceptions.ReconfigInProcessError,
        exceptions.NewConfigNoQuorumError,
    )
    try:
        live, version = read_membership(client)
        change = plan(live)
        if not change:
            return live
        text, _stat = client.reconfig(
            joining=",".join(member.line for member in change.joining) or None,
            leaving=",".join(str(member.id) for member in change.leaving) or None,
            new_members=None,
            from_config=version,
        )
    except passing as error:
        return type(error).__name__
    except exceptions.ZookeeperError as error:
        raise ReconfigurationFailed(
            f"ZooKeeper rejected the membership change: {type(error).__name__} {error}".rstrip()
            + ", expected a server with reconfigEnabled=true and the super user's digest in its zoo.cfg"
        ) from error
    return parse_members(text.decode("utf-8"))


def reconfigure(client: KazooClient, plan: Plan, timeout: float) -> tuple[Member, ...]:
    """Apply the planned change, and return the resulting members.

    Each attempt reads the membership first and requests a change to exactly that version, so an attempt whose response
    was lost is never applied twice. It is retried if the connection was lost, another change was in progress, or the
    servers of the new quorum were not in sync yet.

    Args:
        client: a session with the super user's permissions.
        plan: returns the change for the given live members; falsy if none is needed.
        timeout: seconds for all attempts.

    Raises:
        ReconfigurationFailed: it timed out, or ZooKeeper rejected the change.
    """
    result = poll(lambda: attempt(client, plan), lambda answer: not isinstance(answer, str), timeout, _INTERVAL)
    if isinstance(result, str):
        raise ReconfigurationFailed(
            f"membership not changed within {timeout:g} s, last error {result}: check the ensemble with "
            "lambdafs.cluster.zookeeper_info and run again"
        )
    return result
