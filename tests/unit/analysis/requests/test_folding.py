"""Tests for folding empty fetches into one row."""

from typing import Any

import pytest

from kafkalab.analysis.requests.folding import FetchFolding, FoldedRows
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import Delivery
from tests.support.clients.wire import fetch
from tests.unit.analysis.requests.rows import fetched, row_of


def fetch_row(topic: str = "orders", *, is_idle: bool = True, **more: Any) -> Row:
    return row_of(fetch(topic), fetched(topic, b""), is_idle=is_idle, **more)


def folded(rows: list[Row]) -> FoldedRows:
    folding = FetchFolding()
    for row in rows:
        folding.add([row])
    return folding.result([])


def test_each_connection_has_its_own_count() -> None:
    rows = [fetch_row(connection={"id": number}) for number in (1, 2, 1, 2, 1)]
    assert folded(rows) == (rows[:2], {rows[0]: 3, rows[1]: 2})


@pytest.mark.parametrize("difference", [{"is_idle": False}, {"delivery": Delivery.LOST}, {"topic": "audits"}])
def test_a_different_fetch_ends_the_series(difference: dict[str, Any]) -> None:
    rows = [fetch_row(), fetch_row(**difference), fetch_row(), fetch_row()]
    assert folded(rows) == (rows[:3], {rows[2]: 2})


def test_a_heartbeat_is_listed_and_does_not_end_the_series() -> None:
    heartbeat = (ApiKey.HEARTBEAT, 1, {"group_id": "billing", "generation_id": 1, "member_id": "m"})
    rows = [fetch_row(), row_of(heartbeat, {"error_code": 0}, is_idle=True), fetch_row()]
    assert folded(rows) == (rows[:2], {rows[0]: 2})


def test_a_waiting_fetch_is_listed_and_not_counted() -> None:
    first = fetch_row()
    folding = FetchFolding()
    folding.add([first, fetch_row()])
    waiting = row_of(fetch("orders"), delivery=Delivery.WAITING)
    assert folding.result([waiting]) == ([first, waiting], {first: 2})
