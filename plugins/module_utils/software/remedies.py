# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ways to get the software of λFS and HopsFS that are open to an account."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..common.tiers import COMPONENTS

_EXPORT = "playbooks/export_software.yml"
_ALWAYS = (
    "Set lambdafs_software to a directory or URL with these files and their SHA256SUMS. Build them, or get a bundle "
    "from someone who has one; see docs/bundle.md#if-the-amis-are-gone.",
    "Set your own AMIs that include the software, for example with lambdafs_driver_lambdafs_ami.",
    "Skip a file system, for example with lambdafs_driver_hopsfs_count=0.",
    "If you set archives for single hosts or groups, which this check cannot see, set preflight_check_software=false.",
)


def remedies(published: Sequence[str] = (), visible: Sequence[str] | None = None, has_drivers: bool = False) -> str:
    """Whether upstream's AMIs are visible, and what the user can do.

    Args:
        published: the IDs of upstream's AMIs with the software.
        visible: those that the account sees; None if that is unknown.
        has_drivers: whether the deployment has a driver.
    """
    steps = [f"Write a bundle from the existing drivers with {_EXPORT}, and set lambdafs_software."] * has_drivers
    deploy = f"in us-east-1 with empty AMI settings. There, {_EXPORT} writes a bundle for any region"
    if visible is None:
        found = "were not checked"
        check = f"aws ec2 describe-images --region us-east-1 --image-ids {' '.join(published)}"
        steps += [f"Run {check}, and if it lists them, deploy {deploy}."] * bool(published)
    elif gone := [image for image in published if image not in visible]:
        found = f"are not visible to this account ({', '.join(gone)})"
    else:
        found = "are visible to this account"
        steps.append(f"Deploy {deploy}.")
    listed = "".join(f"\n  - {step}" for step in (*steps, *_ALWAYS))
    return f"Nothing was created. Upstream's AMIs in us-east-1 {found}. Do one of these:{listed}"


def after_the_software(account_problems: Sequence[str]) -> str:
    """The end of a message about missing software, with the problems that AWS can solve."""
    listed = "".join(f"\n  - {problem}" for problem in account_problems)
    return listed and (
        "\nThe account has these problems too. Solving them does not provide the software, so get that first:" + listed
    )


def remedies_for(params: Mapping[str, Any]) -> str:
    """The remedies for the options of _software_preflight_info."""
    published, visible = params["published_images"], params["visible_images"]
    selected = {image.get("id") for image in params["images"].values()}
    # A tier without an AMI setting gets its published image if that is visible
    sought = {tier.get("published_image_id") for tier in params["tiers"] if not tier.get("image_id")}
    if published and sought.issuperset(published):
        visible = [image for image in published if image in selected]
    drivers = (COMPONENTS["driver_lambdafs"], COMPONENTS["driver_hopsfs"])
    return remedies(published, visible, any(one["tags"].get("Component") in drivers for one in params["instances"]))
