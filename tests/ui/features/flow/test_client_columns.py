"""Tests for the producers' and consumers' cards in the topic diagram, without a window or a cluster."""

import random
from dataclasses import replace
from itertools import combinations
from typing import get_args

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.lab.workload.status import DemoClient, WorkloadStatus
from kafkalab.ui.bridge.programs import PartitionReport, ProgramReport, ProgramSpec, ProgramState, ProgramStatus, RecentRecord, WaitingBatch
from kafkalab.ui.features.flow.card_buttons import CardButtons
from kafkalab.ui.features.flow.client_columns import ClientColumns, clients_outline
from kafkalab.ui.features.flow.controls import PRESS, Press, Verb
from kafkalab.ui.features.flow.producer_buffers import DemoBuffer, held_up_records
from kafkalab.ui.features.flow.program_cards import Demo, ProgramCards
from kafkalab.ui.features.flow.quick_settings import CHOICES, MANUAL_CONSUMER, new_consumer, settings_on_card, with_setting
from kafkalab.ui.features.flow.topic_clients import groups_of
from kafkalab.ui.features.flow.topic_scene import TopicScene
from kafkalab.ui.features.flow.view_state import ViewState
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group, GroupPartition, Partition, Topic
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.widgets.figures.shapes import Box, Drawing, Text, group_color
from tests.support.window.card_places import places_in
from tests.support.window.flow_samples import rough_width

pytestmark = pytest.mark.integration

TOPIC = "orders"
PARTITIONS = range(3)
FORM_HEIGHT = 140
FORM_CONTROLS = 4
LESSON_VERBS = ("poll", "commit", "seek", "start", "stop", "crash", "configure")
DEMO_CLIENTS = (
    DemoClient("demo-producer", ""),
    DemoClient("demo-consumer-1", "demo-billing"),
    DemoClient("demo-consumer-2", "demo-billing"),
    DemoClient("demo-reader", "demo-analytics"),
)
WORKLOAD = WorkloadStatus(
    running=True, client_id="", rate_per_s=2, acks="all", sent=9, acknowledged=9, failed=0, consumed=0, last_error="", clients=DEMO_CLIENTS
)
PRODUCER = ProgramSpec("producer-1", "producer", TOPIC, {"rate": "2"})
CONSUMER = ProgramSpec("consumer-1", "consumer", TOPIC, {"group.id": "readers"})
MANUAL = ProgramSpec("your-consumer", "consumer", TOPIC, {**MANUAL_CONSUMER, "group.id": "mine"})


def status_of(spec: ProgramSpec, state: ProgramState = ProgramState.RUNNING, **report: object) -> ProgramStatus:
    return ProgramStatus(spec, state, "", ProgramReport(**report), (ProgramReport(**report),) * 10)


class World:
    """The demo's clients and any built-in ones, on one topic."""

    def __init__(self, width: int = 186, height: int = 610, verbs: tuple[Verb, ...] | None = None) -> None:
        self.cluster = ClusterModel()
        self.cluster.topics[TOPIC] = Topic(TOPIC, partitions={number: Partition(TOPIC, number) for number in PARTITIONS})
        self.demo = Demo(WORKLOAD, 0)
        self.programs: dict[str, ProgramStatus] = {}
        self.buttons = CardButtons(verbs or get_args(Verb), "", is_limited=verbs is not None)
        self.state = ViewState(1000, height, FORM_HEIGHT)
        self.columns = Box(0, 0, width, height), Box(700, 0, 186, height)

    def set_group(self, group_id: str, client_ids: list[str], sampled: tuple[int, int] = (3, 5), state: str = "Stable") -> None:
        members = tuple(
            GroupMemberLevel(
                member_id=f"{name}-{index}",
                instance_id=None,
                client_id=name,
                client_host="",
                assignment=tuple((TOPIC, number) for number in PARTITIONS[index :: len(client_ids)]),
            )
            for index, name in enumerate(client_ids)
        )
        places = {TopicPartition(TOPIC, number): GroupPartition(TOPIC, number, sampled[0], sampled=sampled) for number in PARTITIONS}
        names = {member.member_id: member.member_id for member in members}
        self.cluster.groups[group_id] = Group(
            group_id, state, protocol_type="consumer", members=members, member_names=names, partitions=places
        )

    def scene(self) -> TopicScene:
        cards = ProgramCards(self.cluster, list(self.programs.values()), self.demo, self.buttons)
        return cards.add_to(TopicScene(TOPIC, groups=groups_of(self.cluster, TOPIC)))

    def lay_out(self, scene: TopicScene | None = None) -> ClientColumns:
        return ClientColumns(Drawing(1000), scene or self.scene(), self.state, rough_width, *self.columns)

    def texts(self, scene: TopicScene | None = None) -> dict[str, Text]:
        return {figure.text: figure for figure in self.lay_out(scene).drawing.figures if isinstance(figure, Text)}


