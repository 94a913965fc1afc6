"""Tests for the writers and readers of a traced record, using the brokers' reports for one partition."""

from typing import Any

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.analysis.ledger import ledger as core
from kafkalab.analysis.ledger.passages import VISITS_KEPT_MS
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary
from kafkalab.analysis.telemetry.drops import EXPIRED_WINDOW, NULL_KEY, DroppedRecord, Drops
from kafkalab.analysis.telemetry.evidence import CodeLocation, ExceptionSummary, OffsetRange, PrintedException, RecordPosition
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey, FindingsLevel, SkippedRange, SkippedRecords
from kafkalab.analysis.trace.activity import with_activity
from kafkalab.analysis.trace.failures import with_failures
from kafkalab.analysis.trace.ordering import in_time_order
from kafkalab.analysis.trace.results import Trace, TracedException, TracedReader, TracedRecord, TraceSubject
from kafkalab.analysis.trace.wording import reader_words, trace_lines
from kafkalab.engine.telemetry.ledger_reports import Given, WrittenRuns
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupMemberLevel, GroupOffsetKey, GroupOffsetLevel
from kafkalab.engine.telemetry.share import InFlightKey, InFlightLevel, RangeInFlight, Setback
from tests.unit.analysis.ledger.test_ledger import PLACE, Brokers


def traced(brokers: Brokers, offset: int, epoch: int = 0, levels: Any = None, **fields: Any) -> TracedRecord:
    trace = Trace(TraceSubject(), (TracedRecord("orders", 0, offset, leader_epoch=epoch, **fields),))
    return with_activity(trace, levels or {}, brokers.ledger.passages("orders", 0, [(offset, epoch)])).records[0]


def states(brokers: Brokers, *offsets: int, levels: Any = None) -> list[str]:
    return [reader.state for offset in offsets for reader in traced(brokers, offset, levels=levels).readers]


@pytest.fixture
def brokers() -> Brokers:
    brokers = Brokers()
    brokers.write(0, 50)
    return brokers


def test_a_record_is_fetched_and_then_committed(brokers: Brokers) -> None:
    brokers.write(50, 60, client="import")
    brokers.ask(0)
    brokers.give(0, 20)
    brokers.ask(10, is_commit=True)
    assert [(record.writer, record.written_ms) for record in (traced(brokers, 49), traced(brokers, 50))] == [("shop", 0), ("import", 1)]
    assert traced(brokers, 9).readers == (TracedReader("app", "billing", "committed", 3, 4, 1),)
    assert states(brokers, 10, 19, 20) == ["fetched", "fetched", "not-fetched"]
    brokers.give(10, 20)
    assert traced(brokers, 10).readers == (TracedReader("app", "billing", "fetched", 3, None, 2),)


def test_without_a_ledger_a_reader_is_named_by_its_group() -> None:
    member = GroupMemberLevel(member_id="a", instance_id=None, client_id="rdkafka", client_host="", assignment=(("orders", 0),))
    group = GroupLevel(
        coordinator_id=1, state="Stable", generation=1, protocol_type="consumer", protocol="", leader_id="", members=(member,)
    )
    trace = with_activity(Trace(TraceSubject(), (TracedRecord("orders", 0, 3),)), {GroupKey("billing"): group})
    assert [reader.name for reader in trace.records[0].readers] == ["billing"]


def test_records_before_the_start_and_in_a_jump_are_skipped(brokers: Brokers) -> None:
    brokers.ask(-1)
    brokers.give(5, 10)
    brokers.give(20, 30)
    brokers.ask(40, is_commit=True)
    assert states(brokers, 4, 5, 15, 25, 35, 40) == ["skipped", "committed", "skipped", "committed", "skipped", "not-fetched"]


def test_a_consumer_that_waits_at_the_end_has_skipped_the_earlier_records(brokers: Brokers) -> None:
    brokers.ask(-1)
    brokers.report(started=[Given(brokers.now_ms, (1, 1, 0.0), PLACE, "app", -1, 50, 50, 50, brokers.now_ms, brokers.now_ms)])
    assert states(brokers, 49) == ["skipped"]


def test_a_consumer_without_a_group_is_listed_once_it_has_the_record(brokers: Brokers) -> None:
    brokers.give(0, 10, client="tail")
    assert traced(brokers, 9).readers == (TracedReader("tail", "", "fetched", 1, None, 1),)
    assert traced(brokers, 10).readers == ()


