"""Spot Instances: their lifecycle, quota, shortages and prices, and that a one-time request cannot be stopped."""

from __future__ import annotations

from typing import Any

from moto.core.responses import ActionResult
from moto.core.utils import utcnow
from moto.ec2.models.instance_types import INSTANCE_TYPES
from moto.ec2.models.instances import Instance, InstanceBackend
from moto.ec2.responses.spot_instances import SpotInstances

from lab.aws import faults
from lab.aws.moto_fixes import quotas
from lab.aws.moto_fixes.capacity import InsufficientCapacity
from lab.aws.moto_fixes.patching import ec2_error, replace
from lab.aws.price_list import SIZES, regional_prices

# The Spot price as a part of the On-Demand price in a region's first zone, and what each further zone subtracts
_SHARE, _STEP = 0.35, 0.01


def require(backend: Any, instance_type: str, zone: str) -> None:
    """Raise EC2's error if it has no Spot capacity or quota for another instance."""
    if f"{instance_type}:{zone}" in faults.listed(faults.SPOT_SHORTAGES):
        message = "There is no Spot capacity available that matches your request."
        raise InsufficientCapacity("InsufficientInstanceCapacity", message)
    live = [one for one in backend.all_instances() if one.lifecycle == "spot" and one.state in ("pending", "running")]
    types = [instance_type, *(one.instance_type for one in live)]
    if sum(INSTANCE_TYPES[name]["VCpuInfo"]["DefaultVCpus"] for name in types) > quotas.value(quotas.SPOT_VCPUS):
        raise ec2_error("MaxSpotInstanceCountExceeded", "Max spot instance count exceeded.")


def _price_history(self: Any) -> ActionResult:
    on_demand = regional_prices().get(self.region, {}).get("instances", {})
    zones = [zone.name for zone in self.ec2_backend.describe_availability_zones()]
    sizes = [(name, *name.split(".")) for name in self._get_param("InstanceTypes", [])]
    history = [
        {
            "InstanceType": name,
            "ProductDescription": "Linux/UNIX",
            "SpotPrice": f"{on_demand[family] * SIZES[size] * (_SHARE - _STEP * index):.6f}",
            "AvailabilityZone": zone,
            "Timestamp": utcnow(),
        }
        for name, family, size in sizes
        if family in on_demand and size in SIZES
        for index, zone in enumerate(zones)
    ]
    return ActionResult({"SpotPriceHistory": history})


def apply() -> None:
    """Patch Spot Instances."""

    def stop_instances(self: Any, instance_ids: list[str], *args: Any, **kwargs: Any) -> Any:
        for instance in self.get_multi_instances_by_id(instance_ids):
            if instance.lifecycle == "spot":
                raise ec2_error(
                    "UnsupportedOperation",
                    f"You can't stop the Spot Instance '{instance.id}' because it is associated with a one-time Spot "
                    "Instance request. You can only stop Spot Instances associated with persistent Spot Instance "
                    "requests.",
                )
        return original_stop(self, instance_ids, *args, **kwargs)

    original_stop = replace(InstanceBackend, "stop_instances", stop_instances)
    replace(SpotInstances, "describe_spot_price_history", _price_history)
    Instance.instance_lifecycle = property(lambda self: self.lifecycle)  # type: ignore[attr-defined]
