"""Only new roles get the permissions boundary. tests/unit/roles/test_aws_roles.py covers the comparison."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.role_plan import iam_role_plan


def test_only_a_new_role_gets_the_boundary():
    wanted = [{"name": name, "description": "new text", "trust": {}, "policies": []} for name in ("old", "new")]
    found = [{"name": "old", "path": "/", "description": "old text"}]
    planned = iam_role_plan(wanted, found, "arn:boundary", "/", {})
    assert [(role["name"], role["boundary"]) for role in planned] == [("old", ""), ("new", "arn:boundary")]
