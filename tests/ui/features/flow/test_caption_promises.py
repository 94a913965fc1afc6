"""Walks through random faults on the real engine in virtual time, and holds the caption to what it says."""

import re
from collections import Counter
from collections.abc import Callable
from contextlib import closing
from itertools import count
from random import Random

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.events import PartitionChanged
from kafkalab.engine.telemetry.levels import MemberSessionKey
from kafkalab.simulator.checks.history import History
from kafkalab.simulator.clients.epoch_member import SimEpochMember
from kafkalab.simulator.clients.member import SimMember
from kafkalab.simulator.recorder import _Host
from kafkalab.simulator.world.world import SimWorld
from kafkalab.simulator.zookeeper.world import ZooKeeperWorld
from kafkalab.ui.features.flow.caption import Caption, CaptionKind, Subject
from kafkalab.ui.features.flow.caption_order import captions_of
from kafkalab.ui.itemmodels.inspected_nodes import inspect_node
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import NodeState

pytestmark = [pytest.mark.integration, pytest.mark.expects_warnings]

TOPIC = "orders"
GROUP = "billing"
PARTITIONS = [TopicPartition(TOPIC, number) for number in range(3)]
CONFIG = {"broker.session.timeout.ms": 3_000, "broker.heartbeat.interval.ms": 700, "offsets.topic.num.partitions": 1}
FRAME_MS = 250
COUNTDOWN_ERROR_MS = 750
NUMBERS = r"(\d+(?:(?:, | and )\d+)*)"


