"""The lab carries out a request with a client token once, however often botocore repeats it."""

import threading

import boto3
import pytest
from werkzeug.test import Client

from lab.aws.gateway import Gateway

SESSION = boto3.Session("any", "any", region_name="us-east-1")


@pytest.mark.parametrize(
    ("service", "operation", "arguments"),
    [
        ("ec2", "create_nat_gateway", {"SubnetId": "subnet-1", "AllocationId": "eipalloc-1"}),
        ("ec2", "create_route_table", {"VpcId": "vpc-1"}),
        ("eks", "update_cluster_version", {"name": "one", "version": "1.35"}),
    ],
)
def test_a_repeated_request_gets_the_first_response(tmp_path, service, operation, arguments):
    executed = []

    def backend(environ, start_response):
        executed.append(environ["PATH_INFO"])
        start_response("200 OK", [])
        return [str(len(executed)).encode()]

    lab = Client(Gateway(backend, threading.RLock(), tmp_path / "log", list, dict, lambda *_: None, ""))
    responses = []

    def send_twice(request, **_):
        headers = {name: request.headers[name].decode() for name in ("Authorization", "Content-Type")}
        given = {"method": request.method, "data": request.body, "headers": headers}
        responses.extend(lab.open(request.url, **given).data for _ in range(2))
        raise InterruptedError

    client = SESSION.client(service, endpoint_url="http://127.0.0.1:9")
    client.meta.events.register("before-send", send_twice)
    for _ in range(2):
        with pytest.raises(InterruptedError):
            getattr(client, operation)(**arguments)
    assert responses == [b"1", b"1", b"2", b"2"]
