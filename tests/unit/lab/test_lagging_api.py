"""With a seed, the lab's API learns of changes late, as AWS does."""

from __future__ import annotations

import threading
from types import SimpleNamespace

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError
from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import make_server
from werkzeug.test import Client

from lab.aws import moto_fixes
from lab.aws.lagging_api import LAG_SECONDS, OBSERVER, LaggingApi, lagging


@pytest.fixture
def api(monkeypatch):
    monkeypatch.setenv("LAMBDAFS_LAB_INCONSISTENT", "1")
    moto_fixes.apply()
    found = SimpleNamespace(now=0.0)
    moto = DomainDispatcherApplication(create_backend_app)
    server = make_server("127.0.0.1", 0, LaggingApi(moto, lambda: found.now))
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    session = boto3.Session("any", "any", region_name="us-east-1")
    found.client = lambda service, agent="": session.client(
        service, endpoint_url=f"http://127.0.0.1:{server.server_port}", config=Config(user_agent_extra=agent)
    )
    yield found
    server.shutdown()
    Client(moto).post("/moto-api/reset")


def codes(request):
    """The error codes of the requests before the first success."""
    found = []
    while len(found) < 5:
        try:
            request()
        except ClientError as error:
            found.append(error.response["Error"]["Code"])
        else:
            break
    return found


def test_the_api_is_consistent_without_a_seed(monkeypatch):
    monkeypatch.delenv("LAMBDAFS_LAB_INCONSISTENT", raising=False)
    application = object()
    assert lagging(application) is application


def test_each_action_learns_of_a_new_resource_separately_and_in_time(api):
    ec2 = api.client("ec2")
    vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    assert api.client("ec2", OBSERVER).describe_vpcs(VpcIds=[vpc])["Vpcs"]
    for request in (lambda: ec2.describe_vpcs(VpcIds=[vpc]), lambda: ec2.create_route_table(VpcId=vpc)):
        assert codes(request) in (["InvalidVpcID.NotFound"], ["InvalidVpcID.NotFound"] * 2)
    listed = [len(ec2.describe_vpcs(Filters=[{"Name": "vpc-id", "Values": [vpc]}])["Vpcs"]) for _ in range(3)]
    assert (listed[0], listed[-1]) == (0, 1)
    api.now += LAG_SECONDS
    assert codes(lambda: ec2.create_subnet(VpcId=vpc, CidrBlock="10.0.0.0/24")) == []


def test_the_name_of_a_new_resource_is_taken_although_it_is_unknown(api):
    iam = api.client("iam")
    role = {"RoleName": "new", "AssumeRolePolicyDocument": "{}"}
    iam.create_role(**role)
    assert set(codes(lambda: iam.get_role(RoleName="new"))) == {"NoSuchEntity"}
    assert set(codes(lambda: iam.create_role(**role))) == {"EntityAlreadyExists"}


def test_a_deleted_resource_is_listed_twice_more_but_cannot_be_read(api):
    api.client("iam", OBSERVER).create_role(RoleName="old", Path="/ours/", AssumeRolePolicyDocument="{}")
    iam = api.client("iam")
    assert len(iam.list_roles(PathPrefix="/ours/")["Roles"]) == 1
    api.now += 10 * LAG_SECONDS
    iam.delete_role(RoleName="old")
    listed = [len(iam.list_roles(PathPrefix="/ours/")["Roles"]) for _ in range(5)]
    assert (listed[0], sum(listed), listed[-1]) == (1, 2, 0)
    assert codes(lambda: iam.get_role(RoleName="old")) == ["NoSuchEntity"] * 5