def change_demo(world: World, chance: random.Random) -> None:
    clients = tuple(client._replace(state=chance.choice(("running", "stopped", "crashed"))) for client in DEMO_CLIENTS)
    rate = float(chance.choice(CHOICES["rate"]))
    status = replace(WORKLOAD, clients=clients, rate_per_s=rate, acks=chance.choice(CHOICES["acks"]), acknowledged=chance.randrange(10**7))
    world.demo = Demo(status, chance.choice((0, 1, 8_000)))


def change_program(world: World, chance: random.Random) -> None:
    spec = chance.choice((PRODUCER, CONSUMER, MANUAL))
    for setting in settings_on_card(spec):
        spec = with_setting(spec, setting, chance.choice(CHOICES[setting]))
    owned = chance.sample(PARTITIONS, chance.randrange(4))
    batch = chance.choice((None, WaitingBatch(2, ("ann", "bob"), 400)))
    world.programs[spec.name] = status_of(
        spec,
        chance.choice(list(ProgramState)),
        buffered=chance.choice((0, 500)),
        hung_at_ms=chance.choice((0, 1)),
        is_polling=chance.random() < 0.3,
        partitions=tuple(PartitionReport(number, 1, 2, position=5, committed=chance.randrange(-1, 6), waiting=batch) for number in owned),
        recent=tuple(RecentRecord(number, number, "ann", "1 tea", 4) for number in owned),
    )


def change_group(world: World, chance: random.Random) -> None:
    """Let members join, leave or be replaced, or make the group unknown."""
    clients = {"demo-billing": ["demo-consumer-1", "demo-consumer-2"], "demo-analytics": ["demo-reader"], "readers": ["consumer-1"]}
    if MANUAL.name in world.programs:
        clients["mine"] = [MANUAL.name]
    group_id = chance.choice(sorted(clients))
    members = chance.choices(clients[group_id], k=chance.randrange(4))
    world.set_group(
        group_id, members, (chance.randrange(-1, 3), chance.choice((3, 10**6))), chance.choice(("Stable", "PreparingRebalance"))
    )
    if chance.random() < 0.2:
        del world.cluster.groups[group_id]


def change_note(world: World, chance: random.Random) -> None:
    world.state = world.state._replace(form_note="a note " * chance.randrange(30))


@pytest.mark.parametrize("verbs", [None, LESSON_VERBS], ids=["free", "lesson"])
@pytest.mark.parametrize(("width", "height"), [(210, 900), (186, 610), (186, 520), (180, 430), (140, 300)])
def test_nothing_moves_in_a_random_walk(width: int, height: int, verbs: tuple[Verb, ...] | None) -> None:
    world = World(width, height, verbs)
    world.programs = {spec.name: status_of(spec) for spec in (PRODUCER, CONSUMER)}
    chance = random.Random(height)

    def places() -> object:
        columns = world.lay_out()
        boxes = places_in(columns.drawing, *world.columns)
        # In a lesson, the links of Your consumer are named after its client once it has one.
        boxes["Your consumer"] = sorted(boxes["Your consumer"] + boxes.pop(MANUAL.name, []))
        return boxes, {member.client_id: box for member, box in columns.consumers.items() if box != columns.manual}, columns.form

    first = places()
    outline = clients_outline(world.scene())
    for _ in range(80):
        chance.choice((change_demo, change_program, change_program, change_group, change_note))(world, chance)
        assert places() == first
        assert clients_outline(world.scene()) == outline


@pytest.mark.parametrize("height", [610, 430])
def test_the_first_screen_fits_and_has_few_controls(height: int) -> None:
    columns = World(180, height).lay_out()
    buttons = [target for target in columns.drawing.targets if target.action and target.action.action == PRESS]
    assert len(buttons) + FORM_CONTROLS == 19
    assert max(columns.left_cards.bottom, columns.right_cards.bottom) <= height


def test_a_lesson_has_its_buttons_on_the_cards() -> None:
    world = World(140, 430, LESSON_VERBS)
    world.demo = None
    world.programs = {
        spec.name: status_of(spec, partitions=(PartitionReport(0, 1, 1, position=1),)) for spec in (PRODUCER, CONSUMER, MANUAL)
    }
    presses = [target.action.subject for target in world.lay_out().drawing.targets if target.action]
    found = {(press.verb, press.name) for press in presses if isinstance(press, Press)}
    assert found >= {(verb, name) for verb in ("stop", "crash", "configure") for name in world.programs}
    assert found >= {("poll", ""), ("commit", ""), ("seek", "")}


