"""Tests for finding the requests that belong to a record, a rebalance or a transaction."""

from collections.abc import Sequence
from typing import Any

from kafkalab.analysis.requests.follow import follow, follow_record, follow_transaction, record_of
from kafkalab.analysis.requests.query import parse_filter
from kafkalab.analysis.requests.retries import RetryFinder
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.topic_capture import transfers_in
from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.analysis.requests.wording import answered, tone_of
from kafkalab.engine.capture.cutting import HEADERS_MAX
from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.ring import Delivery
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.wire import fetch, produce
from tests.unit.analysis.requests.rows import fetched, produced, row_of


def stored(offset: int, value: bytes) -> bytes:
    return build_batch([Record(0, 1_700_000_000_000, b"card-17", value)], base_offset=offset)


def commit(group: str, offset: int, error_code: int = 0) -> Row:
    def topics(**more: int) -> list[dict[str, Any]]:
        return [{"name": "t", "partitions": [{"partition_index": 0, **more}]}]

    request = (ApiKey.OFFSET_COMMIT, 8, {"group_id": group, "topics": topics(committed_offset=offset)})
    return row_of(request, {"topics": topics(error_code=error_code)}, error_code=error_code)


def step(api_key: ApiKey, error_code: int = 0, *, is_idle: bool = False, **body: Any) -> Row:
    return row_of((api_key, 1, body), {"error_code": error_code}, error_code=error_code, is_idle=is_idle)


def test_a_record_is_followed_from_each_attempt_through_replication_to_each_groups_commit() -> None:
    rows = [
        row_of(produce("t", b"before"), produced("t", 4)),
        polling := row_of(fetch("t", 5), fetched("t", stored(5, b"it")), client_id="follower", follower=2, latency_ms=1.5),
        lost := row_of(produce("t", b"it"), produced("t", 5), delivery=Delivery.LOST),
        reporting := row_of(fetch("t", 6), fetched("t", b""), client_id="follower", follower=2, is_idle=True, latency_ms=500),
        again := row_of(produce("t", b"it"), produced("t", 6)),
        row_of(produce("other", b"it"), produced("other", 5)),
        commit("billing", 5),
        consumed := row_of(fetch("t", 4), fetched("t", stored(4, b"before") + stored(5, b"it"))),
        row_of(fetch("t", 6), fetched("t", stored(6, b"it"))),
        refused := commit("billing", 6, error_code=27),
        passed := commit("billing", 7),
        commit("billing", 8),
        other := commit("audit", 9),
    ]
    assert follow(rows, lost) == [lost, polling, reporting, again, consumed, refused, passed, other]


def test_an_equal_batch_is_another_attempt_only_until_one_is_acknowledged() -> None:
    earlier = row_of(produce("t", b"it"), produced("t", 4))
    lost, again = row_of(produce("t", b"it"), produced("t", 5), delivery=Delivery.LOST), row_of(produce("t", b"it"), produced("t", 6))
    rows = [earlier, lost, again, row_of(produce("t", b"it"), produced("t", 7))]
    assert [follow_record(rows, "t", 0, offset) for offset in (4, 5, 6)] == [[earlier], [lost, again], [lost, again]]
    assert [write.request for write in transfers_in(rows, "t").of_record(0, 5).milestones(5).writes] == [lost.id]


def test_the_next_fetch_shows_whether_a_cut_response_had_the_record() -> None:
    many = b"".join(stored(offset, bytes(1_000)) for offset in range(2 * HEADERS_MAX))
    rows = [row_of(fetch("t", 0), fetched("t", many)), row_of(fetch("t", 2 * HEADERS_MAX), fetched("t", b""))]
    assert [follow_record(rows, "t", 0, offset) for offset in (2 * HEADERS_MAX - 1, 2 * HEADERS_MAX)] == [rows[:1], []]


