"""The two latest versions of Kubernetes that the lab's EKS offers today."""

from datetime import UTC, datetime

from lab.aws.moto_fixes.eks_versions import offered

NEWEST, PREVIOUS = offered(datetime.now(UTC))[:2]
