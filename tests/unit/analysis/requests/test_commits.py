"""Tests that *Follow record* and Flow agree on the commit that took effect for a record."""

import uuid
from math import inf
from typing import Any

import pytest

from kafkalab.analysis.requests import topic_capture
from kafkalab.analysis.requests.follow import follow_record
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.topic_capture import TopicCapture, transfers_in
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import CapturedBatch, Cursor, Delivery, RequestRing, RowChunk
from tests.unit.analysis.requests.rows import chunk_of

TOPIC_ID = uuid.UUID(int=77)
TOPIC = uuid_to_text(TOPIC_ID)
OFFSET = 5


class Capture:
    """Some captured requests, as both readers see them."""

    def __init__(self, *chunks: RowChunk) -> None:
        self._ring = RequestRing()
        self._ring.configure(1_000_000, of_nodes=False)
        self._ring.add(CapturedBatch(1, chunks, {}, {}))
        history = RequestHistory()
        history.update(self._ring.read(Cursor()))
        self.rows: list[Row] = history.rows

    def followed(self) -> list[int]:
        """Return the indexes of the requests that *Follow record* lists."""
        return [self.rows.index(row) for row in follow_record(self.rows, TOPIC, 0, OFFSET)]

    def decided_by(self, until_ms: float = inf) -> int | None:
        """Return the index of the request whose time Flow shows."""
        capture = TopicCapture(TOPIC, keeps_all=until_ms < inf)
        capture.update(self._ring.read(Cursor()))
        at_ms = capture.transfers(100, until_ms).until(until_ms).of_record(0, OFFSET).committed_ms("billing", OFFSET)
        assert at_ms == transfers_in(self.rows, TOPIC).until(until_ms).of_record(0, OFFSET).committed_ms("billing", OFFSET)
        return None if at_ms is None else [row.at_ms + row.latency_ms for row in self.rows].index(at_ms)


def topics(**fields: int) -> list[dict[str, Any]]:
    return [{"name": TOPIC, "partitions": [{"partition_index": 0, **fields}]}]


def commit(offset: int) -> RowChunk:
    return chunk_of((ApiKey.OFFSET_COMMIT, 8, {"group_id": "billing", "topics": topics(committed_offset=offset)}), {"topics": topics()})


def in_transaction(offset: int, epoch: int = 0) -> RowChunk:
    producer = {"transactional_id": "tx", "producer_id": 7, "producer_epoch": epoch}
    request = {"group_id": "billing", "topics": topics(committed_offset=offset), **producer}
    return chunk_of((ApiKey.TXN_OFFSET_COMMIT, 3, request), {"topics": topics()})


def end(*, committed: bool, epoch: int = 0, error_code: int = 0, name: str = "tx", **more: Any) -> RowChunk:
    request = {"transactional_id": name, "producer_id": 7 if name == "tx" else 8, "producer_epoch": epoch, "committed": committed}
    return chunk_of((ApiKey.END_TXN, 3, request), {"error_code": error_code}, error_code=error_code, **more)


def acknowledge(api_key: ApiKey, first: int, last: int, *kinds: AcknowledgeType, error_code: int = 0) -> RowChunk:
    batch = {"first_offset": first, "last_offset": last, "acknowledge_types": list(map(int, kinds))}
    acknowledged = [{"topic_id": TOPIC_ID, "partitions": [{"partition_index": 0, "acknowledgement_batches": [batch]}]}]
    result = {"partition_index": 0, "acknowledge_error_code" if api_key is ApiKey.SHARE_FETCH else "error_code": error_code}
    response = {"responses": [{"topic_id": TOPIC_ID, "partitions": [result]}]}
    return chunk_of((api_key, 1, {"group_id": "billing", "topics": acknowledged}), response, latency_ms=0)


def test_the_commit_after_an_aborted_transaction_takes_effect_when_its_transaction_commits() -> None:
    capture = Capture(
        in_transaction(6), end(committed=False), in_transaction(6), end(committed=True), in_transaction(7), end(committed=True)
    )
    assert capture.followed() == [0, 1, 2, 3]
    assert capture.decided_by() == 3
    assert capture.decided_by(until_ms=capture.rows[3].at_ms) is None


def test_a_commit_in_an_open_transaction_has_no_effect() -> None:
    capture = Capture(end(committed=True), in_transaction(6), end(committed=True, name="other"))
    assert capture.followed() == [1]
    assert capture.decided_by() is None


def test_a_later_transaction_does_not_commit_one_that_timed_out() -> None:
    capture = Capture(
        in_transaction(6),
        end(committed=True, error_code=Errors.PRODUCER_FENCED),
        end(committed=True, epoch=2),
        in_transaction(6, epoch=2),
        end(committed=True, epoch=2),
    )
    assert capture.followed() == [0, 3, 4]
    assert capture.decided_by() == 4


def test_a_transaction_commits_although_the_response_is_lost() -> None:
    assert Capture(in_transaction(6), end(committed=True, delivery=Delivery.LOST)).decided_by() == 1


def test_a_plain_commit_overrides_the_open_transaction() -> None:
    assert Capture(in_transaction(6), commit(2), end(committed=True)).decided_by() is None


def test_other_producers_do_not_displace_the_end_of_a_transaction(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(topic_capture, "ROWS_KEPT", 2)
    own = [in_transaction(6), end(committed=True)]
    assert Capture(*own, *(end(committed=True, name="other", client_id="other") for _ in range(5))).decided_by() == 1


def test_a_commit_that_moves_back_undoes_the_earlier_one() -> None:
    capture = Capture(commit(3), commit(6), commit(8), commit(5), commit(4), commit(9), commit(10))
    assert capture.followed() == [1, 3, 5]
    assert capture.decided_by() == 5
    assert capture.decided_by(until_ms=capture.rows[3].at_ms) == 1
    assert capture.decided_by(until_ms=capture.rows[5].at_ms) is None


@pytest.mark.parametrize("api_key", [ApiKey.SHARE_ACKNOWLEDGE, ApiKey.SHARE_FETCH])
def test_a_share_group_finishes_a_record_by_accepting_it(api_key: ApiKey) -> None:
    capture = Capture(
        acknowledge(api_key, 4, 6, AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.ACCEPT),
        acknowledge(api_key, 7, 9, AcknowledgeType.ACCEPT),
        acknowledge(api_key, 5, 5, AcknowledgeType.ACCEPT, error_code=Errors.INVALID_RECORD_STATE),
        acknowledge(api_key, 3, 5, AcknowledgeType.ACCEPT),
        acknowledge(api_key, 0, 2, AcknowledgeType.ACCEPT),
    )
    assert capture.followed() == [0, 2, 3]
    assert capture.decided_by() == 3
