"""Tests for the Flow tab with a real cluster and real clients."""

import json
import os
import re
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path
from random import Random

import pytest
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, OffsetSpec
from PySide6.QtCore import QSettings, Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from kafkalab import Lab
from kafkalab.analysis.log_cells import VALUE_BYTES_MAX
from kafkalab.analysis.recording.file import open_recording
from kafkalab.records.formats import FormatChoice, FormatKind, open_format
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.features.flow.marks import marks_of
from kafkalab.ui.features.flow.replica_rows import GRAB_PIN
from kafkalab.ui.features.flow.timetable import Timetable
from kafkalab.ui.features.flow.topic_view import TopicView
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.log_view.lanes import record_words
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.flow import show_flow
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.widgets.figures.shapes import GROUP_COLOR, Box, Text
from tests.support.window.flow_samples import click_on, texts_of
from tests.support.window.live_window import LiveWindow, live
from tests.support.window.pictures import flow_of

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.expects_warnings]

SEED = int(os.environ.get("KAFKALAB_TRUTH_SEED", "1"))
CONFIG = {
    "broker.heartbeat.interval.ms": 300,
    "offsets.topic.num.partitions": 1,
    "group.initial.rebalance.delay.ms": 0,
}


@pytest.fixture
def session_timeout_ms() -> int:
    """A session timeout long enough that brokers are never fenced, even on a busy machine. Tests that inject faults override this
    fixture.
    """
    return 3_600_000


@pytest.fixture
def window_lab(session_timeout_ms: int) -> Iterator[Lab]:
    config = {**CONFIG, "broker.session.timeout.ms": session_timeout_ms}
    with Lab(brokers=3, controllers=1, port=0, config=config, identify_processes=False) as lab:
        yield lab


def config_of(lab: Lab, client_id: str) -> dict[str, object]:
    return {"bootstrap.servers": lab.bootstrap_servers, "client.id": client_id, "log_level": 0, "reconnect.backoff.max.ms": 300}


def subscribe(lab: Lab, topic: str, client_id: str) -> Consumer:
    config = {"group.id": f"{topic}-readers", "auto.offset.reset": "earliest", "auto.commit.interval.ms": 300, "heartbeat.interval.ms": 300}
    consumer = Consumer(config_of(lab, client_id) | config)
    consumer.subscribe([topic])
    return consumer


def write_batch(lab: Lab, topic: str, keys: list[str], acks: str = "all") -> None:
    producer = Producer(config_of(lab, "shop") | {"linger.ms": 10_000, "acks": acks})
    producer.list_topics(topic, 60)
    for key in keys:
        producer.produce(topic, key=key, value="tea")
    assert producer.flush(60) == 0


def steps_of(view: TopicView) -> list[str]:
    """Return the steps of the traced record, with each measured time replaced by T."""
    steps = () if view.source.journey is None else view.source.journey.steps
    return [re.sub(r"[\d.,]+ m?s\b", "T", "; ".join(step.details)) for step in steps]


def test_a_sent_record_is_followed_to_its_commit(live: LiveWindow) -> None:
    lab, view = live.lab, flow_of(live.window).topic_page.view
    lab.create_topic("coffee", partitions=1, replication_factor=3)
    page = show_flow(live.context, "coffee")
    with closing(subscribe(lab, "coffee", "billing-1")) as consumer:
        # The member is shown before it has partitions. It starts fetching only after a poll has accepted them.
        live.wait(lambda: not consumer.poll(0) and consumer.assignment() and "billing-1" in texts_of(view))
        assert not page.follow_newest()
        for offset, key in enumerate(("ann", "bob")):
            page.prefill(key, "2 coffees")
            QTest.keyClick(view.form.value, Qt.Key.Key_Return)
            live.wait(lambda offset=offset: page.followed == (0, offset))
        leader = live.context.cluster.partition("coffee", 0).leader
        followers = ", ".join(str(node_id) for node_id in (1, 2, 3) if node_id != leader)
        expected = [
            "by you",
            f"on broker {leader} · T",
            f"now on brokers {followers}; entire ISR · T",
            "acks=all · T",
            "by billing-1 · T",
        ]
        live.wait(lambda: steps_of(view) == [*expected, "not yet"])
        live.wait(lambda: not consumer.poll(0) and steps_of(view) == [*expected, "by coffee-readers · T"])
        live.wait(lambda: texts_of(view).count("1  bob") == 3)
        request = lab.requests("Produce", topic="coffee")[-1]
        assert view.feed.trace.writes[-1].acknowledged_ms == request.at_ms + request.latency_ms
        replayed = [mark.route for mark in view.source.journey.replay_marks()]
        assert [route.kind for route in replayed] == ["write", "replicate", "replicate", "write", "read"]
        assert set(replayed) <= view.drawing.arrows.keys()

        write_batch(lab, "coffee", ["eve", "joe", "kim"], acks="0")
        live.wait(lambda: live.context.cluster.partition("coffee", 0).high_watermark == 5)
        advances = list(live.context.cluster.advances.of("coffee"))
        live.wait(lambda: "4  kim" in texts_of(view))
        click_on(view, "offset 3\njoe: tea")
        live.wait(lambda: {"by shop; in a batch of 3", "not requested (acks=0)"} <= set(steps_of(view)))
        table = Timetable(live.context.cluster.partition("coffee", 0), advances, view.feed.transfers, 0)
        marks = marks_of([table], view.source.scene.groups, live.context.cluster, 0)
        written, read = (mark for mark in marks if mark.label == "3 records")
        assert (written.route.kind, read.route.kind) == ("write", "read") and written.end_ms <= read.start_ms
        QTest.keyClick(view, Qt.Key.Key_Escape)
        assert page.followed is None


