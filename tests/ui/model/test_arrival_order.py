"""Tests that the model converges to the cluster's state, no matter how the nodes' telemetry is delayed, interleaved or batched."""

from collections import defaultdict, deque
from collections.abc import Callable, Iterator
from contextlib import closing
from random import Random
from typing import Any, NamedTuple

import pytest

from kafkalab.cluster.snapshot import keys_of_node
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.zookeeper import ZkBrokerKey
from kafkalab.simulator.world.node import SimNode
from kafkalab.simulator.world.world import SimWorld
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import HealthLevel, NodeState

Report = ev.Event | tuple[LevelKey, Level | None]


class Message(NamedTuple):
    node_id: int
    kills_before: int
    reports: list[Report]


class Capture:
    """Captures telemetry from simulated nodes. Reports from the same node stay in order, as they would in the pipe from a real node's
    process.
    """

    def __init__(self, world: SimWorld) -> None:
        self._by_node: dict[int, list[Message]] = defaultdict(list)
        self._kills = 0
        self._pending: list[Report] = []
        world.sink.watchers.append(self._event)
        world.sink.level_watchers.append(self._level)
        world.checks.append(self._stepped)

    def _event(self, event: ev.Event) -> None:
        self._pending.append(event)
        if isinstance(event, ev.NodeStarted | ev.NodeKilled | ev.NodePaused | ev.NodeResumed):
            self._assign(event.node_id)

    def _level(self, key: LevelKey, level: Level | None) -> None:
        self._pending.append((key, level))
        # A broker first reports this value during startup, which happens outside the simulation's steps.
        if isinstance(key, ZkBrokerKey):
            self._assign(key.node_id)

    def _stepped(self, node: SimNode) -> None:
        self._assign(node.node_id)

    def _assign(self, node_id: int) -> None:
        if self._pending:
            self._by_node[node_id].append(Message(node_id, self._kills, self._pending))
            self._kills += isinstance(self._pending[-1], ev.NodeKilled)
            self._pending = []

    def shuffled(self, rng: Random) -> Iterator[Message]:
        """Yield the messages with random delays. The host reports a kill directly, so later messages can never arrive before the kill
        report.
        """
        queues, kills = [deque(messages) for messages in self._by_node.values()], 0
        switch_chance, queue = rng.choice((0.5, 0.05, 0.0)), rng.choice(queues)
        while ready := [candidate for candidate in queues if candidate and candidate[0].kills_before <= kills]:
            if rng.random() < switch_chance or not any(candidate is queue for candidate in ready):
                queue = rng.choice(ready)
            message = queue.popleft()
            kills += isinstance(message.reports[-1], ev.NodeKilled)
            yield message


def replay(world: SimWorld, capture: Capture, rng: Random) -> ClusterModel:
    model, hub = ClusterModel(), TelemetryHub()
    reader = hub.open_reader()
    for node_id, node in world.nodes.items():
        model.expect_node(node_id, is_broker=node.is_broker, is_controller=node.is_controller, is_zookeeper=node.spec.is_zookeeper)
    frame_chance, events_max = rng.choice((1, 1, 0.2, 0.02)), rng.choice((1, 5, 500))

    def frame(after_ms: float) -> None:
        model.apply(*reader.drain(events_max), (model.now_ms or world.sink.events[0].event.at_ms) + after_ms)

    for node_id, _, reports in capture.shuffled(rng):
        if isinstance(reports[-1], ev.NodeKilled):
            hub.forget(keys_of_node(reports[-1].node_id, hub.levels()))
        events = [report for report in reports if isinstance(report, ev.Event)]
        hub.take_in(events, dict(report for report in reports if isinstance(report, tuple)), 0, node_id)
        if rng.random() < frame_chance:
            frame(33)
    while reader.wait_changed(0):
        frame(33)
    # A leader that has not confirmed its election is flagged only after several samples.
    for _ in range(3):
        frame(1_000)
    return model


def shown(model: ClusterModel) -> dict[str, Any]:
    partitions = [partition for topic in model.topics.values() for partition in topic.partitions.values()]
    return {
        "nodes": {node_id: node.state for node_id, node in model.nodes.items()},
        "controller": model.controller_id,
        "leaders": {(partition.topic, partition.partition): (partition.serving_leader, partition.isr) for partition in partitions},
        "have segments": all(
            replica.segments and replica.segment_list for partition in partitions for replica in partition.replicas.values()
        ),
        "health": model.health.level,
    }


def actual(world: SimWorld) -> dict[str, Any]:
    image = world.image()
    assert image is not None
    topics = image.topics_by_id.values()
    return {
        "nodes": dict.fromkeys(world.nodes, NodeState.IN_SERVICE),
        "controller": world.active_controller(),
        "leaders": {
            (topic.name, number): (partition.leader, partition.isr) for topic in topics for number, partition in topic.partitions.items()
        },
        "have segments": True,
        "health": HealthLevel.HEALTHY,
    }


def only_start(world: SimWorld) -> None:
    pass


def restart_broker(world: SimWorld) -> None:
    broker_id = next(replica_id for replica_id in world.broker_ids if replica_id != world.active_controller())
    world.kill(broker_id)
    world.run_until(lambda: broker_id not in world.isr("orders", 0))
    world.restart(broker_id)


def recreate_topic(world: SimWorld) -> None:
    world.admin.delete_topic("orders")
    world.run(1_000)
    world.create_topic("orders", 3, 3)


def replace_controller(world: SimWorld) -> None:
    controller_id = world.active_controller()
    assert controller_id is not None
    world.pause(controller_id)
    world.run_until(lambda: world.active_controller() not in (None, controller_id))
    world.resume(controller_id)
    world.run_until(world.is_healthy)


def pause_controller(world: SimWorld) -> None:
    replace_controller(world)
    restart_broker(world)


def change_topics_under_two_controllers(world: SimWorld) -> None:
    world.create_topic("deleted", 1, 3)
    world.admin.delete_topic("orders")
    world.run(1_000)
    replace_controller(world)
    world.admin.delete_topic("deleted")
    world.create_topic("orders", 3, 3)


def restart_all(world: SimWorld) -> None:
    for node_id in world.nodes:
        world.kill(node_id)
    for node_id in world.nodes:
        world.restart(node_id)


STORIES = [
    only_start,
    restart_broker,
    recreate_topic,
    pause_controller,
    change_topics_under_two_controllers,
    pytest.param(restart_all, marks=pytest.mark.expects_warnings),
]


@pytest.mark.integration
@pytest.mark.parametrize("orders", [12, pytest.param(100, marks=pytest.mark.thorough)])
@pytest.mark.parametrize("story", STORIES)
@pytest.mark.parametrize("make_world", [SimWorld, ZooKeeperWorld])
def test_the_model_converges(make_world: Callable[[int], SimWorld], story: Callable[[SimWorld], None], orders: int) -> None:
    with closing(make_world(1)) as world:
        capture = Capture(world)
        world.start()
        world.create_topic("orders", 3, 3)
        world.run(1_000)
        story(world)
        world.run_until(world.is_healthy)
        world.run(2_000)
        for seed in range(orders):
            assert shown(replay(world, capture, Random(seed))) == actual(world), f"order {seed}"
