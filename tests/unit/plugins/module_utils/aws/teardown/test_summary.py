"""The overview of a teardown and the order of its stages."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.summary import teardown_plan

IDENTITY = {"text": "cluster ours", "directory": "/state", "was_seen": True}


def test_an_empty_deployment_has_no_batches_and_names_the_record():
    found = teardown_plan({"plan": [], "stages": [], "untagged_addresses": []}, IDENTITY, 60)
    assert (found["batches"], found["has_eks"]) == ([], False)
    assert "cluster ours" in found["overview"][0]
    assert "/state" in found["overview"][1]


def test_slow_stages_are_a_batch_of_their_own():
    machines, network = {"name": "machines", "text": "1 EKS cluster"}, {"name": "network", "text": "1 VPC"}
    resources = [
        {"kind": "eks_clusters", "id": "eks", "text": "EKS cluster eks"},
        {"kind": "iam_roles", "id": "nodes", "text": "delete IAM role nodes"},
        {"kind": "vpcs", "id": "vpc-1", "text": "VPC vpc-1"},
    ]
    kept = [{"id": "nodes", "text": "IAM role nodes: kept for instance i-1"}]
    given = {"plan": resources, "stages": [machines, network], "untagged_addresses": ["eipalloc-1"], "kept": kept}
    found = teardown_plan(given | {"untagged_load_balancers": ["a1"]}, IDENTITY, "60")
    assert (found["batches"], found["has_eks"]) == ([[machines], [network]], True)
    assert found["overview"] == [
        "3 resources have the tags of cluster ours",
        "  EKS cluster eks",
        "  VPC vpc-1",
        "Stages (each waits up to 60 s until AWS no longer lists its resources)",
        "  machines: 1 EKS cluster",
        "  network: 1 VPC",
        "Not deleted, because it lacks the tags: Elastic IP eipalloc-1",
        "Not deleted, because it lacks the tags: load balancer a1",
        "Not deleted, because somebody else uses it: IAM role nodes: kept for instance i-1",
    ]
