"""Tests for capturing client requests and reporting the status of each response."""

import json
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from kafkalab import Errors, HostError, Lab
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.wording import answered, asked, line_of, time_spent, tone_of
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.capture.cutting import RECORD_BYTES_MAX
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.lab.remote_host import RemoteClusterHost
from tests.support.clients.wire import METADATA, Wire, fetch, long_poll, produce
from tests.support.clusters.retention import LATE_RETENTION
from tests.support.waiting import wait_for

SAY = Voice()


@pytest.fixture(scope="module")
def one_broker() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, config=LATE_RETENTION) as running:
        yield running


@pytest.fixture
def lab(one_broker: Lab, topic: str) -> Iterator[Lab]:
    one_broker.create_topic(topic)
    one_broker.clear_requests()
    yield one_broker
    one_broker.heal()
    one_broker.capture()


@pytest.fixture
def wire(lab: Lab) -> Iterator[Wire]:
    with Wire(lab.bootstrap_servers, "pay-api") as connection:
        yield connection


def until(lab: Lab, *deliveries: Delivery) -> list[Row]:
    """Wait until the requests reach these delivery states, and return them."""

    def reached() -> list[Row] | None:
        rows = lab.requests()
        return rows if tuple(row.delivery for row in rows) == deliveries else None

    return wait_for(reached, str(deliveries))


def closing(lab: Lab) -> Row:
    return wait_for(lambda: next((row for row in lab.requests(connections=True) if row.kind == "closed"), None), "the closed connection")


def counted_requests(host: Lab | RemoteClusterHost) -> int:
    """Return the request count from the telemetry for the client's connection."""
    host.flush_telemetry()
    (level,) = (gauge for gauge in host.hub.levels().values() if isinstance(gauge, ConnectionLevel) and gauge.client_id == "pay-api")
    return level.requests


