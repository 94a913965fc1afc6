"""Tests that markers reach every partition of a completed transaction."""

from collections.abc import Callable, Mapping
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.transaction import transitions
from kafkalab.engine.coordinator.transaction.markers import NO_LEADER, RETRY_MS, MarkerSender
from kafkalab.engine.coordinator.transaction.transitions import ProducerIdAndEpoch
from kafkalab.engine.protocol.transactions_topic import TransactionLogValue
from tests.support.fakes.manual_clock import ManualClock

A, B, C = (TopicPartition("orders", partition) for partition in range(3))


def prepared(*partitions: TopicPartition, producer_id: int = 7, is_commit: bool = True) -> TransactionLogValue:
    value = transitions.new_producer(ProducerIdAndEpoch(producer_id, 0), timeout_ms=60_000, now_ms=1)
    value = transitions.add_partitions(value, partitions, version=2, now_ms=2)
    return transitions.prepare_end(value, is_commit=is_commit, version=2, now_ms=3)


class Cluster:
    def __init__(self) -> None:
        self.clock = ManualClock()
        self.leaders: dict[TopicPartition, int] = {A: 1, B: 1, C: 2}
        self.requests: list[tuple[int, Mapping[str, Any], Callable[[Any | None], None]]] = []
        self.written: list[str] = []
        self.sender = MarkerSender(
            self.clock,
            leader_of=self.leaders.get,
            send=lambda *request: self.requests.append(request),
            on_written=lambda name, value: self.written.append(name),
        )

    def answer(self, errors: Mapping[TopicPartition, Errors] | None = None, *, is_lost: bool = False) -> list[tuple[int, list[int]]]:
        """Respond to all in-flight requests, and return each marker's broker and partitions."""
        requests, self.requests = self.requests, []
        seen = []
        for broker_id, body, respond in requests:
            markers = []
            for marker in body["markers"]:
                topics = []
                for topic in marker["topics"]:
                    seen.append((broker_id, topic["partition_indexes"]))
                    partitions = [
                        SimpleNamespace(
                            partition_index=index, error_code=(errors or {}).get(TopicPartition(topic["name"], index), Errors.NONE)
                        )
                        for index in topic["partition_indexes"]
                    ]
                    topics.append(SimpleNamespace(name=topic["name"], partitions=partitions))
                markers.append(SimpleNamespace(producer_id=marker["producer_id"], topics=topics))
            respond(None if is_lost else SimpleNamespace(markers=markers))
        return seen


def test_each_leader_gets_the_markers_of_its_partitions() -> None:
    cluster = Cluster()
    cluster.sender.write("t", prepared(A, B, C), coordinator_epoch=5)
    first = cluster.requests[0][1]["markers"][0]
    assert (first["producer_id"], first["producer_epoch"], first["transaction_result"], first["coordinator_epoch"]) == (7, 1, True, 5)
    assert cluster.answer() == [(1, [0, 1]), (2, [2])]
    assert cluster.written == ["t"]
    assert cluster.clock.next_due_ms() is None


def test_markers_for_a_busy_broker_share_the_next_request() -> None:
    cluster = Cluster()
    for number, name in enumerate("tuv"):
        cluster.sender.write(name, prepared(A, producer_id=number), coordinator_epoch=5)
    assert [len(body["markers"]) for _, body, _ in cluster.requests] == [1]
    cluster.answer()
    assert [len(body["markers"]) for _, body, _ in cluster.requests] == [2]
    cluster.answer()
    assert cluster.written == ["t", "u", "v"]


@pytest.mark.parametrize("is_lost", [True, False])
def test_missing_markers_are_sent_again_to_the_new_leader(is_lost: bool) -> None:
    cluster = Cluster()
    cluster.sender.write("t", prepared(A), coordinator_epoch=5)
    cluster.answer({A: Errors.NOT_LEADER_OR_FOLLOWER}, is_lost=is_lost)
    cluster.leaders[A] = NO_LEADER
    cluster.clock.advance(RETRY_MS)
    assert not cluster.requests
    cluster.leaders[A] = 2
    cluster.clock.advance(RETRY_MS)
    assert cluster.answer() == [(2, [0])]
    assert cluster.written == ["t"]


def test_deleted_partitions_need_no_marker() -> None:
    cluster = Cluster()
    cluster.sender.write("t", prepared(A, C), coordinator_epoch=5)
    del cluster.leaders[C]
    cluster.answer({C: Errors.UNKNOWN_TOPIC_OR_PARTITION})
    assert cluster.written == []
    cluster.clock.advance(RETRY_MS)
    assert cluster.written == ["t"]
    cluster.sender.write("empty", prepared(), coordinator_epoch=5)
    assert cluster.written == ["t", "empty"]


def test_a_fenced_or_cancelled_coordinator_sends_nothing_more() -> None:
    cluster = Cluster()
    cluster.sender.write("fenced", prepared(A, C), coordinator_epoch=5)
    cluster.answer({A: Errors.TRANSACTION_COORDINATOR_FENCED, C: Errors.NOT_LEADER_OR_FOLLOWER})
    cluster.sender.write("moved", prepared(A), coordinator_epoch=5)
    cluster.answer(is_lost=True)
    cluster.sender.cancel("moved")
    cluster.clock.advance(10 * RETRY_MS)
    assert (cluster.requests, cluster.written) == ([], [])
    cluster.sender.write("closed", prepared(A), coordinator_epoch=5)
    cluster.answer(is_lost=True)
    cluster.sender.close()
    assert cluster.clock.next_due_ms() is None
