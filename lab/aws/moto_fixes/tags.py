"""Resource types as AWS spells them in DescribeTags, and launch templates that are listed with their current tags."""

from __future__ import annotations

from moto.ec2.models.launch_templates import LaunchTemplate
from moto.ec2.models.tags import EC2_PREFIX_TO_RESOURCE

SPELLINGS = {"nat": "natgateway", "eipalloc": "elastic-ip"}


def apply() -> None:
    """Patch the names of resource types, and the copy of its tags that a template keeps from its creation."""
    EC2_PREFIX_TO_RESOURCE.update(SPELLINGS)
    setattr(LaunchTemplate, "tags", property(LaunchTemplate.get_tags, lambda _template, _copy: None))  # noqa: B010