def test_a_request_is_there_with_its_bytes_as_soon_as_the_client_has_its_response(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask((ApiKey.API_VERSIONS, 3, {"client_software_name": "shop", "client_software_version": "1.2"}))
    sent = wire.send(produce(topic, b"19.99"))
    received = wire.receive()
    opened, _, row = lab.requests(connections=True)
    assert (opened.kind, row.api, row.version, row.client_id, row.is_delivered) == ("opened", "Produce", 8, "pay-api", True)
    assert (row.request_frame, row.response_frame) == ((sent, ()), (received, ()))
    assert (row.request_size, row.response_size) == (len(sent), len(received))
    assert row.request is not None and row.response is not None
    assert (row.request.acks, row.request["timeout_ms"], row.response.responses[0].partition_responses[0].base_offset) == (-1, 30_000, 0)
    assert (row.connection.software_name, row.connection.software_version, row.connection.principal) == ("shop", "1.2", "User:ANONYMOUS")
    assert (asked(row, SAY), answered(row, SAY), tone_of(row)) == (f"{topic}-0, 1 record", "offset 0", "plain")
    assert sum(row.timing) == pytest.approx(row.latency_ms)


def test_requests_are_chosen_by_api_client_topic_and_group(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(produce(topic, b"a"), produce("absent", b"b"), fetch(topic))
    with Wire(lab.bootstrap_servers, "billing-1") as other:
        other.ask((ApiKey.HEARTBEAT, 3, {"group_id": "billing", "member_id": "m"}))
    assert [row.api for row in lab.requests()] == ["Produce", "Produce", "Fetch", "Heartbeat"]
    assert [row.api for row in lab.requests(topic=topic)] == ["Produce", "Fetch"]
    assert [row.error for row in lab.requests(api="produce", client="pay-api")] == ["", "UNKNOWN_TOPIC_OR_PARTITION"]
    assert [row.client_id for row in lab.requests(group="billing")] == ["billing-1"]
    (refused,) = lab.requests(where="error:UNKNOWN_TOPIC_OR_PARTITION")
    assert (answered(refused, SAY).partition(":")[0], tone_of(refused)) == ("UNKNOWN_TOPIC_OR_PARTITION (absent-0)", "error")
    with pytest.raises(HostError, match="Did you mean OffsetCommit"):
        lab.requests(api="OfsetComit")
    with pytest.raises(HostError, match="Did you mean topic"):
        lab.requests(where="topik:a")


def test_a_topic_id_has_its_name_after_the_topic_is_deleted(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask((ApiKey.METADATA, 12, {"topics": [{"name": topic}]}))
    topic_id = lab.requests()[0].decoded_response.topics[0].topic_id
    _, _, body = produce(topic, b"a")
    wire.ask((ApiKey.PRODUCE, 13, {**body, "topic_data": [{**body["topic_data"][0], "topic_id": topic_id}]}))
    lab.delete_topic(topic)
    (row,) = lab.requests(api="Produce", topic=topic)
    assert row.request is not None and row.request.topic_data[0].name == topic


def test_a_produce_with_the_topic_id_of_zeros_is_answered_and_captured(lab: Lab, wire: Wire) -> None:
    request = (ApiKey.PRODUCE, 13, {"acks": 1, "timeout": 30_000, "topic_data": [{"topic_id": None, "partition_data": []}]})
    assert all(wire.ask(request, METADATA))
    assert [row.api for row in lab.requests()] == ["Produce", "Metadata"]


def test_a_captured_incremental_fetch_includes_its_session_partitions(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(produce(topic, b"a"), fetch(topic, 1, session_epoch=0))
    session_id = lab.requests(api="Fetch")[0].decoded_response.session_id
    wire.ask((ApiKey.FETCH, 11, {"session_id": session_id, "session_epoch": 1, "topics": []}))
    row = lab.requests(topic=topic)[-1]
    assert (row.decoded_request.topics, asked(row, SAY), answered(row, SAY), row.is_idle) == (
        (),
        f"{topic}-0 from offset 1",
        "no records",
        True,
    )


def test_pipelined_requests_are_shown_with_their_queue_time(lab: Lab, wire: Wire, topic: str) -> None:
    wire.send(fetch(topic, max_wait=600_000, min_bytes=1), METADATA)
    waiting = until(lab, Delivery.WAITING, Delivery.QUEUED)
    assert [answered(row, SAY) for row in waiting] == ["no response yet", "queued behind an earlier request"]
    with Wire(lab.bootstrap_servers, "kafkalab-window-writer") as window:
        window.ask(produce(topic, b"a"))
    first, second = until(lab, Delivery.DELIVERED, Delivery.DELIVERED)
    assert [first.id, second.id] == [row.id for row in waiting]
    assert time_spent(first, SAY)[-1] == ("waiting for records", first.timing.waiting_ms)
    assert second.timing.behind_ms >= first.timing.waiting_ms


@pytest.mark.usefixtures("restored_clusters")
def test_throttle_time_is_reported_separately(lab: Lab, topic: str) -> None:
    entity = [{"entity_type": "client-id", "entity_name": "hasty"}]
    with Wire(lab.bootstrap_servers, "hasty") as wire:
        wire.ask((ApiKey.ALTER_CLIENT_QUOTAS, 0, {"entries": [{"entity": entity, "ops": [{"key": "producer_byte_rate", "value": 1e5}]}]}))

        def throttled() -> Row | None:
            wire.ask(produce(topic, bytes(20_000)), METADATA)
            return next((row for row in lab.requests(api="Metadata") if row.timing.throttled_ms > 1), None)

        row = wait_for(throttled, "a throttle")
    assert "throttled" in dict(time_spent(row, SAY))
    assert any("; throttled for" in answered(entry, SAY) for entry in lab.requests(api="Produce"))


def test_a_produce_without_acks_expects_no_response(lab: Lab, wire: Wire, topic: str) -> None:
    wire.send(produce(topic, b"a", acks=0))
    (row,) = until(lab, Delivery.NOT_EXPECTED)
    assert (row.response, row.is_delivered, tone_of(row)) == (None, False, "plain")


def test_a_response_behind_a_cut_link_is_lost_when_the_client_gives_up(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(METADATA)
    lab.cut(1, "clients")
    wire.send(produce(topic, b"a"))
    assert answered(until(lab, Delivery.DELIVERED, Delivery.SENDING)[1], SAY) == "offset 0; not delivered yet"
    wire.socket.close()
    row = until(lab, Delivery.DELIVERED, Delivery.LOST)[1]
    assert (answered(row, SAY), tone_of(row), row.is_delivered) == ("offset 0; not delivered: closed by the client", "warning", False)


@pytest.mark.parametrize("has_gone", [False, True])
def test_a_response_that_a_healed_link_lets_out_is_delivered_unless_the_client_has_gone(
    lab: Lab, wire: Wire, topic: str, has_gone: bool
) -> None:
    wire.ask(METADATA)
    lab.cut(1, "clients")
    wire.send(produce(topic, b"a"))
    until(lab, Delivery.DELIVERED, Delivery.SENDING)
    lab.isolate(1, "clients")
    if has_gone:
        wire.socket.close()
    lab.heal()
    if has_gone:
        closing(lab)
    until(lab, Delivery.DELIVERED, Delivery.LOST if has_gone else Delivery.DELIVERED)


def test_a_paused_broker_does_not_deliver_to_a_client_that_has_gone(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(METADATA)
    lab.pause(1)
    try:
        assert len(lab.requests()) == 1
        wire.send(produce(topic, b"a"))
        wire.socket.close()
    finally:
        lab.resume(1)
    assert closing(lab).cause is ClosingCause.CLIENT
    until(lab, Delivery.DELIVERED, Delivery.LOST)


@pytest.mark.parametrize("acks", [1, -1])
def test_a_response_counts_as_delivered_if_the_client_exits_right_after_it(lab: Lab, wire: Wire, topic: str, acks: int) -> None:
    wire.send(produce(topic, b"a", acks=acks), METADATA)
    wire.receive()
    wire.socket.close()
    closing(lab)
    assert lab.requests(api="Produce")[0].is_delivered


def test_pipelined_responses_for_a_client_that_has_gone_are_all_lost(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(METADATA)
    lab.pause(1)
    try:
        wire.send(produce(topic, b"a"), produce(topic, b"b"), METADATA)
        wire.socket.close()
    finally:
        lab.resume(1)
    closing(lab)
    until(lab, Delivery.DELIVERED, Delivery.LOST, Delivery.LOST, Delivery.LOST)


def test_a_long_fetch_ends_with_its_connection(lab: Lab, wire: Wire, topic: str) -> None:
    wire.send(long_poll(topic))
    until(lab, Delivery.WAITING)
    wire.socket.close()
    (row,) = until(lab, Delivery.UNANSWERED)
    assert (answered(row, SAY), tone_of(row)) == ("no response: closed by the client", "plain")


def test_an_in_flight_request_shows_that_its_client_disconnected(lab: Lab, wire: Wire, topic: str) -> None:
    with lab.add_rule(api="Produce", delay_ms=600_000):
        wire.send(produce(topic, b"a"))
        until(lab, Delivery.WAITING)
        wire.socket.close()
        closing(lab)
        assert answered(until(lab, Delivery.WAITING)[0], SAY).endswith("; not delivered: closed by the client")
    assert until(lab, Delivery.LOST)[0].response is not None


def test_requests_behind_a_response_that_a_rule_has_dropped_are_never_handled(lab: Lab, wire: Wire, topic: str) -> None:
    with lab.add_rule(api="Produce", drop="response") as rule:
        wire.send(produce(topic, b"a"), produce(topic, b"b"))
        until(lab, Delivery.LOST, Delivery.UNANSWERED)
        wire.send(METADATA)
        dropped, *behind = until(lab, Delivery.LOST, Delivery.UNANSWERED, Delivery.UNANSWERED)
    assert (answered(dropped, SAY), dropped.cause) == (f"offset 0; response dropped by rule {rule.id}", ClosingCause.RULE)
    assert [answered(row, SAY) for row in behind] == ["not processed because a rule blocked the connection"] * 2


def test_a_held_request_keeps_the_clients_bytes_when_it_is_edited(lab: Lab, wire: Wire, topic: str) -> None:
    with lab.add_rule(api="Produce", hold=True):
        wire.send(produce(topic, b"a"))
        held = lab.wait_until_held()
        assert "held by rule" in answered(until(lab, Delivery.WAITING)[0], SAY)
        lab.release(held.id, {"acks": 1})
        (row,) = until(lab, Delivery.DELIVERED)
    assert (row.decoded_request.acks, "acks" in answered(row, SAY), row.timing.rule_ms > 0) == (-1, True, True)


def test_a_connection_that_a_rule_closes_names_the_rule(lab: Lab, wire: Wire, topic: str) -> None:
    with lab.add_rule(api="Produce", close=True, after_work=True) as rule:
        wire.send(produce(topic, b"a"))
        assert asked(closing(lab), SAY) == f"closed by rule {rule.id}"
    assert until(lab, Delivery.LOST)[0].response is not None


def test_a_large_response_that_the_client_does_not_read_is_lost(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(*[produce(topic, bytes(1_000_000))] * 16)
    lab.clear_requests()
    wire.send(fetch(topic))
    until(lab, Delivery.SENDING)
    wire.socket.close()
    until(lab, Delivery.LOST)


def test_large_records_are_cut_and_their_batch_headers_stay(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(produce(topic, b"small"), produce(topic, bytes(300_000), b"b"), produce(topic, bytes(100_000)))
    (received,) = wire.ask(fetch(topic))
    _, produced, _, fetched = until(lab, *[Delivery.DELIVERED] * 4)
    assert (asked(produced, SAY), answered(fetched, SAY)) == (f"{topic}-0, 2 records", f"{topic}-0, 4 records")
    frame = fetched.response_frame
    assert frame is not None and frame.size == len(received) and len(frame.kept) < RECORD_BYTES_MAX + 1_000
    (facts,) = partitions_of(fetched)
    assert [(batch.header.base_offset, batch.is_whole) for batch in facts.batches] == [(0, True), (1, False), (3, False)]
    assert [record.value for record in facts.records()] == [b"small"]
    assert fetched.response is not None and fetched.response.responses[0].partitions[0].records in received


@pytest.mark.parametrize(
    ("spoil", "reason"), [(lambda frame: b"GET / HTTP/1.1\r\n", "HTTP"), (lambda frame: frame[:7] + b"\x63" + frame[8:], "version 99")]
)
def test_a_connection_that_is_rejected_says_why(lab: Lab, wire: Wire, spoil: object, reason: str) -> None:
    assert callable(spoil)
    wire.socket.sendall(spoil(wire.frame(METADATA)))
    row = closing(lab)
    assert row.cause is ClosingCause.REFUSED and reason in line_of(row)
    assert [entry.kind for entry in lab.requests(connections=True)] == ["opened", "closed"]


def test_a_malformed_request_keeps_only_its_header(lab: Lab, wire: Wire, topic: str) -> None:
    frame = wire.frame(produce(topic, b"a"))[4:-20]
    wire.socket.sendall(len(frame).to_bytes(4) + frame + wire.frame(METADATA))
    row, behind = until(lab, Delivery.UNANSWERED, Delivery.UNANSWERED)
    assert (row.api, row.request, row.request_size, row.cause, behind.api) == (
        "Produce",
        None,
        len(frame) + 4,
        ClosingCause.REFUSED,
        "Metadata",
    )
    assert row.request_frame is not None and row.request_frame.kept.endswith(b"pay-api")


def test_the_labs_own_requests_and_those_of_nodes_are_left_out_unless_asked_for(lab: Lab, topic: str) -> None:
    lab.wait_until_ready()
    assert lab.requests(connections=True) == []
    lab.capture(nodes=True)
    row = wait_for(lambda: next((row for row in lab.requests(api="BrokerHeartbeat") if row.is_delivered), None), "a heartbeat")
    assert (row.connection.peer_node_id, row.node_id, row.is_idle) == (1, lab.controller_ids[0], True)


def test_capturing_is_turned_off_and_on_for_open_connections(lab: Lab, wire: Wire, topic: str) -> None:
    wire.ask(METADATA)
    lab.capture(0)
    wire.ask(produce(topic, b"a"))
    with pytest.raises(HostError, match="capture is off"):
        lab.requests()
    lab.capture()
    wire.ask(fetch(topic))
    assert [row.api for row in lab.requests()] == ["Fetch"]
    for size in (-1, float("nan"), "32"):
        with pytest.raises(HostError, match="Use a value from 0 to"):
            lab.capture(size)  # type: ignore[arg-type]


def test_a_request_flood_does_not_evict_other_captured_requests(lab: Lab, wire: Wire, topic: str) -> None:
    lab.capture(0.2)
    wire.ask(produce(topic, b"precious"))
    with Wire(lab.bootstrap_servers, "flood") as flood:
        for _ in range(20):
            flood.ask(*[produce(topic, bytes(1_000))] * 50)
            wire.ask(*[(ApiKey.FETCH, 11, {"topics": []})] * 50)
    history = RequestHistory()
    history.update(lab.read_requests(history.cursor, sync=True))
    assert history.size_bytes <= 200_000
    assert history.dropped + sum(row.kind == "request" for row in history.rows) == 2_001
    assert [row.client_id for row in lab.requests(where="record:precious")] == ["pay-api"]


@pytest.mark.parametrize("isolation", ["thread", "process"])
def test_a_kill_ends_waiting_requests_and_connections(isolation: str) -> None:
    with Lab(brokers=1, controllers=1, isolation=isolation) as lab, Wire(lab.bootstrap_servers, "pay-api") as wire:  # type: ignore[arg-type]
        lab.create_topic("orders")
        wire.ask(produce("orders", b"a"))
        assert counted_requests(lab) == 1
        assert [row.is_delivered for row in lab.requests()] == [True]
        wire.send(long_poll("orders"), METADATA)
        until(lab, Delivery.DELIVERED, Delivery.WAITING, Delivery.QUEUED)
        lab.kill(1)
        rows = lab.requests(connections=True)
    assert [answered(row, SAY) for row in rows[2:4]] == ["no response: the node was killed"] * 2
    assert (rows[-1].kind, rows[-1].cause) == ("closed", ClosingCause.KILLED)


def test_the_app_process_mirrors_the_capture_buffer_of_its_cluster() -> None:
    host, history = RemoteClusterHost(ClusterOptions(brokers=1, controllers=1, port=0)), RequestHistory()
    try:
        host.start()
        host.wait_until_ready(60)
        with Wire(host.bootstrap_servers, "pay-api") as wire:
            for expected in (["", "Metadata"], ["Metadata"]):
                wire.ask(METADATA)
                assert [row.api for row in history.update(host.read_requests(history.cursor, sync=True)).finished] == expected
            wire.ask(METADATA)
            wait_for(lambda: history.update(host.read_requests(history.cursor)).finished or None, "a row that comes by itself")
            wire.ask(METADATA)
            assert counted_requests(host) == 4
        host.clear_requests()
        assert history.update(host.read_requests(history.cursor)).has_dropped and history.rows == []
    finally:
        host.close()


def test_json_lines_have_a_row_each(lab: Lab, wire: Wire, topic: str, tmp_path: Path) -> None:
    wire.ask(produce(topic, "가".encode(), b"\xff"), fetch("absent"))
    assert lab.export_requests(tmp_path / "requests.jsonl") == 3
    opened, produced, fetched = map(json.loads, (tmp_path / "requests.jsonl").read_bytes().splitlines())
    assert (opened["kind"], produced["api"], produced["is_delivered"], produced["request"]["acks"]) == ("opened", "Produce", True, -1)
    assert [(record["offset"], record["value"]) for record in produced["records"]] == [(0, "가"), (1, {"base64": "/w=="})]
    assert fetched["response"]["responses"][0]["partitions"][0]["error_code"] == Errors.UNKNOWN_TOPIC_OR_PARTITION
    for path, complaint in ((tmp_path / "requests.txt", "must end with"), (tmp_path / "absent" / "a.jsonl", "cannot be written")):
        with pytest.raises(HostError, match=complaint):
            lab.export_requests(path)
    with pytest.raises(HostError, match="overwrite=True"):
        lab.export_requests(tmp_path / "requests.jsonl", [])
    assert (tmp_path / "requests.jsonl").read_bytes()
    lab.export_requests(tmp_path / "requests.jsonl", [], overwrite=True)
    assert [(path.name, path.read_bytes()) for path in tmp_path.iterdir()] == [("requests.jsonl", b"")]


def test_an_argument_of_the_wrong_type_is_named(lab: Lab, tmp_path: Path) -> None:
    wrong: Any = 5
    for name, call in {
        "where": lambda: lab.requests(where=wrong),
        "topic": lambda: lab.requests(topic=wrong),
        "nodes": lambda: lab.capture(nodes=wrong),
        "path": lambda: lab.export_requests(wrong),
        "rows": lambda: lab.export_requests(tmp_path / "a.jsonl", wrong),
        "row": lambda: lab.export_requests(tmp_path / "a.jsonl", [wrong]),
        "cursor": lambda: lab.read_requests(wrong),
        "client": lambda: lab.findings(wrong),
        "finding": lambda: lab.requests_of(wrong),
    }.items():
        with pytest.raises(HostError, match=rf"^{name} must be of type .*, not 5\.$"):
            call()


@pytest.mark.parametrize(
    ("producer_id", "words"), [(7, "ok, duplicate of offset 0 (not appended again)"), (-1, "ok, offset 1 (duplicate of offset 0)")]
)
def test_a_retry_says_whether_it_was_appended_again(lab: Lab, wire: Wire, topic: str, producer_id: int, words: str) -> None:
    request = produce(topic, b"order")
    sequence = min(producer_id, 0)
    batch = build_batch([Record(0, 1, None, b"order")], producer_id=producer_id, producer_epoch=sequence, base_sequence=sequence)
    request[2]["topic_data"][0]["partition_data"][0]["records"] = batch
    with lab.add_rule("Produce", drop="response", times=1), Wire(lab.bootstrap_servers, "pay-api") as first:
        first.send(request)
        wait_for(lambda: any(row.is_finished for row in lab.requests("Produce")), "the lost answer")
    wire.ask(request)
    assert [answered(row, SAY) for row in lab.requests(where="is:duplicate")] == [words]


@pytest.mark.skipif(shutil.which("tshark") is None, reason="tshark is not installed, so the pcapng export was not dissected")
def test_tshark_dissects_the_export_as_kafka(lab: Lab, wire: Wire, topic: str, tmp_path: Path) -> None:
    wire.ask(METADATA, produce(topic, b"19.99", bytes(65_000)), produce(topic, bytes(300_000)), fetch(topic))
    wire.socket.close()
    closing(lab)
    lab.export_requests(tmp_path / "requests.pcapng")

    def shown(condition: str, *fields: str) -> list[str]:
        command = ["tshark", "-n", "-r", tmp_path / "requests.pcapng", "-Y", condition, "-Tfields", *(f"-e{field}" for field in fields)]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()

    lines = "\n".join(shown("kafka", "_ws.col.Info", "kafka.client_id", "kafka.topic_name", "kafka.message_key"))
    for api, count in (("Metadata v8", 1), ("Produce v8", 2), ("Fetch v11", 1)):
        assert (lines.count(f"{api} Request"), lines.count(f"{api} Response")) == (count, count)
    assert "pay-api" in lines and topic in lines and b"card-17".hex() in lines
    assert shown("_ws.malformed || tcp.analysis.lost_segment || tcp.analysis.retransmission", "frame.number") == []