def test_a_rebalance_ends_with_the_last_sync() -> None:
    first = [step(ApiKey.JOIN_GROUP, group_id="g"), step(ApiKey.SYNC_GROUP, group_id="g")]
    quiet = [step(ApiKey.HEARTBEAT, group_id="g", is_idle=True), step(ApiKey.JOIN_GROUP, group_id="other")]
    order = [(ApiKey.JOIN_GROUP, 0), (ApiKey.HEARTBEAT, 27), (ApiKey.JOIN_GROUP, 0), (ApiKey.SYNC_GROUP, 0), (ApiKey.SYNC_GROUP, 0)]
    second = [step(*arguments, group_id="g") for arguments in order]
    rows = first + quiet + second
    assert [follow(rows, row) for row in (first[1], quiet[0], second[0], second[-1])] == [first, first, second, second]


def test_a_rebalance_of_the_consumer_protocol_starts_with_a_member_that_joins_or_leaves() -> None:
    def beat(epoch: int, **more: Any) -> Row:
        return step(ApiKey.CONSUMER_GROUP_HEARTBEAT, group_id="g", member_epoch=epoch, **{"topic_partitions": None, **more})

    first, second = [beat(0), beat(1, topic_partitions=[])], [beat(-1), beat(2), beat(2, topic_partitions=[])]
    assert [follow(first + second, row) for row in (first[0], second[1])] == [first, second]


def test_a_transaction_has_its_retried_end_and_its_markers() -> None:
    def own(api_key: ApiKey, error_code: int = 0) -> Row:
        return step(api_key, error_code, transactional_id="tx", **({} if api_key is ApiKey.INIT_PRODUCER_ID else {"producer_id": 7}))

    def marker(producer_id: int) -> Row:
        return row_of((ApiKey.WRITE_TXN_MARKERS, 1, {"markers": [{"producer_id": producer_id}]}), {}, follower=2)

    first = [own(ApiKey.INIT_PRODUCER_ID), own(ApiKey.ADD_OFFSETS_TO_TXN), own(ApiKey.END_TXN, 51), own(ApiKey.END_TXN), marker(7)]
    foreign, second = marker(8), [own(ApiKey.ADD_OFFSETS_TO_TXN), own(ApiKey.END_TXN), marker(7)]
    rows = [*first, foreign, *second]
    assert [follow_transaction(rows, row) for row in (first[1], second[0], foreign)] == [first, second, []]


def test_the_chosen_record_is_followed_instead_of_the_first() -> None:
    def records(nodes: Sequence[FieldNode]) -> list[FieldNode]:
        return [found for node in nodes for found in ([node] if node.partition >= 0 else records(node.children))]

    written = row_of(produce("t", b"a", b"b", b"c"), produced("t", 5))
    assert [record_of(written, record) for record in records(request_tree(written, Voice()))] == [("t", 0, 5), ("t", 0, 6), ("t", 0, 7)]
    read = row_of(fetch("t", 5), fetched("t", stored(5, b"a") + stored(6, b"b")))
    assert record_of(read, records(response_tree(read, Voice()))[1]) == ("t", 0, 6)
    refused = row_of(produce("t", b"a"), produced("t", -1, 6), error_code=6)
    assert record_of(refused, records(request_tree(refused, Voice()))[0]) is None


def test_a_batch_that_is_sent_again_after_a_lost_response_is_a_duplicate() -> None:
    rows = [
        row_of(produce("t", b"a"), produced("t", 3)),
        row_of(produce("t", b"a"), produced("t", 4), delivery=Delivery.LOST),
        row_of(produce("t", b"a"), produced("t", 5), client_id="another"),
        row_of(produce("t", b"b"), produced("t", 6)),
        row_of(produce("t", b"a"), produced("t", 7)),
    ]
    retries = RetryFinder()
    for row in rows:
        retries.read(row)
    assert parse_filter("is:duplicate").select(rows) == rows[-1:]
    assert (answered(rows[-1], Voice()), tone_of(rows[-1])) == ("ok, offset 7 (duplicate of offset 4)", "plain")