def test_a_group_and_its_members_have_the_lag_of_the_samples() -> None:
    world = World()
    world.set_group("demo-billing", ["demo-consumer-1", "demo-consumer-2"], (3, 7))
    world.set_group("demo-analytics", ["demo-reader"], (-1, 7))
    scene = world.scene()
    analytics, billing = scene.groups
    assert analytics.lag is None
    assert [member.lag.words for member in billing.members] == ["lag 8", "lag 4"]
    assert world.texts(scene._replace(groups=(billing._replace(color=group_color(1)),)))["lag 12"].color == group_color(1)


def test_your_consumer_has_the_lag_of_its_group() -> None:
    world = World()
    world.programs[MANUAL.name] = status_of(MANUAL)
    world.set_group("mine", [MANUAL.name], (1, 4))
    assert world.scene().manual.lag.records == 9


def test_a_replaced_member_is_drawn_once_but_strangers_may_share_an_id() -> None:
    world = World()
    world.set_group("demo-analytics", ["demo-reader"] * 2)
    world.set_group("other", ["rdkafka"] * 2)
    analytics, other = groups_of(world.cluster, TOPIC)
    assert [(member.name, member.partitions) for member in analytics.members] == [("demo-reader", (0, 1, 2))]
    assert len(other.members) == 2


def test_the_demo_producer_says_that_it_is_paused() -> None:
    world = World()
    running = world.texts().keys()
    world.demo = Demo(replace(WORKLOAD, is_paused=True), 0)
    assert world.texts().keys() - running == {"paused until you return"}


def test_the_demo_producer_explains_the_empty_logs_after_a_pause() -> None:
    world = World()
    running = world.texts().keys()
    world.demo = Demo(replace(WORKLOAD, has_just_resumed=True), 0)
    assert "pause" in " ".join(world.texts().keys() - running)


def test_a_producer_shows_its_acknowledged_or_waiting_records() -> None:
    world = World()
    assert "9 acknowledged" in world.texts()
    world.demo = Demo(WORKLOAD, 8)
    assert world.texts()["8 in its buffer"].color is Tone.WARN
    world.demo = Demo(replace(WORKLOAD, acks="0"), 0)
    assert "9 sent" in world.texts()


def test_the_demo_s_records_wait_only_after_a_second() -> None:
    buffer = DemoBuffer()
    sizes = (1, 0, 1, 2, 3, 4, 0)
    assert [buffer.held_up(replace(WORKLOAD, sent=9 + size), index / 2) for index, size in enumerate(sizes)] == [0, 0, 0, 0, 3, 4, 0]
    buffer.held_up(replace(WORKLOAD, sent=10), 10)
    assert buffer.held_up(replace(WORKLOAD, sent=10), 60) == 0


@pytest.mark.parametrize(("linger_ms", "buffered", "expected"), [("5", 0, 0), ("5", 3, 3), ("3000", 6, 0), ("3000", 20, 20)])
def test_records_that_linger_are_not_held_up(linger_ms: str, buffered: int, expected: int) -> None:
    assert held_up_records(status_of(with_setting(PRODUCER, "linger.ms", linger_ms), buffered=buffered)) == expected


@pytest.mark.parametrize(("is_in_lesson", "expected"), [(False, "latest"), (True, "earliest")])
def test_where_an_added_consumer_starts(is_in_lesson: bool, expected: str) -> None:
    assert replace(CONSUMER, values=new_consumer(is_in_lesson=is_in_lesson)).text("auto.offset.reset") == expected


@pytest.mark.parametrize(("group_count", "member_count"), [(10, 1), (1, 30)])
def test_a_crowded_column_has_a_row_for_every_member(group_count: int, member_count: int) -> None:
    world = World(height=430)
    for group in range(group_count):
        world.set_group(f"group-{group}", [f"reader-{group}-{number}" for number in range(member_count)])
    columns = world.lay_out()
    assert len(columns.consumers) == group_count * member_count + 3
    assert not any(first.overlaps(second) for first, second in combinations(columns.consumers.values(), 2))
    assert min(text.font.size for text in world.texts().values()) >= 11


def test_a_member_in_one_line_keeps_its_partitions() -> None:
    world = World(height=300)
    world.set_group("demo-billing", ["demo-consumer-1", "demo-consumer-2"])
    world.set_group("demo-analytics", ["demo-reader"])
    assert {"P0–2", "P0,2", "P1"} <= world.texts().keys()


def test_the_placeholder_of_the_consumers_stays_in_a_narrow_view() -> None:
    world = World()
    world.state = world.state._replace(width=825)
    assert max(text.box.right for text in world.texts(TopicScene(TOPIC)).values()) <= world.state.width
