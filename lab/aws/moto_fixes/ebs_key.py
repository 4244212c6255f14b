"""The region's default KMS key for EBS, which moto can set but not report."""

from __future__ import annotations

from typing import Any

from moto.core.responses import ActionResult
from moto.ec2.models.elastic_block_store import EBSBackend
from moto.ec2.responses.elastic_block_store import ElasticBlockStore
from moto.kms.models import kms_backends

from lab.aws.moto_fixes.patching import replace


def apply() -> None:
    """Implement GetEbsDefaultKmsKeyId, and mark the key that EBS creates as managed by AWS."""

    def create_default_key(self: Any) -> str:
        arn = str(original_create(self))
        kms_backends[self.account_id][self.region_name].describe_key(arn).key_manager = "AWS"
        return arn

    def get_default_key(self: Any) -> ActionResult:
        return ActionResult({"KmsKeyId": self.ec2_backend.default_kms_key_id or "alias/aws/ebs"})

    original_create = replace(EBSBackend, "_create_default_encryption_key", create_default_key)
    ElasticBlockStore.get_ebs_default_kms_key_id = get_default_key  # type: ignore[attr-defined]
