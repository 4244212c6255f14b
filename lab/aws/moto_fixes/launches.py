"""RunInstances: atomic, and with all settings of a launch template."""

from __future__ import annotations

from typing import Any

from moto.ec2.exceptions import EC2ClientError
from moto.ec2.models.instances import Instance, InstanceBackend, Reservation
from moto.ec2.models.launch_templates import LaunchTemplate
from moto.ec2.responses.launch_templates import LaunchTemplates
from moto.ec2.utils import convert_tag_spec, parse_user_data

from lab.aws.moto_fixes import capacity, spot
from lab.aws.moto_fixes.images import check_root_volume
from lab.aws.moto_fixes.patching import replace


def from_template(template: dict[str, Any], request: dict[str, Any]) -> dict[str, Any]:
    """The launch template's values for the parameters that a request omits.

    Args:
        template: the data of a launch template's version.
        request: keyword arguments of moto's run_instances.

    Returns:
        The keyword arguments to set.
    """
    added: dict[str, Any] = {}
    interface: dict[str, Any] = next(iter(template.get("NetworkInterfaces") or []), {})
    # Otherwise moto first creates its own root volume, which is never deleted
    if not request.get("block_device_mappings") and template.get("BlockDeviceMappings"):
        added["block_device_mappings"] = template["BlockDeviceMappings"]
    if not request.get("metadata_options") and template.get("MetadataOptions"):
        added["metadata_options"] = template["MetadataOptions"]
    if not request.get("security_group_ids") and interface.get("Groups"):
        added["security_group_ids"] = list(interface["Groups"])
    if request.get("associate_public_ip") is None and interface.get("AssociatePublicIpAddress") is not None:
        added["associate_public_ip"] = interface["AssociatePublicIpAddress"]
    if not request.get("subnet_id") and not request.get("nics") and interface.get("SubnetId"):
        added["subnet_id"] = interface["SubnetId"]
    if not request.get("instance_market_options") and template.get("InstanceMarketOptions"):
        added["instance_market_options"] = template["InstanceMarketOptions"]["MarketType"]
    volume_tags = convert_tag_spec(template.get("TagSpecifications") or []).get("volume", {})
    if volume_tags:
        tags = request.get("tags") or {}
        added["tags"] = {**tags, "volume": {**volume_tags, **tags.get("volume", {})}}
    return added


def delete_with_instance(interfaces: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Interfaces created by a launch are deleted with the instance unless the request says otherwise."""
    return [
        entry if entry.get("NetworkInterfaceId") else {"DeleteOnTermination": True, **entry} for entry in interfaces
    ]


def default_subnet(subnets: dict[str, Any], zone: str | None) -> str | None:
    """The id of the default VPC's subnet in a zone, in the first zone if none is requested, or None."""
    subnet = subnets.get(zone or min(subnets, default=""))
    return str(subnet.id) if subnet else None


def apply() -> None:
    """Patch launches."""
    original_run = InstanceBackend.run_instances
    original_interfaces = Instance.prep_nics
    original_version = LaunchTemplate.create_version

    def create_version(self: Any, data: dict[str, Any], description: str) -> Any:
        """Launches need the user data as moto stores that of a first version."""
        if "TagSpecifications" in data:  # moto adds the tags of the template itself, which EC2 keeps apart
            data["TagSpecifications"] = [
                one for one in data["TagSpecifications"] if one["ResourceType"] != "launch-template"
            ]
        parsed = {"UserData": parse_user_data(str(data["UserData"]))} if data.get("UserData") else {}
        return original_version(self, data | parsed, description)

    def create_version_from_source(self: Any) -> Any:
        """A version inherits the fields of its source version that the request omits."""
        if source := self._get_param("SourceVersion"):
            backend, name = self.ec2_backend, self._get_param("LaunchTemplateName")
            template_id = backend.launch_template_name_to_ids.get(name) or self._get_param("LaunchTemplateId")
            inherited = backend.get_launch_template(template_id).get_version(source).data
            self.params["LaunchTemplateData"] = {**inherited, **self._get_param("LaunchTemplateData", {})}
        return original_response(self)

    def run_instances(self: Any, image_id: str, *args: Any, **kwargs: Any) -> Reservation:
        key_name = kwargs.get("key_name")
        if kwargs.get("launch_template"):
            version = self._get_template_from_args(kwargs["launch_template"])
            kwargs.update(from_template(version.data, kwargs))
            key_name = key_name or version.data.get("KeyName")
        if key_name and key_name not in self.key_pairs:
            raise EC2ClientError("InvalidKeyPair.NotFound", f"The key pair '{key_name}' does not exist")
        if not kwargs.get("subnet_id") and not kwargs.get("nics"):
            kwargs["subnet_id"] = default_subnet(self.get_default_subnets(), kwargs.get("placement"))
        if image_id in self.amis:
            check_root_volume(self.amis[image_id], kwargs.get("block_device_mappings") or [])
        interfaces: list[dict[str, Any]] = kwargs.get("nics") or [{}]
        if subnet := kwargs.get("subnet_id") or interfaces[0].get("SubnetId"):
            zone = self.get_subnet(subnet).availability_zone
            capacity.require(kwargs.get("instance_type", ""), zone)
            if kwargs.get("instance_market_options"):
                spot.require(self, kwargs["instance_type"], zone)
        before = set(self.reservations)
        try:
            return original_run(self, image_id, *args, **kwargs)
        except Exception:
            for reservation_id in set(self.reservations) - before:
                for instance in self.reservations.pop(reservation_id).instances:
                    instance.terminate()
            raise

    def prep_nics(self: Instance, nic_spec: list[dict[str, Any]], *args: Any, **kwargs: Any) -> None:
        own = nic_spec or [{"DeviceIndex": 0}]
        original_interfaces(self, delete_with_instance(own), *args, **kwargs)
        # EC2 reports the groups of the primary interface as those of the instance
        if own[0].get("Groups") and not self.security_groups:
            self.security_groups = list(self.nics[0].group_set)

    original_response = replace(LaunchTemplates, "create_launch_template_version", create_version_from_source)
    replace(InstanceBackend, "run_instances", run_instances)
    replace(Instance, "prep_nics", prep_nics)
    replace(LaunchTemplate, "create_version", create_version)
