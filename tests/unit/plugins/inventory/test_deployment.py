# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The inventory finds the VMs of the deployment that the settings name, wherever these are set."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any
from unittest.mock import Mock

import boto3
import pytest
from ansible import context
from ansible.errors import AnsibleError
from ansible.inventory import manager
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.splitter import parse_kv
from ansible.plugins.loader import inventory_loader
from ansible.template import Templar
from ansible.utils import vars as ansible_vars
from ansible.vars.manager import VariableManager
from moto import mock_aws

from tests.repository import ROOT

FILE = ROOT / "inventory" / "lambdafs.aws_ec2.yml"
HERE, THERE = ("lambdafs", "us-east-1"), ("prod", "eu-west-1")
VMS = {"ZooKeeperVM": 2, "NDB_DataNodeVM": 1}
REFUSAL = b"<Response><Errors><Error><Code>%s</Code><Message>Denied</Message></Error></Errors></Response>"
IDENTITY = (
    b"<GetCallerIdentityResponse><GetCallerIdentityResult><Arn>arn:aws:iam::123456789012:user/operator</Arn>"
    b"<Account>123456789012</Account></GetCallerIdentityResult></GetCallerIdentityResponse>"
)


@pytest.fixture(autouse=True)
def no_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    """Nothing of the machine's own that says which deployment it is."""
    for name in ("AWS_REGION", "AWS_DEFAULT_REGION", "AWS_ENDPOINT_URL", "AWS_PROFILE", "LAMBDAFS_CLUSTER_NAME"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")


@pytest.fixture(scope="module")
def account() -> Iterator[None]:
    """VMs of two deployments in two regions, and EKS nodes, which no inventory may have."""
    with pytest.MonkeyPatch.context() as environment, mock_aws():
        environment.delenv("AWS_ENDPOINT_URL", raising=False)
        for cluster, region in (HERE, THERE):
            connect: Any = boto3.client
            ec2 = connect("ec2", region_name=region)
            for component, count in (VMS | {"OpenWhiskCoreNode": 2}).items():
                for index in range(count):
                    tags = {
                        "Name": f"{cluster}-{component}-{index}",
                        "Cluster": cluster,
                        "Component": component,
                        "Index": str(index),
                        "Project": "LambdaFS",
                    }
                    given = [{"Key": key, "Value": value} for key, value in tags.items()]
                    ec2.run_instances(
                        ImageId="ami-12c6146b",
                        MinCount=1,
                        MaxCount=1,
                        TagSpecifications=[{"ResourceType": "instance", "Tags": given}],
                    )
        yield


def read(
    monkeypatch: pytest.MonkeyPatch, *sources: Path, extra: dict[str, str] | None = None, **options: Any
) -> InventoryManager:
    """The inventory of a run with these -i and -e."""
    given = [str(source) for source in sources]
    monkeypatch.setattr(context, "CLIARGS", {"inventory": given, **options})
    monkeypatch.setattr(ansible_vars.load_extra_vars, "extra_vars", extra or {"none": ""}, raising=False)
    return InventoryManager(loader=DataLoader(), sources=given)


def refused(
    monkeypatch: pytest.MonkeyPatch, *sources: Path, extra: dict[str, str] | None = None, **options: Any
) -> str:
    """The line with which the inventory fails; those of the plugins that Ansible tries next are left out."""
    said: list[str] = []
    monkeypatch.setattr(manager.display, "error_as_warning", lambda msg, exception: said.append(str(exception)))
    with pytest.raises(AnsibleError, match="Completely failed to parse inventory source"):
        read(monkeypatch, *sources, extra=extra, **options)
    line = said[0]
    assert "\n" not in line
    return line


def found(inventory: InventoryManager) -> tuple[str, str]:
    """Which deployment's VMs there are: all of one, or the assertion fails."""
    groups = inventory.get_groups_dict()
    (cluster,) = {str(host.vars["lambdafs_cluster"]) for host in inventory.get_hosts()}
    assert len(groups["aws_ec2"]) == sum(VMS.values())
    assert len(groups["zookeeper"]) == 2
    assert len(groups["ndb_datanode"]) == 1
    return cluster, str(inventory.groups["all"].vars["__lambdafs_inventory"]["region"])


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        ("lambdafs_cluster_name: prod\r\n".encode("utf-16"), "all.yml has an unsupported encoding, expected UTF-8"),
        ("lambdafs_tags: {owner: Jörg}\n".encode("latin-1"), "all.yml has an unsupported encoding, expected UTF-8"),
        (
            b"lambdafs_cluster_name: prod\n\tlambdafs_region: eu-west-1\n",
            "all.yml cannot be read, expected YAML, see line 2: ",
        ),
    ],
    ids=["UTF-16", "Latin-1", "tabs"],
)
def test_settings_that_cannot_be_read_are_named(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, content: bytes, reason: str
) -> None:
    shutil.copy(FILE, tmp_path / FILE.name)
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "all.yml").write_bytes(content)
    assert f"{tmp_path}/group_vars/{reason}" in refused(monkeypatch, tmp_path / FILE.name)