@pytest.mark.parametrize("blindness", ["gap", "clear", "shared client id"])
def test_unknown_fetches_are_not_reported_as_missing(brokers: Brokers, blindness: str) -> None:
    brokers.ask(0)
    if blindness == "gap":
        brokers.report(has_gap=True)
    elif blindness == "clear":
        brokers.ledger.clear()
    else:
        brokers.ask(0, "audit")
        brokers.give(0, 20)
    levels = {GroupOffsetKey("billing", "orders", 0): GroupOffsetLevel(offset=10, leader_epoch=0, metadata="", commit_ms=0)}
    billing = [reader for offset in (9, 10) for reader in traced(brokers, offset, levels=levels).readers if reader.group == "billing"]
    assert [(reader.state, reader.fetch_count) for reader in billing] == [("committed", 0), ("uncommitted", 0)]


def test_a_lost_record_is_not_confused_with_the_one_that_replaced_it(brokers: Brokers) -> None:
    brokers.ask(0)
    brokers.give(0, 50)
    brokers.lead(2, 1, [(0, 0)], 40)
    brokers.write(40, 45, epoch=1, node=2, client="import")
    kept, lost, new = traced(brokers, 39), traced(brokers, 40), traced(brokers, 40, epoch=1)
    assert [(record.is_lost, record.writer, record.readers[0].state) for record in (kept, lost, new)] == [
        (False, "shop", "fetched"),
        (True, "shop", "fetched"),
        (False, "import", "not-fetched"),
    ]


@pytest.mark.parametrize("has_new_leader", [False, True])
def test_the_time_of_an_idempotent_retry_is_not_the_time_of_the_write(brokers: Brokers, has_new_leader: bool) -> None:
    if has_new_leader:
        brokers.lead(2, 1, [(0, 0)], 60)
    else:
        brokers.give(0, 60)
    brokers.now_ms += 9_000
    brokers.write(50, 60, epoch=int(has_new_leader))
    assert (traced(brokers, 50).writer, traced(brokers, 50).written_ms) == ("shop", None)


def test_a_timestamp_refines_the_time_of_a_write_only_if_it_is_possible(brokers: Brokers) -> None:
    brokers.report(written=[WrittenRuns(PLACE, 0, "shop", 1, False, [50, 60, 1_000], 1_900)])
    assert [traced(brokers, 55, timestamp_ms=at_ms).written_ms for at_ms in (5, 1_800, 2_000)] == [1_000, 1_800, 1_000]


def test_an_aborted_record_lists_only_those_who_received_it(brokers: Brokers) -> None:
    brokers.ask(0)
    brokers.give(0, 20, holes=[(5, 6)])
    brokers.ask(0, "audit", "auditor")
    brokers.give(0, 20, client="auditor", connection=2)
    assert [reader.group for reader in traced(brokers, 5, transaction="aborted").readers] == ["audit"]


def test_a_share_group_finishes_records_one_by_one(brokers: Brokers) -> None:
    brokers.give(2, 8, share_group="workers")
    level = InFlightLevel(
        leader_epoch=0,
        start_offset=4,
        end_offset=8,
        lock_duration_ms=1,
        delivery_limit=5,
        ranges=(RangeInFlight(4, 4, "acquired", 1), RangeInFlight(5, 7, "acknowledged", 1)),
        given_up=(Setback(0, 3, 3, "rejected", 1, "app", True),),
    )
    found = states(brokers, 1, 2, 3, 4, 5, 8, levels={InFlightKey(1, "workers", "orders", 0): level})
    assert found == ["skipped", "committed", "archived", "fetched", "committed", "not-fetched"]


