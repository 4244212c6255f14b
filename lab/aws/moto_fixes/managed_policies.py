"""AWS managed policies, which moto loads only on request."""

from __future__ import annotations

import copy
import os

from moto.iam.models import IAMBackend, ManagedPolicy

from lab.aws.moto_fixes.patching import replace


def apply() -> None:
    """Add them to every new IAM backend of moto; they are loaded once for each partition and account."""
    os.environ["MOTO_IAM_LOAD_MANAGED_POLICIES"] = "true"
    known: dict[tuple[str, str], list[ManagedPolicy]] = {}

    def fresh(self: IAMBackend) -> list[ManagedPolicy]:
        """Copies, since a policy counts its attachments."""
        key = (self.region_name, self.account_id)
        if key not in known:
            known[key] = original(self)
        return [copy.copy(policy) for policy in known[key]]

    original = replace(IAMBackend, "_init_aws_policies", fresh)
