"""Tests that every event is logged with the same wording as in the timeline."""

import io
import logging
import re
import subprocess
import sys
from contextlib import closing
from typing import Any

import pytest
from confluent_kafka import Consumer, KafkaException
from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab import Lab
from kafkalab.analysis.telemetry.evidence import CodeLocation, ExceptionPrinted, PrintedException, StackSample
from kafkalab.analysis.telemetry.java import JavaState
from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted
from kafkalab.cluster.options import Isolation
from kafkalab.cluster.watchers import event_log
from kafkalab.cluster.watchers.event_log import PARTITION_LINES_MAX, EventLog
from kafkalab.common.processes.log_format import LineFormatter
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.migration import DriverState, MigrationStep
from kafkalab.engine.telemetry.rebalances import MemberStep
from kafkalab.engine.telemetry.rules import AppliedRule, Rule
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.ui.language import ENGLISH, use_language
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.annotations import written_types
from tests.support.fakes.logged_events import log_event
from tests.support.telemetry_classes import telemetry_classes
from tests.support.waiting import wait_for

FORGED = "a\n2030-01-01 00:00:00,000 ERROR b\r\x1b[2J\x85\u2028\u202e"
KINDS = sorted(telemetry_classes(ev.Event), key=lambda kind: kind.__name__)


def sample(kind: type[ev.Event], text: str = "word", **given: Any) -> Any:
    values = {
        "int": 3,
        "float": 3.0,
        "bool": True,
        "tuple[int, ...]": (1, 2),
        "Presence": "fenced",
        "Change": "added",
        "Outcome": "released",
        "MigrationStep": MigrationStep.CONVERT_BROKER,
        "JavaState": JavaState.FAILED,
        "DriverState": DriverState.DUAL_WRITE,
        "Rule": Rule(client=text, hold=True),
        "AppliedRule": AppliedRule(1, "hold", text),
        "ResourceKind": "group",
        "RunState": "exited",
        "PrintedException": PrintedException(text, text, "python"),
        "StackSample": StackSample(CodeLocation(text, 3)),
        "tuple[OutputLine, ...]": (OutputLine(3.0, text),),
        "tuple[SettingChange, ...]": (ev.SettingChange(text, text),),
        "tuple[OffsetMove, ...]": (ev.OffsetMove(text, 0, 2, 1),),
        "tuple[MemberStep, ...]": (MemberStep(text, "gone"),),
        "tuple[tuple[str, str], ...]": ((text, text),),
        "tuple[tuple[str, int], ...]": ((text, 1),),
    }
    return kind(**{name: values.get(written, text) for name, written in written_types(kind).items()} | given)


@pytest.mark.parametrize(("count", "words"), [(1, " 1 record removed"), (2, " 2 records removed")])
def test_a_compaction_counts_its_records(count: int, words: str, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG, "kafkalab")
    log_event(sample(ev.LogCompacted, records_dropped=count))
    assert caplog.messages[0].endswith(words)
    assert re.search(r"node \d+ compacted ", caplog.messages[0])


@pytest.mark.parametrize(
    ("start", "end", "new_end"), [(0, 9, 5), (90, 100, 10), (0, 0, 40)], ids=["diverged", "below the log start", "behind the leader"]
)
def test_a_truncation_counts_only_records_that_existed(start: int, end: int, new_end: int, caplog, snapshot) -> None:
    caplog.set_level(logging.DEBUG, "kafkalab")
    log_event(sample(ev.LogTruncated, old_start_offset=start, from_offset=end, to_offset=new_end))
    assert caplog.messages[0] == snapshot


@pytest.mark.exhaustive
@pytest.mark.expects_warnings
@pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.__name__)
@pytest.mark.parametrize("text", ["word", FORGED, "x" * 32_767], ids=["plain", "forged", "long"])
def test_every_event_is_one_line(kind: type[ev.Event], text: str, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG, "kafkalab")
    log_event(sample(kind, text))
    (line,) = caplog.messages
    assert line.startswith(f"[{kind.__name__} node=3] ") and line.isprintable() and len(line) < 5_000


@pytest.mark.expects_warnings
def test_the_timeline_has_the_words_of_the_log(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG, "kafkalab")
    compared = 0
    # The timeline quotes an exception's message, which must stay out of the log.
    for kind in set(KINDS) - {ExceptionPrinted}:
        model, event = ClusterModel(), sample(kind, new_leader=4) if kind is ev.PartitionChanged else sample(kind)
        model.expect_node(3, is_broker=True, is_controller=True)
        model.apply([event], {}, 0, 10.0)
        log_event(event)
        for row in model.timeline:
            assert row.headline in caplog.messages[-1]
            compared += 1
    assert compared > 30


def test_the_log_quotes_nothing_that_a_program_printed(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG, "kafkalab")
    log_event(sample(ExceptionPrinted, exception=PrintedException("KeyError", "secret", "python", text="secret")))
    log_event(sample(OutputPrinted, lines=(OutputLine(3.0, "secret"),)))
    assert len(caplog.messages) == 2
    assert "secret" not in caplog.text


