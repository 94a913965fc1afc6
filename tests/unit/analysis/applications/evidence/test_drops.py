"""Tests for the records that Kafka Streams drops: its log lines, its counters, and their findings."""

import json

import pytest

from kafkalab.analysis.applications.streams_evidence import RECORDS_MAX
from kafkalab.analysis.findings.diagnoses.dropped_records import DroppedRecords
from kafkalab.analysis.output.skipped_records import read_drop
from kafkalab.analysis.telemetry.drops import DroppedRecord, ExpiredWindow
from kafkalab.analysis.telemetry.runs import OutputLine, OutputPrinted
from kafkalab.engine.telemetry.client_reports import StreamsReport, SubtopologyDrops
from tests.unit.analysis.applications.evidence.test_exceptions import Program
from tests.unit.analysis.applications.test_client_reports import Reporter
from tests.unit.analysis.applications.test_crash_loop import restart
from tests.unit.analysis.applications.world import Log


def late(offset, window="[0,60000)"):
    return (
        f"WARN o.a.k.s.k.i.KStreamWindowAggregate - Skipping record for expired window. topic=[orders] partition=[0] offset=[{offset}] "
        f"timestamp=[5000] window={window} expiration=[60000] streamTime=[70000]"
    )


def keyless(offset, topic="orders"):
    return f"Skipping record due to null key. topic=[{topic}] partition=[0] offset=[{offset}]"


def log(world, *texts, omitted_bytes=0):
    lines = tuple(OutputLine(world.cluster.now_ms, text, omitted_bytes=omitted_bytes) for text in texts)
    world.event(OutputPrinted, node_id=-1, run_id="r1", lines=lines)
    world.run(1)


def count(world, drops, node_id=1):
    world.run(1, lambda: Reporter(world, node_id=node_id).push(streams=StreamsReport((SubtopologyDrops("0", drops),))))


def warnings(world):
    return [finding for finding in world.diagnoses[0].findings.values() if finding.is_warning and not finding.is_resolved]


@pytest.fixture
def streams(world):
    world.client_id = "billing-StreamThread-1-consumer"
    world.diagnoses.insert(0, DroppedRecords(world.cluster))
    world.join()
    world.work(3)
    world.cluster.applications.by_name["billing.py"].latest.is_seen_from_start = True
    return world


@pytest.fixture
def program(streams):
    return Program(streams)


@pytest.mark.parametrize(("line", "is_end_included"), [(late(2), False), (json.dumps({"message": late(2, "[0,60000]")}), True)])
def test_a_late_record_has_its_times(line, is_end_included):
    window = ExpiredWindow(0, 60_000, is_end_included, 60_000, 70_000)
    assert read_drop(line) == ("expired-window", DroppedRecord("orders", 0, 2, 5_000, window, operation="aggregate"))


@pytest.mark.parametrize(
    ("line", "drop"),
    [
        ("Skipping record for expired segment.", ("expired-in-store", None)),
        ("Skipping record due to null key. Topic, partition, and offset not known.", ("null-key", None)),
        ("Skipping record due to null key or value. topic=[null] partition=[-1] offset=[-1]", ("null-key-or-value", None)),
        ("Skipping record due to something new. topic=[a] partition=[1] offset=[2]", ("other", DroppedRecord("a", 1, 2))),
        ("Skipping record of a test customer.", None),
        pytest.param(keyless("9" * 5_000), ("null-key", None), id="huge offset"),
    ],
)
def test_other_lines(line, drop):
    assert read_drop(line) == drop


def test_each_reason_is_one_warning(streams, program, snapshot):
    log(streams, late(1), keyless(3))
    log(streams, late(2))
    assert {finding.subject: finding.offset for finding in warnings(streams)} == {"billing/expired-window": 2, "billing/null-key": 3}
    assert [*sorted(finding.text for finding in warnings(streams)), *streams.summary.lines] == snapshot


def test_a_record_that_misses_several_windows_counts_once(streams, program):
    log(streams, late(1, "[-30000,30000)"), late(1))
    (drops,) = streams.summary.drops
    assert drops.total == 1
    assert drops.records[0].window.start_ms == 0


def test_a_flood_keeps_the_latest_records_and_a_lower_bound(streams, program):
    log(streams, *map(keyless, range(RECORDS_MAX + 5)), omitted_bytes=1)
    (drops,) = streams.summary.drops
    assert drops.total == RECORDS_MAX + 5
    assert drops.records[0].offset == 5
    assert not drops.is_exact


def test_a_line_waits_until_its_topic_is_known_to_be_read(streams, program):
    log(streams, keyless(0, "customers"))
    assert not streams.summary.drops
    customers = Log(streams, "customers", 0)
    streams.join()
    streams.run(1, customers.process)
    assert [drops.total for drops in streams.summary.drops] == [1]


def test_the_lines_of_an_ordinary_consumer_are_ignored(working):
    Program(working)
    log(working, keyless(1))
    assert not working.summary.drops


def test_the_warning_lasts_as_long_as_the_instance(streams, program):
    log(streams, late(1))
    streams.run(70)
    assert warnings(streams)
    program.end(0)
    assert not warnings(streams)


def test_the_warning_ends_at_a_restart(streams, program, monkeypatch):
    log(streams, late(1))
    program.end(0)
    assert warnings(streams)
    restart(streams, monkeypatch, 5000)
    streams.run(1)
    assert not warnings(streams)


def test_counters_add_up_across_brokers(streams, snapshot):
    count(streams, 0)
    assert not warnings(streams)
    count(streams, 1)
    count(streams, 2)
    count(streams, 1, node_id=2)
    assert streams.summary.streams_reports[0].counters == (("0", 3),)
    assert [finding.text for finding in warnings(streams)] == snapshot


def test_the_log_replaces_the_counter(streams, program):
    count(streams, 1)
    log(streams, late(1))
    count(streams, 3)
    assert [finding.subject for finding in warnings(streams)] == ["billing/expired-window"]


@pytest.mark.parametrize("topic", ["billing-counts-changelog", "billing-counts-repartition", "sales"])
def test_the_summary_says_if_nothing_left_the_application(streams, topic, snapshot):
    streams.run(1, Log(streams, topic, 0).produce)
    assert list(streams.summary.lines) == snapshot
    assert not streams.findings


@pytest.mark.parametrize("lateness_s", [600, 28_920, 300_000])
def test_a_long_lateness_has_larger_units(streams, program, lateness_s, snapshot):
    log(streams, late(1).replace("70000", str(5_000 + 1_000 * lateness_s)))
    assert f"{warnings(streams)[0].text}" == snapshot
