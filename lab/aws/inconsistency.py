"""The setting LAMBDAFS_LAB_INCONSISTENT, a seed with which the lab is as eventually consistent as AWS."""

from __future__ import annotations

import os
import random


def seed() -> str:
    """The seed, or an empty string if the lab is consistent."""
    return os.environ.get("LAMBDAFS_LAB_INCONSISTENT", "").strip()


def draw(subject: str, least: int, most: int) -> int:
    """A number in this range that depends only on the seed and the subject, or 0 if the lab is consistent."""
    return random.Random(f"{seed()}:{subject}").randint(least, most) if seed() else 0  # noqa: S311 - no secret
