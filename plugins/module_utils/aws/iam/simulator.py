# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The calls to the IAM policy simulator. ``permissions`` builds the requests and evaluates the results."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ...eks.preflight import principal_of
from ..account import Account, AwsCallError
from .permissions import ANY_RESOURCE, Answer, Simulation, are_allowed, missing_permissions, request

_BOUNDARY_KEY = "iam:PermissionsBoundary"
# How the simulator rejects some combinations of actions. AWS does not document which
_MIXED_ACTIONS = "require different authorization information"


class Simulator:
    """Simulates requests of the caller. Every method raises AwsCallError if an IAM call fails."""

    def __init__(self, account: Account) -> None:
        """Look up the caller's user or role."""
        self._account = account
        self._by_organization: set[str] = set()
        self.principal = principal_of(account.caller)
        if self.principal != account.caller:
            # A session ARN lacks the role's path, which the simulator needs
            self.principal = account.read("iam", "get_role", "Role", RoleName=self.principal.split("/")[-1])[0]["Arn"]

    def missing(self, questions: Sequence[Simulation]) -> tuple[list[str], list[str]]:
        """The actions that are denied, and those that the simulator cannot evaluate. It never denies the root user."""
        if self.principal.endswith(":root"):
            return [], []
        # IAM throttles the simulator, so all ARNs are tried in one request first
        named = [query for query in questions if query.resource != ANY_RESOURCE]
        if len(named) > 1 and are_allowed(named, self._request(*named) or []):
            questions = [query for query in questions if query not in named]
        results = [result for query in questions for result in self._results(query)]
        self._by_organization |= {
            result["EvalActionName"]
            for result in results
            if result["EvalDecision"] != "allowed"
            and result.get("OrganizationsDecisionDetail", {}).get("AllowedByOrganizations") is False
        }
        return missing_permissions(one for one in results if one["EvalActionName"] not in self._by_organization)

    def organization_warning(self) -> str | None:
        """The warning for the simulated actions that a service control policy has denied, or None."""
        if not self._by_organization:
            return None
        return (
            f"a service control policy of the organization may deny {', '.join(sorted(self._by_organization))}; the "
            "IAM policy simulator cannot evaluate its conditions, such as one that requires IMDSv2; if a call fails, "
            "ask the organization's administrator"
        )

    def missing_with_boundary(self, questions: Sequence[Simulation], project: str) -> tuple[list[str], list[str], str]:
        """Like missing, with the permissions boundary that new roles will get: none, unless it exists.

        Returns:
            Also the ARN of the boundary, if actions are denied only because it does not exist. Otherwise empty.
        """
        boundary = next((one.context[_BOUNDARY_KEY] for one in questions if _BOUNDARY_KEY in one.context), "")
        if not boundary or self._exists(boundary, project):
            return *self.missing(questions), ""
        none = {_BOUNDARY_KEY: f"arn:{self._account.partition}:iam::aws:policy/none"}
        denied, undecided = self.missing([replace(one, context=one.context | none) for one in questions])
        if not denied and not undecided:
            return [], [], ""
        # What the boundary alone would allow is denied, whatever other condition keys the simulator lacks
        still_denied, still_undecided = self.missing(questions)
        bounded = [action for action in denied + undecided if action not in still_denied + still_undecided]
        return still_denied + bounded, still_undecided, boundary if bounded else ""

    def _exists(self, policy: str, project: str) -> bool:
        """A caller that may not list policies creates roles without a boundary, as if there were none."""
        try:
            found = self._account.read("iam", "list_policies", "Policies", Scope="Local", PathPrefix=f"/{project}/")
        except AwsCallError:
            return False
        return any(one["Arn"] == policy for one in found)

    def _results(self, query: Simulation) -> list[Answer]:
        """Halve the list of actions until the simulator accepts it."""
        results = self._request(query)
        if results is not None:
            return results
        halves = (query.actions[::2], query.actions[1::2])
        return [result for half in halves for result in self._results(replace(query, actions=half))]

    def _request(self, *queries: Simulation) -> list[Answer] | None:
        """The results of one request, or None if the simulator rejects its combination of actions."""
        arguments = request(self.principal, *queries)
        try:
            return self._account.read("iam", "simulate_principal_policy", "EvaluationResults", **arguments)
        except AwsCallError as failure:
            if _MIXED_ACTIONS in str(failure) and len(arguments["ActionNames"]) > 1:
                return None
            raise