def test_values_are_decoded_with_the_formats_of_the_records_tab(live: LiveWindow, tmp_path: Path) -> None:
    lab, view = live.lab, flow_of(live.window).topic_page.view
    lab.create_topic("orders", partitions=1)
    schema = tmp_path / "order.avsc"
    fields = [{"name": "id", "type": "int"}, {"name": "note", "type": "string"}]
    schema.write_text(json.dumps({"type": "record", "name": "Order", "fields": fields}), encoding="utf-8")
    avro = FormatChoice(FormatKind.AVRO, str(schema))

    def write(number: int) -> None:
        # The value is longer than what a cell keeps of it.
        value = open_format(avro).encode(json.dumps({"id": number, "note": "x" * 2 * VALUE_BYTES_MAX}))
        producer = Producer(config_of(lab, "shop"))
        producer.produce("orders", key=number.to_bytes(8), value=value)
        assert producer.flush(60) == 0

    def shown() -> list[str]:
        return [record_words(record).replace(" ", "")[:12] for row in view.source.scene.rows if row.is_leader for record in row.records]

    # The first record can only be read from the log, and the second is found in its Produce request.
    write(100)
    lab.clear_requests()
    write(101)
    show_flow(live.context, "orders")
    live.wait(lambda: [words[:4] for words in shown()] == ["100:", "101:"])
    assert not any('"id"' in words for words in shown())
    formats_of(live.context).remember("orders", "value", avro)
    live.wait(lambda: shown() == ['100:{"id":10', '101:{"id":10'])


def test_a_recording_shows_keys_in_flow_and_in_the_log_view(qtbot: QtBot, tmp_path: Path) -> None:
    path = tmp_path / "run.kafkalab"
    with Lab(brokers=1, controllers=1, port=0, record=path, identify_processes=False) as lab:
        lab.create_topic("prices", partitions=1, replication_factor=1)
        write_batch(lab, "prices", ["fig", "pear"])
        lab.flush_telemetry()
    opened = RecordingWindow(path, open_recording(path), QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    window, wait = opened.window, partial(qtbot.waitUntil, timeout=60_000)
    window.resize(1366, 768)
    try:
        page, view = show_flow(window.context, "prices"), flow_of(window).topic_page.view
        wait(lambda: {"0  fig", "1  pear", "tea"} <= set(texts_of(view)))
        assert not view.form.isVisible()
        page.follow(0, 1)
        assert steps_of(view)[:2] == ["by shop; in a batch of 2", "on broker 1 · T"]
        show_log(window.context, "prices", 0)
        picture = window.context.content(TOPIC, "partitions").picture
        wait(lambda: [cell.key for lane in picture.lanes for cell in lane.cells.values()] == [b"fig", b"pear"])
    finally:
        window.finish_closing()


def drawn_facts(view: TopicView) -> set[tuple[object, ...]]:
    """Extract the diagram's content using only what a user can see: the text, and the endpoints of the arrows."""
    drawing = view.drawing
    texts = sorted((figure for figure in drawing.figures if isinstance(figure, Text)), key=lambda text: (text.box.y, text.box.x))

    def texts_in(box: Box) -> list[str]:
        return [text.text for text in texts if box.overlaps(text.box.line(text.box.middle, 1))]

    labels = {target.link: target.box for target in drawing.targets if target.description.startswith("Partition")}
    log_ends = {target.link: target.box for target in drawing.targets if target.description.startswith("Log end offset")}
    facts: set[tuple[object, ...]] = set()
    for link, strip in log_ends.items():
        status = texts_in(labels[link])[-1]
        if status.endswith(("★ leader", " in ISR")):
            facts.add(("in ISR", link.partition, link.node_id, int(texts_in(strip)[0])))
        if status == "★ leader":
            facts.add(("leader", link.partition, link.node_id))
        for arrow in drawing.arrows.values():
            start, end = arrow.points
            if arrow.color == "accent" and strip.y < end[1] < strip.bottom:
                facts.add(("written", link.partition, link.node_id))
            elif arrow.color.startswith(GROUP_COLOR) and strip.y < start[1] < strip.bottom:
                card = next(target.box for target in drawing.targets if target.box.overlaps(Box(*end, 1, 0)))
                facts.add(("read", link.partition, link.node_id, texts_in(card)[0]))
    for target in drawing.targets:
        if target.action is not None and target.action.action == GRAB_PIN:
            label = next(text for text in texts_in(target.box.inset(-10)) if "readers" in text)
            facts.add(("committed", target.link.partition, int(label.split()[-1])))
        elif target.link.kind is LinkKind.GROUP:
            facts |= {("group", text) for text in texts_in(target.box) if text.startswith("lag ")}
    return facts


def admin_facts(address: str, topic: str) -> set[tuple[object, ...]]:
    admin, group = AdminClient({"bootstrap.servers": address, "log_level": 0}), f"{topic}-readers"
    partitions = admin.list_topics(topic, 5).topics[topic].partitions
    latest = admin.list_offsets({TopicPartition(topic, number): OffsetSpec.latest() for number in partitions}, request_timeout=5)
    ends = {key.partition: future.result().offset for key, future in latest.items()}
    offsets = admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)], request_timeout=5)[group].result()
    lags = {position.partition: ends[position.partition] - position.offset for position in offsets.topic_partitions}
    facts: set[tuple[object, ...]] = set()
    for number, partition in partitions.items():
        facts |= {("leader", number, partition.leader), ("written", number, partition.leader)}
        facts |= {("in ISR", number, node_id, ends[number]) for node_id in partition.isrs}
    for member in admin.describe_consumer_groups([group], request_timeout=5)[group].result().members:
        owned = [assigned.partition for assigned in member.assignment.topic_partitions]
        facts |= {("read", number, partitions[number].leader, member.client_id) for number in owned}
    facts |= {("committed", position.partition, position.offset) for position in offsets.topic_partitions}
    facts.add(("group", f"lag {sum(lags.values())}"))
    return facts


