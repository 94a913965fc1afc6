"""Tests for the ring buffer's size limit, and for how readers detect that the limit was reached."""

import threading
import tracemalloc
from typing import Any

import pytest

from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.cluster.nodes.batch_relay import WAITING_BYTES_MAX, BatchRelay
from kafkalab.engine.capture.packing import CapturedConnection, PackedRow, pack
from kafkalab.engine.telemetry.ring import IDLE_KIND, CapturedBatch, ClosingCause, Cursor, Delivery, RequestRing, RowChunk, size_of

CAPACITY_BYTES = 300_000


def chunks(client_id: str, number: int, kind: int = 0, size: int = 100, delivery: Delivery = Delivery.DELIVERED) -> list[RowChunk]:
    row: PackedRow = (0, number, 0, 8, number, number, number, number, bytes(size), b"", 0, (), ())
    return list(pack(CapturedConnection(1, 1, client_id, *[""] * 7, -1, 0, 0), kind, delivery, ClosingCause.NONE, [row]))  # type: ignore[arg-type,call-arg]


def new_ring() -> RequestRing:
    ring = RequestRing()
    ring.configure(CAPACITY_BYTES, of_nodes=False)
    return ring


def add(ring: RequestRing, finished: list[RowChunk]) -> None:
    ring.add(CapturedBatch(1, finished, {}, {}))


@pytest.mark.integration
def test_the_ring_limit_bounds_actual_memory_use() -> None:
    tracemalloc.start()
    try:
        ring = new_ring()
        for number in range(5_000):
            add(ring, chunks("app", number))
        taken = sum(
            statistic.size
            for statistic in tracemalloc.take_snapshot().statistics("filename")
            if "kafkalab" in statistic.traceback[0].filename
        )
    finally:
        tracemalloc.stop()
    assert CAPACITY_BYTES / 2 < taken <= CAPACITY_BYTES


def test_a_reader_has_what_the_ring_has_and_gets_each_row_once() -> None:
    ring, history, passed = new_ring(), RequestHistory(), []
    add(ring, chunks("app", 0))
    for number in range(1, 3_000):
        add(ring, chunks("app", number, IDLE_KIND) if number % 2 else chunks("flood", number))
        if number % 100 == 99:
            passed += history.update(ring.read(history.cursor)).finished
    late = RequestHistory()
    late.update(ring.read(late.cursor))
    assert [row.number for row in passed] == list(range(3_000))
    assert [row.number for row in history.rows] == [row.number for row in late.rows]
    assert (history.rows[0].number, len(history.rows) + history.dropped) == (0, 3_000)
    assert sum(row.is_idle for row in history.rows) < len(history.rows) / 4


def test_a_program_that_invents_client_ids_does_not_keep_out_the_next_one() -> None:
    ring, history = new_ring(), RequestHistory()
    for number in range(3_000):
        add(ring, chunks(f"one-off-{number}", number))
    for number in range(3_000, 3_005):
        add(ring, chunks("app", number))
    history.update(ring.read(Cursor()))
    assert [row.client_id for row in history.rows[-5:]] == ["app"] * 5


def test_the_end_of_a_node_ends_its_unfinished_rows() -> None:
    ring, history = new_ring(), RequestHistory()
    ring.add(CapturedBatch(1, (), {1: chunks("app", 1, delivery=Delivery.SENDING) + chunks("app", 2, delivery=Delivery.WAITING)}, {}))
    ring.end_node(2, ClosingCause.KILLED)
    assert (history.update(ring.read(history.cursor)).finished, len(history.unfinished)) == ([], 2)
    ring.end_node(1, ClosingCause.STOPPED)
    history.update(ring.read(history.cursor))
    assert [(row.delivery, row.cause) for row in history.all_rows()] == [
        (Delivery.LOST, ClosingCause.STOPPED),
        (Delivery.UNANSWERED, ClosingCause.STOPPED),
    ]


@pytest.mark.integration
def test_a_node_does_not_wait_for_a_host_that_does_not_read() -> None:
    sent: list[CapturedBatch] = []
    reads = threading.Event()

    def send(kind: str, batch: Any) -> None:
        reads.wait()
        sent.append(batch)

    relay, large = BatchRelay(1, send), chunks("app", 1, size=1_000_000)
    for _ in range(100):
        relay.add(CapturedBatch(1, large, {}, {}))
    reads.set()
    relay.close()
    assert all(size_of(batch.finished) <= WAITING_BYTES_MAX for batch in sent)
    assert sum(len(batch.finished) + batch.dropped for batch in sent) == 100
