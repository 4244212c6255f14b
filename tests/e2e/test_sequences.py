"""Any playbook may follow any other, also a killed one."""

from __future__ import annotations

import os
import random

import pytest

from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.harness.sequence import SETTINGS, Sequence
from tests.e2e.harness.site import CLUSTER, running_site
from tests.e2e.services.backups import SMALL

pytestmark = pytest.mark.e2e

STEPS = int(os.environ.get("LAMBDAFS_STEPS", "15"))
KILLS = int(os.environ.get("LAMBDAFS_KILLS", "5"))


@pytest.fixture
def chance():
    seed = int(os.environ.get("LAMBDAFS_KILL_SEED", random.SystemRandom().randrange(10**6)))
    print(f"LAMBDAFS_KILL_SEED={seed}")
    return random.Random(seed)  # noqa: S311 - picks steps, guards nothing


def test_first_runs_that_are_killed_at_random_points_converge_to_the_same_state(chance, tmp_path):
    with running_site("killed", tmp_path, *SMALL) as site:
        tasks = site.play("site.yml").succeeded().output.count("\nTASK [")
        expected = resource_counts(site.client("ec2"))
        site.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()

        for number in sorted(chance.sample(range(1, tasks), KILLS)):
            site.play_until_task("site.yml", number, chance.uniform(0, 2))
        site.play("site.yml").succeeded()

        assert resource_counts(site.client("ec2")) == expected
        site.play("site.yml").unchanged()


def test_a_random_sequence_of_playbooks_loses_no_write_and_always_has_a_way_forward(deployed, chance):
    site = deployed(*SETTINGS)
    site.play("playbooks/scale.yml", "-e", "lambdafs_hopsfs_namenode_count=1").succeeded()
    Sequence(site, chance).run_at_random(STEPS)