def test_old_times_are_dropped_but_writers_and_states_remain(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(core, "PARTITION_VISITS_MAX", 40)
    monkeypatch.setattr(core, "STREAM_SPANS_MAX", 64)
    brokers = Brokers()
    brokers.ask(0)
    for offset in range(300):
        brokers.write(offset, offset + 1)
        brokers.give(offset, offset + 1)
        brokers.ask(offset + 1, is_commit=True)
    old, new = traced(brokers, 3), traced(brokers, 299)
    assert (old.writer, old.written_ms, old.readers) == ("shop", None, (TracedReader("app", "billing", "committed", None, None, 1),))
    assert (new.written_ms, new.readers[0].fetched_ms, new.readers[0].committed_ms) == (898, 899, 900)
    brokers.give(3, 4)
    assert traced(brokers, 3).readers[0].fetched_ms is None, "the second fetch is not the first"


def test_times_expire_with_age_unless_they_are_among_the_newest() -> None:
    brokers = Brokers()
    brokers.ask(0)
    brokers.write(0, 1_201)
    for offset in range(1_200):
        brokers.give(offset, offset + 1)
    assert traced(brokers, 0).readers[0].fetched_ms is not None
    brokers.now_ms += VISITS_KEPT_MS
    brokers.give(1_200, 1_201)
    old, newer = traced(brokers, 0).readers[0], traced(brokers, 300).readers[0]
    assert (old.state, old.fetched_ms, newer.fetched_ms) == ("fetched", None, 302)


def test_the_writer_of_an_old_record_is_not_guessed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(core, "STREAM_SPANS_MAX", 64)
    brokers, writers = Brokers(), ["shop", "import"] * 200
    for offset, writer in enumerate(writers):
        brokers.write(offset, offset + 1, client=writer)
    found = [traced(brokers, offset).writer for offset in range(len(writers))]
    assert all(name in ("", writer) for name, writer in zip(found, writers, strict=True))
    assert "" in found and found[-20:] == writers[-20:]


def failing_order() -> list[TracedRecord]:
    """An order whose retry record and dead letter both name only the original, and have its timestamp."""
    origin = Origin("orders", 0, 5)
    letter = DeadLetter("Spring Kafka", "java.lang.ArithmeticException", "/ by zero", origin, origin, "billing", False, frozenset())
    billing, audit = TracedReader("billing.py", "billing", "committed", 9, 12, 1), TracedReader("audit.py", "audit", "committed", 19, 30, 1)
    retrying = billing._replace(group="billing-retry")
    return [
        TracedRecord(*origin, 5, key="ORD-1", value="two\nlines", writer="shop.py", written_ms=8, readers=(audit, billing)),
        TracedRecord("audited", 0, 0, 5, writer="audit.py", written_ms=6),
        TracedRecord("orders-retry", 0, 0, 5, dead_letter=letter._replace(is_retry=True), writer="billing.py", readers=(retrying,)),
        TracedRecord("orders-dlt", 0, 0, 5, dead_letter=letter, writer="billing.py", written_ms=2_500),
    ]


def test_a_record_precedes_what_its_readers_wrote_although_the_times_are_rough() -> None:
    ordered = in_time_order(failing_order())
    assert [(record.topic, record.at_ms) for record in ordered] == [
        ("orders", 5),
        ("orders-retry", 5),
        ("audited", 6),
        ("orders-dlt", 2_500),
    ]


def test_each_attempt_links_to_the_next() -> None:
    readers = [reader for record in with_failures(failing_order()) for reader in record.readers]
    assert [(reader.group, reader.state, reader.sent_to and reader.sent_to.topic) for reader in readers] == [
        ("audit", "committed", None),
        ("billing", "retried", "orders-retry"),
        ("billing-retry", "dead-lettered", "orders-dlt"),
    ]


def test_a_reader_has_not_failed_on_a_record_that_replaced_the_original() -> None:
    order, _, _, letter = failing_order()
    marked, _ = with_failures([order, letter._replace(replaced_originals=(order.position,))])
    assert [reader.state for reader in marked.readers] == ["committed", "committed"]


def test_the_text_of_a_trace(snapshot: SnapshotAssertion) -> None:
    readers = (
        TracedReader("", "a", "uncommitted"),
        TracedReader("b.py", "b", "not-fetched", status="stopped"),
        TracedReader("c.py", "c", "fetched", fetch_count=10),
        TracedReader("d.py", "", "fetched", fetch_count=1),
        TracedReader("e.py", "e", "skipped"),
    )
    marked = [
        TracedRecord("mail", 0, 1, 3_000, readers=readers),
        TracedRecord("mail", 0, 2, 3_000, transaction="aborted"),
        TracedRecord("mail", 0, 3, 3_000, is_lost=True),
    ]
    trace = Trace(TraceSubject("ORD-1"), (*with_failures(in_time_order(failing_order())), *marked), 9, is_truncated=True)
    assert "\n".join(trace_lines(trace)) == snapshot


def test_the_first_dead_letter_gives_the_time_of_the_failure() -> None:
    original, *_, letter = failing_order()
    reader = with_failures([original, letter, letter._replace(offset=1, writer="KafkaLab", written_ms=219_000)])[0].readers[1]
    assert (reader.sent_to, reader.failed_ms) == (letter.position, 2_500)


def test_records_sent_from_the_app_are_written_by_kafkalab(brokers: Brokers) -> None:
    brokers.write(50, 51, client="kafkalab-window-writer")
    assert traced(brokers, 50).writer == "KafkaLab"


@pytest.mark.parametrize(
    ("changes", "is_named"),
    [
        ({}, True),
        ({"first_ms": 1_000}, False),
        ({"first_ms": 1_000, "partition": 0, "offset": 9}, True),
        ({"partition": 0, "offset": 8}, False),
        ({"topic": "other"}, False),
        ({"group": "other"}, False),
        ({"application": "other"}, False),
        ({"severity": "hint"}, False),
        ({"is_resolved": True}, False),
        ({"kind": "dead-lettered"}, False),
        ({"first_ms": 10**15, "candidates": (OffsetRange("orders", 0, 8, 12),)}, True),
        ({"candidates": (OffsetRange("orders", 0, 10, 12),)}, False),
    ],
)
def test_a_reader_names_only_a_warning_that_covers_its_fetch(brokers: Brokers, changes: dict[str, Any], is_named: bool) -> None:
    brokers.ask(0)
    brokers.give(0, 20)
    fields: dict[str, Any] = dict.fromkeys(("text", "advice", "setting", "library", "subject"), "")
    fields |= {"kind": "stopped-writing", "title": "Stopped writing", "severity": "warning", "client_id": "app", "application": "app"}
    fields |= {
        "group": "billing",
        "topic": "orders",
        "first_ms": 0,
        "last_ms": 2_000,
        "is_resolved": False,
        "request_ids": (),
        "action": None,
    }
    levels = {FindingsKey(): FindingsLevel(findings=(Finding(**fields | changes),))}
    assert [reader.warning for reader in traced(brokers, 9, levels=levels).readers] == ["Stopped writing" if is_named else ""]


@pytest.mark.parametrize(
    ("offset", "changes", "is_named"),
    [(4, {}, True), (5, {}, False), (4, {"group": "audit"}, False), (4, {"topic": "other"}, False)],
)
def test_a_reader_says_why_it_skipped_a_record(brokers: Brokers, offset: int, changes: dict[str, Any], is_named: bool) -> None:
    brokers.ask(-1)
    brokers.give(5, 10)
    fields: dict[str, Any] = dict.fromkeys(("text", "advice", "setting", "library", "subject"), "")
    fields |= {"kind": "began-at-end", "title": "Started late", "severity": "hint", "client_id": "app", "request_ids": (), "action": None}
    fields |= {"group": "billing", "topic": "orders", "first_ms": 0, "last_ms": 0, "is_resolved": True}
    finding = Finding(**fields | changes, skipped=SkippedRecords("id", 5, (SkippedRange(0, 0, 5),), 0))
    record = traced(brokers, offset, levels={FindingsKey(): FindingsLevel(findings=(finding,))})
    (reader,) = record.readers
    assert (reader.skip_reason == finding.title) is is_named
    assert (finding.title in reader_words(record, reader)) is is_named


@pytest.mark.parametrize(
    ("offset", "fields", "readers"),
    [
        (4, {}, (TracedReader("tail.py", "", "skipped", skip_reason="No group"),)),
        (5, {}, ()),
        (4, {"transaction": "aborted"}, ()),
    ],
)
def test_a_reader_without_a_group_is_listed_where_it_skipped(brokers: Brokers, offset: int, fields: dict[str, Any], readers: Any) -> None:
    facts: dict[str, Any] = dict.fromkeys(("text", "advice", "setting", "library", "subject", "group"), "")
    facts |= {
        "kind": "restart-skips-records",
        "title": "No group",
        "severity": "hint",
        "client_id": "app",
        "request_ids": (),
        "action": None,
    }
    facts |= {"application": "tail.py", "topic": "orders", "first_ms": 0, "last_ms": 0, "is_resolved": True}
    finding = Finding(**facts, skipped=SkippedRecords("id", 3, (SkippedRange(0, 2, 5),), 0))
    assert traced(brokers, offset, levels={FindingsKey(): FindingsLevel(findings=(finding,))}, **fields).readers == readers


def test_only_a_late_commit_gives_its_delay(snapshot: SnapshotAssertion) -> None:
    record = TracedRecord("orders", 0, 0, written_ms=0)
    assert [f"{reader_words(record, TracedReader('app', 'g', 'committed', 2, at_ms, 1)):s}" for at_ms in (5_100, 73_002)] == snapshot


def test_after_a_commit_that_moves_back_the_next_commit_gives_the_time(brokers: Brokers) -> None:
    brokers.ask(0)
    brokers.give(0, 20)
    brokers.ask(10, is_commit=True)
    brokers.ask(5, is_commit=True)
    assert states(brokers, 4, 5) == ["committed", "fetched"]
    in_transaction = {GroupOffsetKey("billing", "orders", 0): GroupOffsetLevel(offset=10, leader_epoch=0, metadata="", commit_ms=0)}
    assert traced(brokers, 5, levels=in_transaction).readers[0].committed_ms is None
    again_ms = brokers.now_ms
    brokers.ask(10, is_commit=True)
    assert traced(brokers, 5).readers[0].committed_ms == again_ms


def test_groups_that_cannot_be_told_apart_may_both_have_fetched_a_record(brokers: Brokers) -> None:
    groups = ("audit", "billing")
    for group in groups:
        brokers.ask(-1, group)
    for connection in (1, 2):
        brokers.give(0, 20, connection=connection)
    levels = {GroupOffsetKey(group, "orders", 0): GroupOffsetLevel(offset=5, leader_epoch=0, metadata="", commit_ms=0) for group in groups}
    assert states(brokers, 10, levels=levels) == ["uncommitted", "uncommitted"]


@pytest.mark.parametrize(("is_certain", "status"), [(True, "stuck"), (False, None)])
def test_only_a_certain_status_explains_a_missing_fetch(brokers: Brokers, is_certain: bool, status: str | None) -> None:
    brokers.ask(0)
    brokers.give(0, 20)
    levels = {ApplicationKey("app"): ApplicationSummary(name="app", status="stuck", is_certain=is_certain)}
    assert traced(brokers, 30, levels=levels).readers[0].status == status


def test_a_reader_has_the_exception_that_it_printed_for_the_record(brokers: Brokers, snapshot: SnapshotAssertion) -> None:
    brokers.ask(0)
    brokers.give(0, 20)
    earlier, latest, possible = (RecordPosition("orders", 0, offset) for offset in (3, 7, 8))
    printed = PrintedException("KeyError", "'CHF'", "python", CodeLocation("/app/main.py", 42))
    exception = ExceptionSummary(printed, 2, 5, 9, matching=(latest, possible), record=latest, records=(earlier, latest, possible))
    exception = exception._replace(proven_records=(earlier, latest))
    levels = {ApplicationKey("app"): ApplicationSummary(name="app", exceptions=(exception,))}
    records = [traced(brokers, offset, levels=levels) for offset in (3, 7, 8, 9)]
    assert [record.readers[0].exception for record in records] == [
        TracedException("KeyError", "", "main.py:42", is_record_proven=True),
        TracedException("KeyError", "'CHF'", "main.py:42", is_record_proven=True),
        TracedException("KeyError", "", "main.py:42", is_record_proven=False),
        None,
    ]
    assert [f"{reader_words(record, record.readers[0]):s}" for record in records[1:3]] == snapshot


def test_a_suspicion_does_not_hide_the_exception_that_a_record_has_caused(brokers: Brokers) -> None:
    brokers.ask(0)
    brokers.give(0, 20)
    records = (RecordPosition("orders", 0, 3),)
    suspected = ExceptionSummary(PrintedException("KeyError", "", "python"), 1, 5, 9, records=records)
    proven = ExceptionSummary(PrintedException("ValueError", "", "python"), 1, 5, 9, records=records, proven_records=records)
    levels = {ApplicationKey("app"): ApplicationSummary(name="app", exceptions=(suspected, proven))}
    assert traced(brokers, 3, levels=levels).readers[0].exception.type == "ValueError"


@pytest.mark.parametrize(
    ("offset", "group", "logged_ms", "reason"),
    [(4, "billing", 5, NULL_KEY), (5, "billing", 5, ""), (4, "audit", 5, ""), (4, "billing", -1_000, "")],
    ids=["dropped", "another record", "another group", "fetched again since"],
)
def test_a_reader_says_why_it_dropped_a_record(brokers: Brokers, offset: int, group: str, logged_ms: int, reason: str) -> None:
    brokers.ask(0)
    brokers.give(0, 10)
    drops = Drops(NULL_KEY, 1, (DroppedRecord("orders", 0, 4, logged_ms=logged_ms),), group)
    record = traced(brokers, offset, levels={ApplicationKey("app"): ApplicationSummary(name="app", drops=(drops,))})
    (reader,) = record.readers
    assert reader.drop_reason == reason
    assert reader_words(record, reader).endswith("null key") is bool(reason)


def test_a_late_record_is_not_said_to_be_dropped_from_every_window(brokers: Brokers, snapshot) -> None:
    brokers.ask(0)
    brokers.give(0, 10)
    drops = Drops(EXPIRED_WINDOW, 1, (DroppedRecord("orders", 0, 4, logged_ms=5),), "billing")
    record = traced(brokers, 4, levels={ApplicationKey("app"): ApplicationSummary(name="app", drops=(drops,))})
    assert reader_words(record, record.readers[0]) == snapshot
