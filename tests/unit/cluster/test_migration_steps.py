"""Tests that migration steps run in the correct order, starting from every state that a cluster can be in after a kill."""

from collections.abc import Callable, Iterator

from kafkalab.cluster.migration_steps import MigrationMove, is_final, is_handing_back, next_move, next_move_back
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.telemetry.migration import ClusterModes, MigrationStep

ON_ZOOKEEPER = ClusterModes(dict.fromkeys((1, 2), MetadataMode.ZOOKEEPER), {}, (201,))
ON_KRAFT = ClusterModes(dict.fromkeys((1, 2), MetadataMode.KRAFT), dict.fromkeys((101, 102), MetadataMode.KRAFT), ())


def moved(modes: ClusterModes, move: MigrationMove) -> ClusterModes:
    if move.mode is None:
        return modes._replace(ensemble=()) if move.node_ids == modes.ensemble else modes._replace(controllers={})
    changed = dict.fromkeys(move.node_ids or (101, 102), move.mode)
    if changed.keys() <= modes.brokers.keys():
        return modes._replace(brokers=modes.brokers | changed)
    return modes._replace(controllers=modes.controllers | changed)


def way(modes: ClusterModes, choose: Callable[[ClusterModes], MigrationMove | None]) -> Iterator[tuple[MigrationMove, ClusterModes]]:
    while (move := choose(modes)) is not None:
        modes = moved(modes, move)
        yield move, modes


def reachable() -> list[ClusterModes]:
    found = [ON_ZOOKEEPER]
    for modes in found:
        for move in filter(None, (next_move(modes), None if is_final(modes) else next_move_back(modes))):
            if moved(modes, move) not in found:
                found.append(moved(modes, move))
    return found


def test_migration_restarts_each_broker_twice_and_stops_zookeeper_last() -> None:
    assert [(move.step.value, *move.node_ids) for move, _ in way(ON_ZOOKEEPER, next_move)] == [
        ("add_controllers",),
        ("register_broker", 1),
        ("register_broker", 2),
        ("convert_broker", 1),
        ("convert_broker", 2),
        ("finalize_controller", 101),
        ("finalize_controller", 102),
        ("stop_zookeeper", 201),
    ]


def test_every_state_leads_to_kraft_and_until_it_is_final_back_to_zookeeper() -> None:
    for modes in reachable():
        assert [modes, *(after for _, after in way(modes, next_move))][-1] == ON_KRAFT
        if not is_final(modes):
            assert [modes, *(after for _, after in way(modes, next_move_back))][-1] == ON_ZOOKEEPER


def test_every_migration_step_leaves_brokers_with_a_compatible_controller() -> None:
    for modes in reachable():
        brokers = set(modes.brokers.values())
        assert modes.controllers or brokers == {MetadataMode.ZOOKEEPER}
        assert not (is_handing_back(modes) and MetadataMode.KRAFT in brokers)
        assert not is_final(modes) or brokers == {MetadataMode.KRAFT}
        assert not is_handing_back(modes) or set(modes.controllers.values()) == {MetadataMode.ZOOKEEPER}


def test_controllers_that_no_broker_has_met_are_removed_at_once() -> None:
    _, joined = next(way(ON_ZOOKEEPER, next_move))
    assert [move.step for move, _ in way(joined, next_move_back)] == [MigrationStep.REMOVE_CONTROLLERS]
