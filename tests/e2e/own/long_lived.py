"""Machines of Debian 12 whose spares run Debian 13. Consecutive modules that import these fixtures share them."""

from __future__ import annotations

import pytest

from tests.e2e.own.own_machines import HOSTS, researcher

SPARES = ("node5", "node6", "node7", "node8", "node9")
SYSTEMS = ("debian12",) * len(HOSTS) + ("debian13",) * len(SPARES)


@pytest.fixture(scope="module")
def own_machines(shared, tmp_path_factory):
    """A researcher with four machines."""
    return shared.get(SYSTEMS, lambda stack: stack.enter_context(researcher(tmp_path_factory.mktemp("own"), SYSTEMS)))


@pytest.fixture(scope="module")
def own_deployment(own_machines):
    """The same after site.yml, which runs only if no earlier module has left a deployment."""
    if not (own_machines.state_dir / "hosts.json").exists():
        own_machines.play("site.yml").succeeded()
    return own_machines
