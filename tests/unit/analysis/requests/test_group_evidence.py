"""Tests that the request filter, the findings and the summaries attribute a Fetch request to the same group."""

from typing import Any

import pytest

from kafkalab.analysis.applications.state import Source
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.sampling import Seen, connection_id
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import MATCHES_KEPT_MAX, CapturedBatch, ConnectionMatch, Cursor, FetchMatch, RequestRing, RowChunk
from tests.support.clients.wire import fetch
from tests.unit.analysis.requests.rows import chunk_of, fetched


def commit(group: str) -> RowChunk:
    topics = [{"name": "orders", "partitions": [{"partition_index": 0}]}]
    return chunk_of((ApiKey.OFFSET_COMMIT, 8, {"group_id": group, "topics": topics}), {"topics": topics})


def step(api_key: ApiKey, group: str) -> RowChunk:
    return chunk_of((api_key, 1, {"group_id": group}), {})


def read(number: int, **connection: Any) -> RowChunk:
    return chunk_of(fetch("orders"), fetched("orders", b""), connection={"id": number, **connection})


def ring_of(*chunks: RowChunk) -> RequestRing:
    ring = RequestRing()
    ring.configure(1_000_000, of_nodes=False)
    ring.add(CapturedBatch(1, chunks, {}, {}))
    return ring


def fetches_in(ring: RequestRing) -> list[Row]:
    history = RequestHistory()
    history.update(ring.read(Cursor()))
    return [row for row in history.rows if row.api_key == ApiKey.FETCH]


@pytest.mark.parametrize(("matched", "expected"), [(("audit",), ("audit",)), (("audit", "billing"), ("audit", "billing"))])
def test_two_groups_with_one_client_id_are_told_apart_only_by_a_match(matched: tuple[str, ...], expected: tuple[str, ...]) -> None:
    match = FetchMatch("orders", matched)
    ring = ring_of(commit("audit"), commit("billing"), read(3))
    ring.add_matches([ConnectionMatch(1, 0.0, 3, match)])
    (row,) = fetches_in(ring)
    assert row.concerned_groups == expected

    mirror = ClusterMirror()
    mirror.applications.take_ledger(LedgerUpdate([], {}, {(1, 3, 0.0): {match}}))
    mirror.take_row(Seen(row))
    (client,) = mirror.applications.by_name[row.application].clients()
    for group in ("audit", "billing"):
        client.session(group, 0).topics.add("orders")
    assert Source(client, "orders", connection_id(row.connection), 0, row.at_ms).groups == expected
    assert mirror.group_of(Client(row.application, row.client_id), "orders", row.id) == (expected[0] if len(expected) == 1 else "")


def test_a_fetch_belongs_to_the_group_that_the_client_was_in_at_the_time() -> None:
    first = [step(ApiKey.JOIN_GROUP, "audit"), read(3), commit("audit"), step(ApiKey.LEAVE_GROUP, "audit")]
    second = [step(ApiKey.JOIN_GROUP, "billing"), read(4), commit("billing")]
    assert [row.concerned_groups for row in fetches_in(ring_of(*first, *second))] == [("audit",), ("billing",)]


def test_matches_are_read_once_survive_clearing_and_are_limited() -> None:
    ring = ring_of()
    matches = [ConnectionMatch(1, 0.0, number, FetchMatch("orders", ("audit",))) for number in range(MATCHES_KEPT_MAX + 1)]
    ring.add_matches(matches)
    cursor = ring.read(Cursor()).cursor
    assert not ring.read(cursor).matches
    ring.clear()
    assert ring.read(cursor).matches == matches[1:]
