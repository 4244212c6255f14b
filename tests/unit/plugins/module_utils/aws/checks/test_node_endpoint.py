"""Preflight rejects a Kubernetes API that the nodes could not reach, against moto's EC2 with the lab's fixes."""

from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.account import Account
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks import node_endpoint, preflight_api
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api import Report, Wanted
from moto import mock_aws

from lab.aws import moto_fixes
from tests.e2e.aws.private_network import create_network

OFFICE = "11.0.0.0/24"
PUBLIC_ONLY = {"settings": {"lambdafs_eks_endpoint_private": False}}


@pytest.fixture(scope="module")
def aws():
    """A VPC with Amazon's DNS server, and two with their own, of which one leaves through a firewall."""
    with pytest.MonkeyPatch.context() as patch:
        patch.delenv("AWS_ENDPOINT_URL", raising=False)
        moto_fixes.apply()
        with mock_aws():
            ec2 = boto3.Session("any", "any", region_name="us-east-1").client("ec2")
            names = ("plain", "own_dns", "firewalled")
            networks = {name: create_network(ec2, f"10.{place}.0.0/16") for place, name in enumerate(names)}
            servers = [{"Key": "domain-name-servers", "Values": ["10.9.0.53"]}]
            options = ec2.create_dhcp_options(DhcpConfigurations=servers)["DhcpOptions"]["DhcpOptionsId"]
            for name in names[1:]:
                ec2.associate_dhcp_options(DhcpOptionsId=options, VpcId=networks[name].vpc)
                ec2.create_tags(Resources=[networks[name].vpc], Tags=[{"Key": "Name", "Value": name}])
            firewall = ec2.create_network_interface(SubnetId=networks["firewalled"].public)["NetworkInterface"]
            route = {"RouteTableId": networks["firewalled"].table, "DestinationCidrBlock": "0.0.0.0/0"}
            ec2.delete_route(**route)
            ec2.create_route(**route, NetworkInterfaceId=firewall["NetworkInterfaceId"])
            gateways = ec2.describe_nat_gateways()["NatGateways"]
            by_vpc = {one["VpcId"]: f"{one['NatGatewayAddresses'][0]['PublicIp']}/32" for one in gateways}
            account = Account("us-east-1", None, {"aws_access_key_id": "a", "aws_secret_access_key": "b"})
            nat = {name: by_vpc[network.vpc] for name, network in networks.items()}
            yield SimpleNamespace(ec2=ec2, account=account, networks=networks, nat=nat)


def examined(aws, cidrs, network="", **given):
    found = aws.networks.get(network)
    report = Report(subnets=[{"vpc_id": found.vpc}] if found else [])
    given = {"vpc_name": "new", "subnet_ids": found.subnets if found else []} | given
    wanted = Wanted("lambdafs", [], eks_cluster="eks", eks_public_cidrs=cidrs, **given)
    preflight_api._examine_node_endpoint(aws.account, wanted, report)
    return report.problems, report.warnings


@pytest.mark.parametrize("cidrs", [[], ["0.0.0.0/0"]])
def test_an_endpoint_that_is_open_or_only_private_needs_no_request(cidrs):
    assert examined(SimpleNamespace(account=None, networks={}), cidrs) == ([], [])


@pytest.mark.parametrize("network", ["", "plain"])
def test_nodes_with_amazons_dns_use_the_private_endpoint(aws, network):
    assert examined(aws, [OFFICE], network) == ([], [])


@pytest.mark.parametrize("network", ["", "firewalled"])
def test_nodes_with_unknown_addresses_need_the_private_endpoint(aws, network):
    (problem,), _warnings = examined(aws, [OFFICE], network, **PUBLIC_ONLY)
    assert problem.endswith("set lambdafs_eks_endpoint_private to true")


@pytest.mark.parametrize(("network", "given"), [("plain", PUBLIC_ONLY), ("own_dns", {})])
def test_the_address_that_the_message_names_is_accepted(aws, network, given):
    (problem,), _warnings = examined(aws, [OFFICE], network, **given)
    assert f"add {aws.nat[network]} " in problem
    assert examined(aws, [OFFICE, aws.nat[network]], network, **given) == ([], [])


def test_the_deployments_own_nat_gateway_can_be_admitted(aws):
    tags = [{"ResourceType": "elastic-ip", "Tags": [{"Key": "Cluster", "Value": "lambdafs"}]}]
    address = aws.ec2.allocate_address(TagSpecifications=tags)["PublicIp"]
    assert examined(aws, [f"{address}/32"], elastic_ips=1, **PUBLIC_ONLY) == ([], [])


def test_an_existing_vpc_is_checked_by_its_id_and_by_its_name(aws):
    for given in ({"vpc_id": aws.networks["own_dns"].vpc}, {"vpc_name": "own_dns"}):
        (problem,), _warnings = examined(aws, [OFFICE], **given)
        assert "10.9.0.53" in problem
        assert "add AmazonProvidedDNS" in problem


def test_addresses_that_only_the_networks_owner_knows_cause_a_warning(aws):
    problems, (warning,) = examined(aws, [OFFICE], "firewalled")
    assert problems == []
    assert "lambdafs_eks_endpoint_cidrs" in warning


@pytest.mark.parametrize(
    ("present", "status", "is_accepted"),
    [(OFFICE, "ACTIVE", True), (OFFICE, "CREATE_FAILED", False), ("0.0.0.0/0", "ACTIVE", False)],
)
def test_nodes_that_have_joined_without_the_public_endpoint_prove_a_forwarder(
    aws, monkeypatch, present, status, is_accepted
):
    network = {"endpointPublicAccess": True, "publicAccessCidrs": [present]}
    eks = {"cluster": {"resourcesVpcConfig": network}, "nodegroups": "core-nodes", "nodegroup": {"status": status}}
    read = aws.account.read
    monkeypatch.setattr(
        aws.account, "read", lambda *call, **rest: [eks[call[2]]] if call[2] in eks else read(*call, **rest)
    )
    assert (examined(aws, ["12.0.0.0/24"], "own_dns") == ([], [])) is is_accepted


@pytest.mark.parametrize("server", ["AmazonProvidedDNS", "169.254.169.253", "10.0.0.2"])
def test_amazons_server_counts_under_each_of_its_addresses(server):
    option = {"Key": "domain-name-servers", "Values": [{"Value": server}, {"Value": "10.9.0.53"}]}
    assert node_endpoint.own_dns_servers({"CidrBlock": "10.0.0.0/16"}, [{"DhcpConfigurations": [option]}]) == []