@pytest.mark.parametrize("session_timeout_ms", [3_000])
@pytest.mark.parametrize("faults", [1, pytest.param(8, marks=[pytest.mark.thorough, pytest.mark.timeout(900)])])
@pytest.mark.real_timeouts
def test_the_diagram_agrees_with_the_admin_api_under_random_faults(live: LiveWindow, faults: int) -> None:
    lab, rng, topic, view = live.lab, Random(SEED), f"orders-{faults}", flow_of(live.window).topic_page.view
    lab.create_topic(topic, partitions=3, replication_factor=3)
    show_flow(live.context, topic)
    addresses = {node.node_id: node.address for node in live.context.cluster.brokers}
    producer = Producer(config_of(lab, "shop") | {"topic.metadata.refresh.interval.ms": 500, "socket.timeout.ms": 3_000})
    config = {"group.id": f"{topic}-readers", "enable.auto.commit": False, "heartbeat.interval.ms": 300}
    consumers = [Consumer(config_of(lab, f"reader-{number}") | config) for number in (1, 2)]
    consumers[0].commit(offsets=[TopicPartition(topic, number, 0) for number in range(3)], asynchronous=False)

    def disagreement(healthy: set[int]) -> str:
        for consumer in consumers:
            consumer.consume(100, 0)
        if producer.flush(0):
            return "the producer has unacknowledged records"
        drawn = drawn_facts(view)
        isr, readers = ([fact for fact in drawn if fact[0] == kind] for kind in ("in ISR", "read"))
        if sorted(fact[2] for fact in isr) != sorted([*healthy] * 3) or len(readers) != 3:
            return f"the diagram has not settled on brokers {healthy}: {texts_of(view)}"
        try:
            reported = admin_facts(addresses[min(healthy)], topic)
        except KafkaException as error:
            return f"the admin client failed: {error}"
        return "" if drawn == reported else f"only drawn: {drawn - reported}, only reported: {reported - drawn}"

    def wait_for_agreement(healthy: set[int]) -> None:
        for _ in range(rng.randint(3, 9)):
            producer.produce(topic, value="tea", partition=rng.randrange(3))
        try:
            live.wait(lambda: not disagreement(healthy), 120)
        except AssertionError as timeout:
            timeout.add_note(disagreement(healthy))
            raise

    with closing(consumers[0]), closing(consumers[1]):
        for consumer in consumers:
            consumer.subscribe([topic])
        wait_for_agreement({1, 2, 3})
        for _ in range(faults):
            damage, repair = rng.choice(
                [(lab.kill, lab.restart), (lab.stop, lab.restart), (lab.pause, lab.resume), (lab.isolate, lab.heal)]
            )
            damage(node_id := rng.randint(1, 3))
            wait_for_agreement({1, 2, 3} - {node_id})
            repair(node_id)
            wait_for_agreement({1, 2, 3})


def test_a_recreated_topic_does_not_show_the_deleted_topics_records(live: LiveWindow) -> None:
    lab = live.lab
    view = flow_of(live.window).topic_page.view
    lab.create_topic("coffee", partitions=1, replication_factor=1)
    write_batch(lab, "coffee", ["old"])
    show_flow(live.context, "coffee")
    live.wait(lambda: view.feed.transfers.writes)
    lab.delete_topic("coffee")
    live.wait(lambda: "coffee" not in live.context.cluster.topics)
    lab.create_topic("coffee", partitions=1, replication_factor=1)
    write_batch(lab, "coffee", ["new"])

    def keys() -> list[bytes | None]:
        return [content.key for write in view.feed.transfers.writes for content in write.contents.values()]

    live.wait(lambda: b"new" in keys())
    assert keys() == [b"new"]
