from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file import (
    Change,
    ConfiguredNode,
    Layout,
    changes,
    parse,
    render,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_plan import (
    new_node_ids,
    restart_problems,
    restart_report,
    shape_problems,
)

NAMES = {"numcpus": "NumCPUs", "hostname": "HostName", "noofreplicas": "NoOfReplicas"}


def nodes(*data_nodes: tuple[int, str], managers: str = "m") -> list[dict[str, Any]]:
    found = [{"name": host, "id": i, "kind": "mgmd", "host": host} for i, host in enumerate(managers, 1)]
    return found + [{"name": f"d{i}", "id": i, "kind": "datanode", "host": host} for i, host in data_nodes]


def configuration(
    *data_nodes: tuple[int, str],
    replicas: int = 2,
    cpus: int = 4,
    new: frozenset[int] = frozenset(),
    managers: str = "m",
) -> dict[int, ConfiguredNode]:
    layout = Layout(replicas, 1186, "/m", "/d", 0)
    return parse(render(nodes(*data_nodes, managers=managers), layout, {"NumCPUs": str(cpus)}, new))


TWO = ((3, "a"), (4, "b"))
FOUR = (*TWO, (5, "c"), (6, "d"))


def refused(
    before: dict[int, ConfiguredNode],
    after: dict[int, ConfiguredNode],
    replicas: int = 2,
    in_contact: tuple[int, ...] = (),
    allowed: str = "node",
) -> list[str]:
    found = changes(before, after, NAMES) if before else []
    return shape_problems(before, after, replicas, in_contact) + restart_problems(found, allowed)


def test_a_first_start_has_no_new_nodes_and_no_problems() -> None:
    assert new_node_ids(nodes(*FOUR), {}, []) == set()
    assert refused({}, configuration(*FOUR)) == []


def test_added_nodes_are_new_until_they_have_a_group() -> None:
    assert new_node_ids(nodes(*FOUR), configuration(*TWO), [3, 4]) == {5, 6}
    grown = configuration(*FOUR, new=frozenset({5, 6}))
    assert new_node_ids(nodes(*FOUR), grown, [3, 4]) == {5, 6}
    assert new_node_ids(nodes(*FOUR), grown, [3, 4, 5, 6]) == set()


def test_growing_is_allowed() -> None:
    assert refused(configuration(*TWO), configuration(*FOUR, new=frozenset({5, 6}))) == []


@pytest.mark.parametrize(
    ("before", "after", "message"),
    [
        (configuration(*FOUR), configuration(*TWO), "expected data node 5, 6 as well"),
        (configuration(*TWO), configuration((3, "a"), (5, "b")), "data node 4 at b would get ID 5"),
        (
            configuration(*TWO),
            configuration((3, "a"), (4, "z")),
            "HostName: b -> z needs a restart of the whole cluster",
        ),
        (configuration(*TWO), configuration(*TWO, cpus=8), "ndb_mgmd_confirm_restart=initial"),
    ],
)
def test_changes_that_a_running_cluster_cannot_apply_are_rejected(
    before: dict[int, ConfiguredNode], after: dict[int, ConfiguredNode], message: str
) -> None:
    assert any(message in sentence for sentence in refused(before, after))


def test_replicas_cannot_change_even_if_confirmed() -> None:
    (sentence,) = refused(configuration(*TWO), configuration(*TWO, replicas=1), replicas=1, allowed="initial")
    assert sentence.startswith("1 replicas requested but the cluster was created with 2, expected 2")


def test_confirmed_restarts_are_allowed() -> None:
    assert refused(configuration(*TWO), configuration((3, "a"), (4, "z")), allowed="system") == []
    assert refused(configuration(*TWO), configuration(*TWO, cpus=8), allowed="initial") == []
    assert refused(configuration(*TWO), configuration(*TWO, cpus=8), allowed="system") != []


def test_a_new_node_that_never_started_may_be_removed() -> None:
    grown = configuration(*FOUR, new=frozenset({5, 6}))
    assert refused(grown, configuration(*TWO)) == []
    assert refused(grown, configuration(*TWO), in_contact=(5,)) != []


def test_swapped_addresses_are_reported() -> None:
    sentences = refused(configuration(*TWO), configuration((3, "b"), (4, "a")), allowed="system")
    assert len(sentences) == 2


@pytest.mark.parametrize(
    ("before", "after", "address"),
    [
        (configuration(*TWO), configuration((3, "a"), (4, "z")), "b"),
        (configuration(*TWO), configuration(*TWO, managers="x"), "m"),
        (configuration(*TWO, managers="mn"), configuration(*TWO, managers="xy"), "n"),
    ],
)
def test_a_spare_needs_the_old_address_or_a_system_restart(
    before: dict[int, ConfiguredNode], after: dict[int, ConfiguredNode], address: str
) -> None:
    sentence = refused(before, after)[-1]
    assert f"the address {address} " in sentence
    assert sentence.endswith("ndb_mgmd_confirm_restart=system")
    assert refused(before, after, in_contact=(3,), allowed="system") == []


def test_a_data_node_that_still_runs_does_not_move() -> None:
    (sentence,) = refused(configuration(*TWO), configuration((3, "a"), (4, "z")), in_contact=(4,), allowed="system")
    assert "ndb-datanode' at b" in sentence


def test_one_of_two_management_servers_keeps_its_address() -> None:
    (sentence,) = refused(configuration(*TWO, managers="mn"), configuration(*TWO, managers="mx"), allowed="system")
    assert "the address n " in sentence


ROLLING = "The data nodes will restart, one per node group at a time"


@pytest.mark.parametrize(
    ("before", "after", "report"),
    [
        (configuration(*TWO), configuration(*TWO), []),
        (configuration(*FOUR, new=frozenset({5, 6})), configuration(*FOUR), []),
        (configuration(*TWO), configuration(*TWO, cpus=8), ["NumCPUs changes from 4 to 8", ROLLING]),
        (configuration(*TWO), configuration(*FOUR), ["The list of nodes changes", ROLLING]),
        (
            configuration(*TWO),
            configuration((3, "a"), (4, "c")),
            ["HostName of data node 4 changes from b to c", "The data nodes will restart, which can mean downtime"],
        ),
    ],
)
def test_the_report_names_what_restarts_the_data_nodes(
    before: dict[int, ConfiguredNode], after: dict[int, ConfiguredNode], report: list[str]
) -> None:
    assert restart_report(changes(before, after, NAMES)) == report


@pytest.mark.parametrize(
    ("before", "after", "text"),
    [("134217728", "2147483648", "128M to 2G"), ("", "4096", "unset to 4096"), ("0", "1", "0 to 1")],
)
def test_the_report_shows_sizes_with_their_unit(before: str, after: str, text: str) -> None:
    assert restart_report([Change("datanode", "X", before, after, "node", (3, 4))])[0] == f"X changes from {text}"