def test_the_log_is_english_beside_a_korean_window(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab")
    event, model = sample(ev.TopicCreated, "orders", partitions=1_200), ClusterModel()
    use_language("ko")
    try:
        model.apply([event], {}, 0, 10.0)
        log_event(event)
        assert caplog.messages == ["[TopicCreated node=3] topic orders created: 1200 partitions × 3 replicas"]
    finally:
        use_language(ENGLISH)
    assert "토픽" in model.timeline[0].headline


def elect_many(log: EventLog) -> None:
    for topic, election, count in (("__consumer_offsets", "isr", 50), ("orders", "isr", 5_000), ("payments", "unclean", 1)):
        for number in range(count):
            log.write(sample(ev.PartitionChanged, topic=topic, partition=number, new_leader=2, election=election))


@pytest.mark.integration
@pytest.mark.parametrize("level", [logging.INFO, logging.DEBUG])
def test_thousands_of_partitions_are_counted(level: int, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(event_log, "BURST_S", 3_600)
    caplog.set_level(level, "kafkalab")
    with closing(EventLog(Voice(str))) as log:
        elect_many(log)
        log.write(sample(ev.TopicDeleted))
    if level == logging.DEBUG:
        assert len(caplog.messages) == 5_052
        return
    *shown, unclean, deleted, count = caplog.messages
    assert [sum(topic in line for line in shown) for topic in ("__consumer_offsets-", "orders-")] == [PARTITION_LINES_MAX] * 2
    assert "payments-0" in unclean and "records may be lost" in unclean and "deleted" in deleted
    assert count.startswith("[PartitionChanged] and 5030 more ")


@pytest.mark.integration
def test_the_summary_count_is_logged_without_another_event(caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(event_log, "BURST_S", 0.01)
    monkeypatch.setattr(event_log, "LINES_MAX", 0)
    caplog.set_level(logging.INFO, "kafkalab")
    with closing(EventLog(Voice(str))) as log:
        log.write(sample(ev.TopicDeleted))
        wait_for(lambda: "[TopicDeleted] and 1 more" in caplog.text, "the burst ends")


def test_polls_of_an_attached_cluster_are_logged_when_their_result_changes(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab")
    made, lost = ContactMade(at_ms=1, node_id=-1, cluster_id="c", gaps=()), ContactLost(at_ms=1, node_id=-1, cause="refused")
    with closing(EventLog(Voice(str, "kafka:9092"))) as log:
        for event in (made, made, lost, lost, made):
            log.write(event)
    connected = "[ContactMade] connected to kafka:9092: cluster id c"
    assert caplog.messages == [connected, "[ContactLost] no connection to kafka:9092: refused", connected]


def test_no_message_or_traceback_starts_a_line_of_its_own() -> None:
    logger, stream = logging.Logger("alone"), io.StringIO()
    handler = logging.StreamHandler(stream)
    handler.setFormatter(LineFormatter("%(levelname)s %(message)s"))
    logger.addHandler(handler)
    logger.error("client %s failed", FORGED + "주문", exc_info=ValueError(FORGED))
    first, *traceback = stream.getvalue().splitlines()
    assert first == r"ERROR client a\n2030-01-01 00:00:00,000 ERROR b\r\x1b[2J\x85\u2028\u202e주문 failed"
    assert traceback and all(line.startswith("  ") and line.isprintable() for line in traceback)


@pytest.mark.integration
@pytest.mark.parametrize(("isolation", "protocol"), [("thread", "classic"), ("process", "consumer")])
def test_a_cluster_logs_topics_and_groups_once(isolation: Isolation, protocol: str, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab")
    with Lab(brokers=1, controllers=1, isolation=isolation, config={"group.initial.rebalance.delay.ms": 0}) as lab:
        lab.create_topic("orders", partitions=2)
        admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers})
        with pytest.raises(KafkaException):
            admin.create_topics([NewTopic("wide", 1, 7)])["wide"].result(60)
        del admin
        with closing(Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": "billing", "group.protocol": protocol})) as consumer:
            consumer.subscribe(["orders"])
            wait_for(
                lambda: consumer.poll(0.1) is None and bool(consumer.assignment()) and "→ Stable" in caplog.text, "the group is stable"
            )
        lab.delete_topic("orders")
        wait_for(lambda: "→ Empty" in caplog.text and "topic orders deleted" in caplog.text, "the events arrive")
    for words in (
        "[NodeStarted node=1] broker 1 started",
        "topic orders created: 2 partitions × 1 replica",
        (
            "topic wide was requested by a client but cannot be created: INVALID_REPLICATION_FACTOR; Unable to replicate the "
            "partition 7 time(s)"
        ),
        "; Empty → ",
        "removed from group billing: ",
        "topic orders deleted",
        "broker 1 stopped",
    ):
        assert sum(words in line for line in caplog.messages) == 1, words
    assert "__kafkalab" not in caplog.text and "has no leader" not in caplog.text


@pytest.mark.integration
def test_a_lab_prints_nothing_and_loads_no_window() -> None:
    program = """
import sys
from kafkalab import Lab
with Lab(brokers=2, controllers=1) as lab:
    lab.create_topic("orders", partitions=2)
    lab.kill(2)
assert not [name for name in sys.modules if name.startswith(("kafkalab.ui", "PySide6"))]
"""
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")
