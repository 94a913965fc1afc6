"""Tests for distinguishing wasteful usage patterns from correct applications with similar traffic."""

import pytest

from kafkalab.analysis.findings.diagnoses.connections import LeakedConnections, MetadataStorm, ReconnectStorm
from kafkalab.analysis.findings.diagnoses.latency import SlowSend
from kafkalab.analysis.findings.diagnoses.overhead import BusyFetching, ClientPerTask, WaitsForEachRecord
from kafkalab.analysis.findings.diagnoses.producers import ProducerPerRecord, TinyBatches
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.engine.capture.packing import CLOSED
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.ring import ClosingCause
from tests.support.clients.wire import fetch, produce
from tests.unit.analysis.findings.scene import Scene
from tests.unit.analysis.findings.test_rejections import look_up
from tests.unit.analysis.requests.rows import fetched, produced, row_of


@pytest.mark.parametrize(
    ("connection_ids", "processes", "is_pool", "count"),
    [(range(10), 1, False, 1), (range(10), 10, False, 0), (range(10), 1, True, 0), ([*range(10), 0], 1, False, 0)],
    ids=["one after another", "separate runs", "opened together", "reused"],
)
def test_a_client_per_task(connection_ids, processes, is_pool, count):
    diagnosis, connections = ClientPerTask(ClusterMirror()), {}
    for number in connection_ids:
        row = row_of(produce("orders", b"1", b"2"), produced("orders", 0))
        opened_ms = 0 if is_pool else row.arrived_ms
        connection = row.connection._replace(id=number, opened_ms=opened_ms, application="shop.py", instance=str(1 + number % processes))
        row.origin = row.origin._replace(connection=connections.setdefault(number, connection))
        diagnosis.on_request(Seen(row))
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(
    ("period_ms", "age_ms", "count"),
    [(25, 24, 1), (25, 1, 0), (4, 0, 0), (25, 500, 0)],
    ids=["waits", "slow source", "fast source", "queued"],
)
def test_waiting_for_each_record(period_ms, age_ms, count):
    diagnosis = WaitsForEachRecord(ClusterMirror())
    for at_ms in range(1_000, 3_500, period_ms):
        request = produce("orders", b"1")
        request[2]["topic_data"][0]["partition_data"][0]["records"] = build_batch([Record(0, at_ms - age_ms, None, b"1")])
        seen = Seen(row_of(request, produced("orders", 0)))
        seen.at_ms = at_ms
        diagnosis.on_request(seen)
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("max_wait", "min_bytes", "settings"), [(0, 1, ["fetch.max.wait.ms"]), (500, 0, ["fetch.min.bytes"]), (10, 1, [])])
def test_busy_fetching_names_the_responsible_config(max_wait, min_bytes, settings):
    diagnosis = BusyFetching(ClusterMirror())
    seen = Seen(row_of(fetch("orders", max_wait=max_wait, min_bytes=min_bytes), fetched("orders", b""), is_idle=True))
    seen.weight = BusyFetching.FETCHES_MIN
    diagnosis.on_request(seen)
    assert [finding.setting for finding in diagnosis.findings.values()] == settings