def numbers_in(text: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", text)]


def named(noun: str, text: str) -> list[int]:
    """Return the numbers after the last mention of a noun."""
    return numbers_in(re.findall(rf"{noun}s? {NUMBERS}", text)[-1])


class Walk:
    def __init__(self, world: SimWorld, seed: int, *, is_unclean: bool = False, member_type: type[SimMember] = SimMember) -> None:
        self.world = world
        self.model = ClusterModel()
        self.kept: Counter[CaptionKind] = Counter()
        self.members: list[SimMember] = []
        self.host = _Host(world)
        self._member_type = member_type
        self._rng = Random(seed)
        self._reader = self.host.hub.open_reader()
        self._numbers = count(1)
        world.start()
        world.create_topic(TOPIC, 3, len(world.broker_ids), {"min.insync.replicas": 2, "unclean.leader.election.enable": is_unclean})
        self.add_member()
        self.add_member()
        self.run(6_000)

    def run(self, span_ms: float) -> None:
        for _ in range(int(span_ms // FRAME_MS)):
            self.world.run(FRAME_MS)
            self.model.apply(*self._reader.drain(10_000), self.host.now_ms())

    def caption(self) -> Caption:
        return captions_of(Subject(self.model, [TOPIC], self.model.now_ms))[0]

    def expect(self, caption: Caption, condition: Callable[[], object]) -> None:
        deadline_ms = self.model.now_ms + 40_000
        while not condition():
            assert self.model.now_ms < deadline_ms, (caption.text, self.caption().text)
            self.run(FRAME_MS)

    def count_down(self, caption: Caption, condition: Callable[[], object]) -> None:
        due_ms = self.model.now_ms + 1000 * float(re.search(r"In ([\d.]+) s", caption.text)[1])
        self.expect(caption, condition)
        assert self.model.now_ms == pytest.approx(due_ms, abs=COUNTDOWN_ERROR_MS), caption.text

    def add_member(self) -> None:
        self.members.append(self._member_type(self.world, f"reader-{next(self._numbers)}", GROUP, History(), PARTITIONS))
        self.members[-1].start()

    def press(self, caption: Caption) -> bool:
        if not caption.actions or caption.actions[0].action not in ("restart", "resume"):
            return False
        getattr(self.world, caption.actions[0].action)(caption.actions[0].link.node_id)
        self.run(FRAME_MS)
        return True

    def step(self) -> None:
        choice = self._rng.choice(["brokers", "brokers", "controller", "member", "member", "restart", "press", "press", "press", "press"])
        if choice == "brokers":
            for node_id in self._rng.sample(self.world.broker_ids, self._rng.choice((1, 1, 2, 3))):
                self.world.kill(node_id)
                self.run(self._rng.choice((250, 1_000)))
        elif choice == "controller":
            self.world.kill(self._rng.choice(self.world.controller_ids))
        elif choice == "member" and len(self.members) > 1:
            self.members.pop(self._rng.randrange(len(self.members))).close()
        elif choice == "member":
            self.add_member()
        elif choice == "restart":
            self.world.restart(self._rng.choice(self.world.broker_ids))
        else:
            self.press(self.caption())
        self.run(self._rng.choice((750, 750, 4_000)))
        self.check(self.caption())

    def check(self, caption: Caption) -> None:
        """Do what the caption asks for, and wait for what it promises."""
        match caption.kind:
            case CaptionKind.SILENT_BROKER:
                self._check_fencing(caption)
            case CaptionKind.NO_LEADER | CaptionKind.STALE_BROKER:
                self._check_return(caption)
            case CaptionKind.SILENT_MEMBER:
                self._check_expiry(caption)
            case CaptionKind.CONTROLLER_ELECTION:
                self.expect(caption, lambda: self.model.controller_id >= 0)
            case CaptionKind.BLOCKED_START | CaptionKind.NO_QUORUM | CaptionKind.TOO_FEW_IN_SYNC:
                self.expect(caption, lambda: not self.press(self.caption()) and self.caption().kind is not caption.kind)
            case CaptionKind.CATCHING_UP:
                self.expect(caption, lambda: not self.model.under_replicated)
            case _:
                return
        self.kept[caption.kind] += 1

    def _check_fencing(self, caption: Caption) -> None:
        broker = self.model.nodes[named("Broker", caption.text)[0]]
        epoch = broker.broker_epoch
        since_ms = self.model.now_ms
        wait = self.expect if "When its session" in caption.text else self.count_down
        wait(caption, lambda: broker.fenced or broker.broker_epoch != epoch)
        changes = self.model.events.find(PartitionChanged, since_ms, where=lambda each: each.topic == TOPIC)
        elected = {each.partition: each.new_leader for each in changes if each.old_leader == broker.node_id != each.new_leader}
        for heir, numbers in re.findall(rf"broker (\d+) (?:the leader of|for) partitions? {NUMBERS}", caption.text):
            assert {elected.get(number) for number in numbers_in(numbers)} == {int(heir)}, caption.text

    def _check_return(self, caption: Caption) -> None:
        partitions = [self.model.partition(TOPIC, number) for number in named("partition", caption.text)]
        brokers = [self.model.nodes[node_id] for node_id in named("broker", caption.text)]
        for broker in brokers:
            if broker.is_down:
                assert all(partition.leader < 0 for partition in partitions), caption.text
                assert self.caption().actions[0].link == broker.link, caption.text
                self.press(self.caption())
            self.expect(caption, lambda broker=broker: broker.state is NodeState.IN_SERVICE)
        self.expect(caption, lambda: not any(partition.is_leaderless for partition in partitions))

    def _check_expiry(self, caption: Caption) -> None:
        group = self.model.groups[GROUP]
        (member_id,) = (each.member_id for each in group.members if caption.text.startswith(f"{group.member_names[each.member_id]} has"))
        self.count_down(caption, lambda: all(member.member_id != member_id for member in group.members))
        if "will take over" in caption.text:
            wanted = {(TOPIC, number) for number in named("partition", caption.text)}
            self.expect(caption, lambda: wanted <= {each for member in group.members for each in member.assignment})


@pytest.mark.parametrize(
    ("seed", "steps", "is_unclean"),
    [(1, 30, False), (2, 30, True), pytest.param(3, 500, False, marks=[pytest.mark.thorough, pytest.mark.timeout(900)])],
)
def test_every_promise_comes_true(seed: int, steps: int, is_unclean: bool, record_property: Callable[[str, object], None]) -> None:
    with closing(SimWorld(seed, config=CONFIG)) as world:
        walk = Walk(world, seed, is_unclean=is_unclean)
        for _ in range(steps):
            walk.step()
    record_property("kept", {kind.name: number for kind, number in walk.kept.items()})
    assert walk.kept.total() > steps / 4


def test_all_brokers_that_a_leader_needs_are_named() -> None:
    with closing(SimWorld(1, controllers=1, config=CONFIG)) as world:
        walk = Walk(world, 1)
        for node_id in (2, 1, 3):
            world.kill(node_id)
            walk.run(4_000)
        assert named("broker", walk.caption().text) == [1, 3]
        walk.check(walk.caption())


def test_a_crashed_consumer_is_counted_down_and_its_partitions_move(snapshot: object) -> None:
    with closing(SimWorld(1, controllers=1, config=CONFIG)) as world:
        walk = Walk(world, 1)
        walk.members.pop().close()
        walk.run(1_000)
        assert walk.caption().kind is CaptionKind.SILENT_MEMBER
        walk.check(walk.caption())
        assert walk.caption().text == snapshot
        assert len(walk.host.hub.view().of(MemberSessionKey)) == 1


def test_a_broker_that_cannot_start_without_controllers_says_so(snapshot: object) -> None:
    with closing(SimWorld(1, controllers=1, config=CONFIG)) as world:
        walk = Walk(world, 1)
        world.kill(101)
        world.restart(2)
        walk.run(1_000)
        assert walk.caption().kind is CaptionKind.BLOCKED_START
        assert walk.caption().text == snapshot
        walk.check(walk.caption())


def test_without_a_running_broker_zookeeper_elects_no_controller() -> None:
    with closing(ZooKeeperWorld(1, brokers=1, zookeeper=1)) as world:
        walk = Walk(world, 1)
        world.kill(1)
        for wait_ms in (500, 20_000):
            walk.run(wait_ms)
            assert walk.caption().kind is CaptionKind.CLUSTER_NOTICE
        assert walk.press(walk.caption())
        walk.expect(walk.caption(), lambda: walk.model.controller_id == 1)


def test_a_controllers_details_have_the_cluster_id() -> None:
    with closing(SimWorld(1, brokers=1, controllers=1)) as world:
        model = Walk(world, 1).model
        assert world.cluster_id in [fact.value for fact in inspect_node(model, model.nodes[101], model.now_ms).facts]


def test_a_crashed_consumer_is_counted_down_with_the_consumer_protocol(snapshot: object) -> None:
    with closing(SimWorld(1, controllers=1, config=CONFIG)) as world:
        walk = Walk(world, 1, member_type=SimEpochMember)
        group = walk.model.groups[GROUP]
        walk.expect(walk.caption(), lambda: all(member.assignment for member in group.members))
        assert group.group_type == "consumer"
        walk.members.pop().close()
        walk.run(1_000)
        assert walk.caption().kind is CaptionKind.SILENT_MEMBER
        walk.run(10_000)
        assert walk.caption().kind is CaptionKind.SILENT_MEMBER
        walk.check(walk.caption())
        assert walk.caption().text == snapshot


def test_a_consumer_that_rejoins_takes_nothing_over_from_itself() -> None:
    with closing(SimWorld(1, controllers=1, config=CONFIG)) as world:
        walk = Walk(world, 1)
        group = walk.model.groups[GROUP]
        before = {member.client_id: member.assignment for member in group.members}
        generation = group.generation
        walk.members.pop().close()
        SimMember(world, "reader-2", GROUP, History(), PARTITIONS).start()
        walk.expect(walk.caption(), lambda: group.generation > generation and not group.is_rebalancing)
        assert {member.client_id: member.assignment for member in group.members} == before
        assert walk.caption().kind is not CaptionKind.REBALANCED
