"""The add-ons of a site's EKS cluster that need nodes."""

from __future__ import annotations

from tests.e2e.harness.site import Site


def addon_states(site: Site) -> set[str]:
    eks = site.client("eks")
    (cluster,) = eks.list_clusters()["clusters"]
    names = ("coredns", "aws-ebs-csi-driver")
    return {eks.describe_addon(clusterName=cluster, addonName=name)["addon"]["status"] for name in names}
