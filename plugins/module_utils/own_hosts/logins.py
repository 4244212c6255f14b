# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the logins with which a run reaches the hosts that have Hadoop."""

from __future__ import annotations

from collections.abc import Iterator

from ..common.advice import abridged
from .inventory import HADOOP_GROUPS
from .plan import Plan

# These give no file to the login
_FOR_ANY_LOGIN = ("backup", "status", "support_bundle", "teardown")


def login_problems(plan: Plan, playbook: str, confirmed: str) -> Iterator[str]:
    """Messages for a login that differs from the recorded one, or between a driver and its clients.

    Args:
        plan: the hosts of the run.
        playbook: its name.
        confirmed: confirm_new_login, the logins that site.yml may hand the deployment over to, separated by commas.
    """
    if playbook not in _FOR_ANY_LOGIN:
        yield from _changed(plan, {login.strip() for login in confirmed.split(",")} if playbook == "site" else set())
        yield from _mixed(plan)


def _changed(plan: Plan, accepted: set[str]) -> Iterator[str]:
    changed = {
        name: (earlier.user, plan.hosts[name].user)
        for name, earlier in plan.deployed.items()
        if earlier.user != plan.hosts[name].user and not earlier.indexes.keys().isdisjoint(HADOOP_GROUPS)
    }
    logins = {new for _former, new in changed.values()}
    if not logins <= accepted:
        former = abridged([f"{user}@{name}" for name, (user, _new) in changed.items()], 4)
        yield (
            f"This run logs in as {', '.join(sorted(logins))}, expected the deployment's login ({former}), which would "
            "lose the use of hdfs and of the drivers' SSH key: set ansible_user to that login, and authorize your key "
            f"for it. To hand the deployment over, run site.yml with -e confirm_new_login={','.join(sorted(logins))}"
        )


def _mixed(plan: Plan) -> Iterator[str]:
    """Check that a driver and its clients have one login, because the driver runs benchmarks there as its own user."""
    for system in ("lambdafs", "hopsfs"):
        tiers = {f"driver_{system}", f"client_{system}"}
        users = {name: host.user for name, host in plan.hosts.items() if tiers & host.indexes.keys()}
        if len(set(users.values())) > 1:
            logins = ", ".join(f"{user}@{name}" for name, user in users.items())
            yield f"The drivers and clients of {system} are {logins}, expected one user: set the same ansible_user"
