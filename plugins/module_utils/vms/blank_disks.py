# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that a disk is blank before it is formatted."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

WIPEFS = ("wipefs", "--noheadings", "--output", "TYPE")


def content(device: Mapping[str, Any]) -> str:
    """A short description of a device's content; empty if it is blank."""
    if device.get("fstype"):
        return str(device["fstype"])
    # A partition has the PTTYPE of its disk
    if device.get("pttype") and device.get("type") != "part":
        return f"a partition table ({device['pttype']})"
    return "partitions or volumes" if device.get("children") else ""


def require_blank(device: str, run: Callable[[Sequence[str]], str]) -> None:
    """Probe the device itself, because `lsblk` relies on udev, which may not have scanned it yet.

    Raises:
        ValueError: it is not blank.
    """
    if found := run([*WIPEFS, device]).split():
        raise ValueError(f"{device} contains {', '.join(found)}, which udev has not detected, expected a blank disk")
