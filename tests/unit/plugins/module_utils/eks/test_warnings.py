from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.preflight import version_warning
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.warnings import endpoint_warning, support_warning
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import eks_cluster_part, text_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.report import eks_cluster_report

END = datetime(2027, 3, 27, tzinfo=UTC)


@pytest.mark.parametrize(
    ("days_left", "words"),
    [(91, None), (90, "enters extended support on 2027-03-27"), (-1, "has been in extended support since 2027-03-27")],
)
def test_the_end_of_standard_support_is_announced_90_days_ahead(days_left: int, words: str | None) -> None:
    warning = support_warning("1.35", END, END - timedelta(days=days_left))
    assert warning is None if words is None else words in str(warning)


def test_only_an_api_open_to_all_addresses_is_a_warning() -> None:
    assert "set lambdafs_eks_endpoint_cidrs" in str(endpoint_warning("one", ["203.0.113.0/24", "0.0.0.0/0"]))
    assert endpoint_warning("one", ["203.0.113.0/24", "10.0.0.0/20"]) is None


@pytest.mark.parametrize("is_public", [True, False])
def test_preflight_and_status_give_the_same_warnings(is_public: bool) -> None:
    end = datetime.now(UTC) + timedelta(days=59)
    versions = [{"clusterVersion": "1.35", "versionStatus": "STANDARD_SUPPORT", "endOfStandardSupportDate": end}]
    cluster = {
        "name": "one",
        "state": "ACTIVE",
        "version": "1.35",
        "end_of_standard_support": end.isoformat(),
        "resources_vpc_config": {"endpoint_public_access": is_public, "public_access_cidrs": ["0.0.0.0/0"]},
    }
    page = "\n".join(text_of(eks_cluster_part(eks_cluster_report(cluster, {}))))
    assert f"warning: {version_warning('1.35', versions)}" in page
    assert ("open to the internet" in page) is is_public