@pytest.mark.parametrize(("kept", "count"), [(1, 1), (25, 0)])
def test_connections_that_open_after_the_bootstrap_connections_closed_also_count(kept, count):
    diagnosis, row = ReconnectStorm(ClusterMirror()), row_of(fetch("orders"))
    row.origin = row.origin._replace(cause=ClosingCause.CLIENT, connection=row.connection._replace(opened_ms=row.arrived_ms))
    for _ in range(ReconnectStorm.CONNECTIONS_MIN):
        diagnosis.on_request(Seen(row))
    assert len(diagnosis.findings) == 1
    diagnosis.cluster.connections.update({(1, 0, number): row.connection for number in range(kept)})
    diagnosis.cluster.now_ms += 500
    diagnosis.review()
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("kept", "count"), [(1, 1), (25, 0)])
def test_the_bootstrap_connections_of_long_lived_clients_are_not_a_reconnect_storm(kept, count):
    diagnosis, row = ReconnectStorm(ClusterMirror()), row_of(fetch("orders"))
    row.origin = row.origin._replace(cause=ClosingCause.CLIENT, connection=row.connection._replace(opened_ms=row.arrived_ms))
    diagnosis.cluster.connections.update({(1, 0, number): row.connection for number in range(kept)})
    for _ in range(ReconnectStorm.CONNECTIONS_MIN):
        diagnosis.on_request(Seen(row))
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(
    ("first_write_ms", "interval_ms", "count"),
    [
        pytest.param(1_002, 1_002, 1, id="BatchTimeout, or a lookup and then a sleep before each write"),
        pytest.param(2, 1_002, 0, id="a sleep after each write"),
        pytest.param(1_002, 997, 0, id="a lookup and then a ticker"),
    ],
)
def test_a_kafka_go_writer_that_sends_one_record_per_second(first_write_ms, interval_ms, count, snapshot):
    diagnosis, client_id = SlowSend(ClusterMirror()), "sensor@host (github.com/segmentio/kafka-go)"
    lookup = row_of((ApiKey.METADATA, 8, {"topics": []}), {}, client_id=client_id)
    writes = [row_of(produce("readings", b"21.5"), produced("readings", 0), client_id=client_id) for _ in range(8)]
    for row, at_ms in zip([lookup, *writes], [0, *range(first_write_ms, first_write_ms + 8 * interval_ms, interval_ms)], strict=True):
        seen = Seen(row)
        seen.at_ms = at_ms
        diagnosis.cluster.take_row(seen)
        diagnosis.on_request(seen)
    assert len(diagnosis.findings) == count
    for finding in diagnosis.findings.values():
        assert (finding.title, finding.text, finding.advice) == snapshot


@pytest.mark.parametrize(("usual_records", "count"), [(1, 1), (5, 0)])
def test_one_sample_does_not_decide_the_size_of_the_skipped_requests(usual_records, count):
    diagnosis = TinyBatches(ClusterMirror())
    samples = [Seen(row_of(produce("orders", *[b"1"] * records), produced("orders", 0))) for records in [*[usual_records] * 20, 1]]
    samples[-1].weight = 5_000
    for seen in samples:
        diagnosis.on_request(seen)
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("skipped", "processes", "count"), [(0, 1, 1), (1_000, 1, 0), (0, 11, 0)], ids=["one", "skipped", "separate runs"])
def test_a_producer_per_record_needs_one_process_and_all_of_its_requests(skipped, processes, count):
    diagnosis = ProducerPerRecord(ClusterMirror())
    for number in range(ProducerPerRecord.HINT_FROM + 1):
        write, close = row_of(produce("orders", b"1"), produced("orders", 0)), row_of(fetch("orders"))
        close.api_key = CLOSED
        for row in (write, close):
            connection = row.connection._replace(id=number, application="shop.py", instance=str(1 + number % processes))
            row.origin = row.origin._replace(cause=ClosingCause.CLIENT, connection=connection)
        seen = Seen(write)
        seen.weight += 0 if number else skipped
        diagnosis.on_request(seen)
        diagnosis.on_request(Seen(close))
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("weight", "words"), [(1, " 100 times"), (50, " about 100 times")])
def test_a_count_that_includes_requests_outside_the_sample_is_marked(weight, words):
    scene = Scene(MetadataStorm)
    scene.send(*(look_up() for _ in range(100 // weight)), weight=weight)
    (finding,) = scene.findings
    assert f"broker 1{words}" in finding.text


def test_idle_connections_are_judged_only_after_an_overload():
    scene = Scene(LeakedConnections)
    scene.event(StarvationBegan, wait_ms=2_000)
    for number in range(LeakedConnections.HINT_FROM):
        row = row_of(produce("orders", b"1"), produced("orders", 0))
        row.origin = row.origin._replace(connection=row.connection._replace(id=number))
        scene.send(row)
        opening = Seen(row)
        opening.at_ms = scene.cluster.now_ms
        scene.diagnoses[0].on_request(opening)
    scene.wait(11)
    assert scene.severities == []
    scene.event(StarvationEnded, wait_ms=2_000)
    scene.wait(1)
    assert scene.severities == ["hint"]
