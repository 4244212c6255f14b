"""Classic load balancers: interfaces in their subnets while they exist, and names that do not resolve publicly."""

from __future__ import annotations

import zlib
from typing import Any

from moto.ec2.models import ec2_backends
from moto.elb.models import ELBBackend, elb_backends
from moto.iam.exceptions import DeleteConflictException
from moto.iam.models import IAMBackend

from lab.aws.moto_fixes.patching import replace

DOMAIN = "elb.internal"
"""In the top-level domain that is reserved for private use."""

INTERFACES = "lab_interfaces"


def dns_name(name: str, region: str, is_internal: bool) -> str:
    """The host name of a load balancer."""
    prefix = "internal-" if is_internal else ""
    return f"{prefix}{name}-{zlib.crc32(name.encode())}.{region}.{DOMAIN}".lower()


def address_of(balancer: Any) -> str:
    """The private address at which a load balancer listens: that of its first interface."""
    return str(getattr(balancer, INTERFACES)[0].private_ip_address)


def apply() -> None:
    """Patch creation and deletion."""
    original_create = ELBBackend.create_load_balancer
    original_delete = ELBBackend.delete_load_balancer

    def create_load_balancer(self: Any, name: str, *args: Any, **kwargs: Any) -> Any:
        balancer = original_create(self, name, *args, **kwargs)
        ec2 = ec2_backends[self.account_id][self.region_name]
        balancer.dns_name = dns_name(name, self.region_name, balancer.scheme == "internal")
        interfaces = [
            ec2.create_network_interface(
                ec2.get_subnet(subnet_id), "", group_ids=list(balancer.security_groups), description=f"ELB {name}"
            )
            for subnet_id in balancer.subnets
        ]
        setattr(balancer, INTERFACES, interfaces)
        return balancer

    def delete_load_balancer(self: Any, load_balancer_name: str) -> None:
        balancer = self.load_balancers.get(load_balancer_name)
        original_delete(self, load_balancer_name)
        if balancer is not None:
            ec2 = ec2_backends[self.account_id][self.region_name]
            for interface in getattr(balancer, INTERFACES):
                if interface.id in ec2.enis:
                    ec2.delete_network_interface(interface.id)

    def delete_server_certificate(self: Any, name: str) -> None:
        """IAM refuses while a listener uses it."""
        arns = {certificate.arn for certificate in self.certificates.values() if certificate.cert_name == name}
        for backend in list(elb_backends[self.account_id].values()):
            for balancer in backend.load_balancers.values():
                if any(listener.ssl_certificate_id in arns for listener in balancer.listeners):
                    raise DeleteConflictException(f"Certificate: {name} is currently in use")
        original_delete_certificate(self, name)

    original_delete_certificate = replace(IAMBackend, "delete_server_certificate", delete_server_certificate)
    replace(ELBBackend, "create_load_balancer", create_load_balancer)
    replace(ELBBackend, "delete_load_balancer", delete_load_balancer)