def test_hidden_settings_do_not_select_another_deployment(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    shutil.copy(FILE, tmp_path / FILE.name)
    (tmp_path / "group_vars" / "all").mkdir(parents=True)
    (tmp_path / "group_vars" / "all.yml").write_text("lambdafs_cluster_name: prod", encoding="utf-8")
    assert f"{tmp_path}/group_vars/all.yml is ignored" in refused(monkeypatch, tmp_path / FILE.name)


# Before the account is there, whose credentials hold for the rest of the module
def test_without_credentials_the_inventory_fails(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_PROFILE", "AWS_SESSION_TOKEN"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(tmp_path / "none"))
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "none"))
    for options in ({}, {"list": True}):
        assert "Could not query EC2: no AWS credentials were found" in refused(monkeypatch, FILE, **options)


@pytest.mark.parametrize(
    ("refusing", "region", "reason"),
    [
        (b"Action=", "us-east-1", "AWS rejected the credentials"),
        (b"Action=DescribeInstances", "us-east-1", "allow ec2:DescribeInstances"),
        (b"Action=", "us-east-9", "us-east-9 is not a region"),
    ],
    ids=["credentials", "permission", "region"],
)
def test_a_refused_query_fails_with_its_cause(
    monkeypatch: pytest.MonkeyPatch, refusing: bytes, region: str, reason: str
) -> None:
    class Api(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            is_refused = refusing in self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(403 if is_refused else 200)
            self.end_headers()
            code = b"InvalidClientTokenId" if refusing == b"Action=" else b"UnauthorizedOperation"
            self.wfile.write(REFUSAL % code if is_refused else IDENTITY)

    with HTTPServer(("127.0.0.1", 0), Api) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        monkeypatch.setenv("AWS_ENDPOINT_URL", f"http://127.0.0.1:{server.server_port}")
        for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
            monkeypatch.setenv(name, "wrong")
        try:
            assert reason in refused(monkeypatch, FILE, extra={"lambdafs_region": region})
        finally:
            server.shutdown()


@pytest.mark.usefixtures("account")
def test_the_control_node_keeps_the_local_connection(monkeypatch: pytest.MonkeyPatch) -> None:
    assert read(monkeypatch, FILE).get_host("localhost").vars["ansible_connection"] == "local"


@pytest.mark.usefixtures("account")
def test_groups_without_vms_exist(monkeypatch: pytest.MonkeyPatch) -> None:
    inventory = read(monkeypatch, FILE, extra={"lambdafs_cluster_name": "none"})
    assert inventory.get_hosts() == []
    assert {"aws_ec2", "zookeeper", "ndb_sql", "left_out", "without_sql_node"} <= inventory.groups.keys()


@pytest.mark.usefixtures("account")
def test_nothing_deprecated_is_used(monkeypatch: pytest.MonkeyPatch) -> None:
    deprecated = Mock()
    monkeypatch.setattr(manager.display, "deprecated", deprecated)
    read(monkeypatch, FILE)
    assert [call for call in deprecated.call_args_list if "Importing" not in str(call)] == []


@pytest.mark.usefixtures("account")
def test_a_command_without_a_playbook_knows_how_vms_are_reached(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    own = tmp_path / "own.yml"
    own.write_text("all: {vars: {lambdafs_ssh_user: admin}}", encoding="utf-8")
    for sources in [(own, FILE), (FILE, own)]:
        inventory = read(monkeypatch, *sources)
        known = VariableManager(inventory._loader, inventory).get_vars(host=inventory.get_hosts()[0])
        reached_by = Templar(loader=DataLoader(), variables=known)
        assert reached_by.template(known["ansible_user"]) == "admin"
        assert reached_by.template(known["ansible_host"]) == known["public_ip_address"] != ""
        assert "lambdafs/known_hosts" in reached_by.template(known["ansible_ssh_common_args"])


@pytest.mark.usefixtures("account")
class TestSettings:
    def test_defaults(self, monkeypatch: pytest.MonkeyPatch) -> None:
        assert found(read(monkeypatch, FILE)) == HERE

    def test_environment(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("LAMBDAFS_CLUSTER_NAME", "prod")
        monkeypatch.setenv("AWS_REGION", "eu-west-1")
        assert found(read(monkeypatch, FILE)) == THERE

    def test_extra_variables_come_first(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("AWS_REGION", "us-west-2")
        extra = {"lambdafs_cluster_name": "prod", "lambdafs_region": "eu-west-1"}
        assert found(read(monkeypatch, FILE, extra=extra)) == THERE

    def test_upstreams_name_of_the_region(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("AWS_REGION", "us-west-2")
        extra = {"lambdafs_cluster_name": "prod", "aws_region": "eu-west-1"}
        assert found(read(monkeypatch, FILE, extra=extra)) == THERE

    @pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
    def test_group_vars_beside_the_inventory(
        self, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, encoding: str
    ) -> None:
        shutil.copy(FILE, tmp_path / FILE.name)
        settings = tmp_path / "group_vars" / "all.yml"
        settings.parent.mkdir()
        text = "stage: pro\r\nlambdafs_cluster_name: '{{ stage }}d'\r\nlambdafs_region: eu-west-1\r\n"
        settings.write_bytes(text.encode(encoding))
        monkeypatch.setenv("LAMBDAFS_CLUSTER_NAME", "other")
        assert found(read(monkeypatch, tmp_path / FILE.name)) == THERE

    def test_an_inventory_of_ones_own(self, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
        own = tmp_path / "own.yml"
        own.write_text("all: {vars: {lambdafs_cluster_name: prod, lambdafs_region: eu-west-1}}\n", encoding="utf-8")
        assert found(read(monkeypatch, own, FILE)) == THERE


@pytest.mark.usefixtures("account")
def test_a_host_that_cannot_be_composed_is_an_error(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    broken = tmp_path / FILE.name
    text = FILE.read_text(encoding="utf-8").replace("instance_id: ec2_instance_id", "instance_id: ec2_nothing")
    broken.write_text(text, encoding="utf-8")
    assert "'ec2_nothing' is undefined" in refused(monkeypatch, broken)


def test_a_setting_without_a_value_is_named(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    own = tmp_path / "own.yml"
    own.write_text("all: {vars: {lambdafs_region: '{{ regoin }}'}}", encoding="utf-8")
    assert "lambdafs_region has no value ('regoin' is undefined)" in refused(monkeypatch, own, FILE)


@pytest.mark.parametrize("typed", ["lambdafs_cluster_name = prod", "lambdafs_project=my project"])
def test_what_is_typed_around_a_value_is_not_dropped(monkeypatch: pytest.MonkeyPatch, typed: str) -> None:
    assert "outside of a value, expected name=value" in refused(monkeypatch, FILE, extra=parse_kv(typed))


@pytest.mark.usefixtures("account")
def test_a_root_inventory_of_own_machines_keeps_a_command_without_an_inventory_from_aws(monkeypatch, tmp_path):
    shutil.copy(ROOT / "examples/own_machines.yml", tmp_path / "hosts.yml")
    monkeypatch.setattr(
        sys.modules[type(inventory_loader.get("lambdafs.cluster.deployment")).__module__], "COLLECTION", tmp_path
    )
    monkeypatch.setattr(sys, "argv", ["ansible-playbook", "playbooks/backup.yml"])
    monkeypatch.delenv("ANSIBLE_INVENTORY", raising=False)
    with pytest.raises(SystemExit, match="-i inventory/own"):
        read(monkeypatch, FILE)
