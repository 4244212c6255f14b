"""The module that queries prices, against a fake of AWS's Price List API."""

from __future__ import annotations

import json
import os
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import (
    OTHER_QUERIES,
    instance_query,
    volume_query,
)
from ansible_collections.lambdafs.cluster.plugins.modules._aws_prices_info import prices_of
from werkzeug.serving import make_server

from lab.aws.price_list import PriceList

QUERIES = [instance_query("r5.4xlarge"), volume_query("gp3"), *OTHER_QUERIES]


class Module:
    """A fake AnsibleAWSModule whose clients query the price list at an address."""

    region = "us-east-1"
    atomic_move = staticmethod(os.replace)
    add_cleanup_file = staticmethod(lambda _path: None)

    def __init__(self, port: int, path: Path | None) -> None:
        self.params = {"path": path and str(path)}
        self.check_mode = False
        self.tmpdir = str(path.parent.parent) if path else ""
        self.asked = 0
        self._port = port

    def client(self, service: str, region: str, config: Any) -> Any:
        connect: Any = boto3.client
        keys = {"aws_access_key_id": "a", "aws_secret_access_key": "b"}
        found = connect(service, region, config=config, endpoint_url=f"http://127.0.0.1:{self._port}", **keys)
        found.meta.events.register("before-call", self.count)
        return found

    def count(self, **_event: Any) -> None:
        self.asked += 1


@pytest.fixture
def port() -> Iterator[int]:
    server = make_server("127.0.0.1", 0, PriceList(None), threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server.port
    server.shutdown()
    server.server_close()


def test_a_price_is_queried_once_a_day(port: int, tmp_path: Path) -> None:
    path = tmp_path / "state" / "prices.json"
    module: Any = Module(port, path)
    expected = prices_of(module, QUERIES)
    assert (expected["instances"], module.asked) == ({"r5.4xlarge": 1.008}, len(QUERIES))
    assert not path.exists()  # a missing state directory is not created
    path.parent.mkdir()
    module.check_mode = True
    prices_of(module, QUERIES)
    assert not path.exists()
    module.check_mode, module.asked = False, 0
    assert prices_of(module, QUERIES) == prices_of(module, QUERIES) == expected
    assert module.asked == len(QUERIES)
    more = prices_of(module, [*QUERIES, instance_query("t3.small")])
    assert more["instances"] == {"r5.4xlarge": 1.008, "t3.small": pytest.approx(0.0208)}
    assert module.asked == len(QUERIES) + 1

    kept = json.loads(path.read_text(encoding="ascii"))
    for change in ({"since": time.time() - 24 * 60 * 60}, {"region": "eu-west-1"}):
        path.write_text(json.dumps({**kept, **change}), encoding="ascii")
        module.asked = 0
        assert prices_of(module, QUERIES) == expected
        assert module.asked == len(QUERIES)
