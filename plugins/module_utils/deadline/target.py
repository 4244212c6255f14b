# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The deployment that a deadline stops, and the names of the deadline's resources."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Target:
    """A deployment. In a policy for any region or account, those are an asterisk."""

    project: str
    cluster: str
    eks_cluster: str
    partition: str
    region: str = "*"
    account: str = "*"

    @property
    def tags(self) -> dict[str, str]:
        return {"Cluster": self.cluster, "Project": self.project}

    @property
    def machine_name(self) -> str:
        return f"{self.cluster}-deadline"

    @property
    def machine_arn(self) -> str:
        return self.arn("states", f"stateMachine:{self.machine_name}")

    @property
    def role_name(self) -> str:
        return f"{self.cluster}-{self.region}-deadline"

    @property
    def role_path(self) -> str:
        return f"/{self.project}/{self.cluster}/{self.region}/"

    @property
    def role_arn(self) -> str:
        return self.arn("iam", f"role{self.role_path}{self.role_name}")

    @property
    def boundary(self) -> str:
        """The path and name of the role's permissions boundary."""
        return f"/{self.project}/{self.cluster}-deadline-boundary"

    def arn(self, service: str, resource: str) -> str:
        return f"arn:{self.partition}:{service}:{'' if service == 'iam' else self.region}:{self.account}:{resource}"
