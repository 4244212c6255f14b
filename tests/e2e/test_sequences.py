"""Any playbook may follow any other, also a killed one."""

from __future__ import annotations

import os
import random

import pytest

from tests.e2e.sequence import SETTINGS, Sequence

pytestmark = pytest.mark.e2e

STEPS = int(os.environ.get("LAMBDAFS_STEPS", "15"))


def test_a_random_sequence_of_playbooks_loses_no_write_and_always_has_a_way_forward(deployed):
    seed = int(os.environ.get("LAMBDAFS_KILL_SEED", random.SystemRandom().randrange(10**6)))
    print(f"LAMBDAFS_KILL_SEED={seed}")
    site = deployed(*SETTINGS)
    site.play("playbooks/scale.yml", "-e", "lambdafs_hopsfs_namenode_count=1").succeeded()
    Sequence(site, random.Random(seed)).run_at_random(STEPS)  # noqa: S311 - picks steps, guards nothing
