"""An interface endpoint holds its subnets and security groups until it is deleted, which takes a while."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any

from moto.core.utils import utcnow
from moto.ec2.models import ec2_backends
from moto.ec2.models.vpcs import VPCBackend, VPCEndPoint

from lab.aws.moto_fixes.patching import replace

_DELETION = timedelta(seconds=2)


def settle(now: datetime) -> None:
    """Finish the deletions whose time has come."""
    for backend in [backend for account in list(ec2_backends.values()) for backend in list(account.values())]:
        endpoints: Iterable[Any] = backend.vpc_end_points.values()
        for endpoint in endpoints:
            if endpoint.state == "deleting" and now - endpoint.lab_deleted >= _DELETION:
                _set_subnets(endpoint, [])
                endpoint.security_group_ids, endpoint.state = [], "deleted"


def _set_subnets(endpoint: Any, subnet_ids: Iterable[str]) -> None:
    backend = endpoint.ec2_backend
    held = {backend.enis[one].subnet.id: one for one in endpoint.network_interface_ids}
    endpoint.subnet_ids = list(subnet_ids)
    for subnet_id in held.keys() - endpoint.subnet_ids:
        backend.delete_network_interface(held.pop(subnet_id))
    for subnet_id in set(endpoint.subnet_ids) - held.keys():
        interface = backend.create_network_interface(
            subnet_id, None, group_ids=endpoint.security_group_ids, description=f"VPC Endpoint Interface {endpoint.id}"
        )
        interface.interface_type, interface.requester_managed, interface.status = "vpc_endpoint", True, "in-use"
        held[subnet_id] = interface.id
    endpoint.network_interface_ids = list(held.values())


def _is_interface(endpoint: Any) -> bool:
    return bool(endpoint.vpc_endpoint_type == "Interface")


def apply() -> None:
    """Patch the creation, modification, deletion and filters of endpoints."""

    def create_vpc_endpoint(self: Any, subnet_ids: list[str], **others: Any) -> Any:
        endpoint = original_create(self, subnet_ids=[], **others)
        if _is_interface(endpoint):
            _set_subnets(endpoint, subnet_ids)
        return endpoint

    def modify(self: Any, *changes: Any) -> None:
        original_modify(self, *changes)
        if _is_interface(self):
            _set_subnets(self, self.subnet_ids)

    def delete_vpc_endpoints(self: Any, vpce_ids: list[str]) -> None:
        for endpoint in self.describe_vpc_endpoints(vpce_ids):
            if not _is_interface(endpoint):
                original_delete(self, [endpoint.id])
            elif endpoint.state == "available":
                endpoint.state, endpoint.lab_deleted = "deleting", utcnow()

    def get_filter_value(self: Any, filter_name: str, method_name: str | None = None) -> Any:
        return self.vpc_id if filter_name == "vpc-id" else original_filter(self, filter_name, method_name)

    original_create = replace(VPCBackend, "create_vpc_endpoint", create_vpc_endpoint)
    original_modify = replace(VPCEndPoint, "modify", modify)
    original_delete = replace(VPCBackend, "delete_vpc_endpoints", delete_vpc_endpoints)
    original_filter = replace(VPCEndPoint, "get_filter_value", get_filter_value)
