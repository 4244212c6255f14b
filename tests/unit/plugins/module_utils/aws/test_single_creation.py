"""A request that EC2 carries out and answers with an error leaves one resource, against the lab's lagging API."""

from __future__ import annotations

import threading
from types import SimpleNamespace

import boto3
import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws import single_creation
from ansible_collections.lambdafs.cluster.plugins.module_utils.common import consistency
from ansible_collections.lambdafs.cluster.plugins.modules import _ec2_create
from botocore.config import Config
from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import make_server
from werkzeug.test import Client

from lab.aws import moto_fixes
from lab.aws.api import error_body
from lab.aws.gateway import buffered_call, parse_request, xml_answer
from lab.aws.lagging_api import OBSERVER, lagging
from tests.unit.plugins.modules.running import run
from tests.unit.static_hosts import play, write_inventory

TAGS = {"Cluster": "ours", "Project": "LambdaFS", "Name": "new"}
CREATIONS = ("CreateVpc", "CreateInternetGateway", "AttachInternetGateway", "AllocateAddress")
# The status and the error code, and whether the request is carried out
LOST = ("500 Internal Server Error", "InternalError", True)
FAILED = ("500 Internal Server Error", "InternalError", False)
THROTTLED = ("503 Service Unavailable", "RequestLimitExceeded", False)
REFUSED = ("400 Bad Request", "AddressLimitExceeded", False)


@pytest.fixture
def api(monkeypatch):
    """`faults` has the fault of the next request, by action."""
    monkeypatch.setenv("LAMBDAFS_LAB_INCONSISTENT", "1")
    moto_fixes.apply()
    moto = DomainDispatcherApplication(create_backend_app)
    found, lagged = SimpleNamespace(faults={}, actions=[]), lagging(moto)

    def faulty(environ, start_response):
        found.actions.append(action := parse_request(environ).action)
        status, code, is_done = found.faults.get(action, ("", "", True))
        answer = buffered_call(lagged, environ) if is_done else None
        if status and (answer is None or answer.code == 200):
            del found.faults[action]
            answer = xml_answer(status, error_body("ec2", code, "as the test asks"))
        start_response(answer.status, answer.headers)
        return [answer.body]

    server = make_server("127.0.0.1", 0, faulty)
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    url = f"http://127.0.0.1:{server.server_port}"
    found.options = {"endpoint_url": url, "region": "us-east-1", "access_key": "access", "secret_key": "secret"}
    session = boto3.Session("any", "any", region_name="us-east-1")
    found.ec2 = session.client("ec2", endpoint_url=url, config=Config(user_agent_extra=OBSERVER))
    yield found
    server.shutdown()
    Client(moto).post("/moto-api/reset")


@pytest.fixture
def allocate(api, capsys, monkeypatch):
    monkeypatch.setattr(single_creation, "RETRY_INTERVAL", 0.01)
    return lambda: run(_ec2_create, capsys, type="elastic-ip", tags=TAGS, **api.options)


def addresses(api):
    return [one["AllocationId"] for one in api.ec2.describe_addresses()["Addresses"]]


@pytest.mark.parametrize(("fault", "requests", "seconds"), [(LOST, 1, 60), (FAILED, 2, 0), (THROTTLED, 2, 60)])
def test_a_request_is_repeated_only_if_it_has_created_nothing(api, allocate, monkeypatch, fault, requests, seconds):
    monkeypatch.setattr(single_creation, "LISTING_TIMEOUT", seconds)
    neighbour = [{"Key": name, "Value": value} for name, value in (TAGS | {"Cluster": "theirs"}).items()]
    theirs = api.ec2.allocate_address(TagSpecifications=[{"ResourceType": "elastic-ip", "Tags": neighbour}])
    api.faults["AllocateAddress"], api.actions = fault, []
    created = allocate()["id"]
    assert sorted(addresses(api)) == sorted([theirs["AllocationId"], created])
    assert api.actions.count("AllocateAddress") == requests


def test_a_refusal_is_reported_at_once(api, allocate):
    api.faults["AllocateAddress"] = REFUSED
    assert "AddressLimitExceeded" in allocate()["msg"]
    assert api.actions == ["AllocateAddress"]


def test_a_vpc_gets_no_second_gateway(api, capsys, monkeypatch):
    for module in (single_creation, consistency):
        monkeypatch.setattr(module, "RETRY_INTERVAL", 0.01)
    vpc = api.ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    given = {"type": "internet-gateway", "tags": TAGS, "vpc_id": vpc, **api.options}
    assert [run(_ec2_create, capsys, **given)["changed"] for _ in range(2)] == [True, False]
    assert api.actions.count("CreateInternetGateway") == 1


def test_the_tasks_of_a_network_leave_one_of_each(api, tmp_path):
    def task(module, result, **options):
        arguments = {"module": f"amazon.aws.{module}", "tags": TAGS, **api.options, **options}
        return {"lambdafs.cluster._aws_retry": arguments, "register": result}

    dns = {"dns_support": True, "dns_hostnames": True}
    tasks = [
        task("ec2_vpc_net", "network", name="named", cidr_block="10.0.0.0/16", arguments=dns),
        task("ec2_vpc_igw", "gateway", vpc_id="{{ network.vpc.id }}"),
        task("ec2_eip", "address", in_vpc=True),
        {"debug": {"msg": "IDs {{ network.vpc.id }} {{ gateway.gateway_id }} {{ address.allocation_id }}"}},
    ]
    content = [{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(content), encoding="utf-8")
    api.faults = dict.fromkeys(CREATIONS, LOST)
    code, output = play(tmp_path / "play.yml", write_inventory(tmp_path, {}))
    assert code == 0, output
    assert api.faults == {}, output
    assert "changed=3" in output, output

    own = [{"Name": "tag:Cluster", "Values": ["ours"]}]
    (vpc,) = api.ec2.describe_vpcs(Filters=own)["Vpcs"]
    (gateway,) = api.ec2.describe_internet_gateways(Filters=own)["InternetGateways"]
    (address,) = addresses(api)
    assert f"IDs {vpc['VpcId']} {gateway['InternetGatewayId']} {address}" in output
    assert [one["VpcId"] for one in gateway["Attachments"]] == [vpc["VpcId"]]
    assert {"Key": "Name", "Value": "named"} in vpc["Tags"]
    hostnames = api.ec2.describe_vpc_attribute(VpcId=vpc["VpcId"], Attribute="enableDnsHostnames")
    assert hostnames["EnableDnsHostnames"]["Value"]
