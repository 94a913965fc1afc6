"""Tests for the request filter language."""

from contextlib import suppress

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kafkalab.analysis.requests.query import KEYS, InvalidRequestFilter, parse_filter
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import Delivery
from tests.support.clients.wire import fetch, produce
from tests.unit.analysis.requests.rows import fetched, produced, row_of

TWO_ERRORS = {
    "topics": [{"name": "orders", "partitions": [{"partition_index": 0, "error_code": 3}, {"partition_index": 1, "error_code": 27}]}]
}
ROWS = {
    "a": row_of(produce("payments", b"19.99", acks=1), produced("payments", 2**53 + 1)),
    "b": row_of(produce("orders", b"socks"), produced("orders", 7), client_id="my shop", latency_ms=2_500, delivery=Delivery.LOST),
    "c": row_of(fetch("payments"), fetched("payments", b""), client_id="billing-1", latency_ms=500, is_idle=True),
    "d": row_of((ApiKey.HEARTBEAT, 3, {"group_id": "billing", "member_id": "m-1"}), {}, client_id="billing-1", is_idle=True),
    "e": row_of((ApiKey.OFFSET_COMMIT, 8, {"group_id": "billing", "topics": [{"name": "orders"}]}), TWO_ERRORS, error_code=3),
}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", "abcde"),
        ("topic:payments !Fetch !Heartbeat", "a"),
        ("produce Fetch", "abc"),
        ("api:Offset*", "e"),
        ("topic:payments,orders", "abce"),
        ("topic:payments topic:orders !api:fetch,OffsetCommit", "ab"),
        ("topic:pay", ""),
        ("client:*-1", "cd"),
        ('client:"my shop"', "b"),
        ("client!=pay-api", "bcd"),
        ("group:billing", "de"),
        ("user:alice broker:1 version<4", "d"),
        ("BILL", "cde"),
        ("error:any", "e"),
        ("error:none", "abcd"),
        ("error:rebalance_in_progress", "e"),
        ("latency > 100 latency<2s", "c"),
        ("latency>1,000", "b"),
        ("latency>2,499.5ms latency<1min", "b"),
        ("latency>-1s", "abcde"),
        ("size>1,000", ""),
        ("size<1KiB", "abcde"),
        ("broker:1,101", "abcde"),
        ("broker:1,000", ""),
        ("latency=500,600", "c"),
        ("request.timeout_ms>30,000", ""),
        ("is:undelivered", "b"),
        ("!is:idle", "abe"),
        ("acks=-1", "b"),
        ("request.timeout_ms>=30000", "ab"),
        ("response.acks=1", ""),
        (f"base_offset={2**53 + 1}", "a"),
        (f"base_offset={2**53}", ""),
        ("member_id:m-*", "d"),
        ("error_code=REBALANCE_IN_PROGRESS", "e"),
        ("record:sock", "b"),
    ],
)
def test_a_filter_selects(text: str, expected: str) -> None:
    assert parse_filter(text).select(ROWS.values()) == [ROWS[name] for name in expected]


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("api:Prodcue", "Did you mean Produce"),
        ("error:NOT_COORDINATER", "Did you mean NOT_COORDINATOR"),
        ("is:idel", "Did you mean idle"),
        ("ack=1", "Did you mean acks"),
        ("latency>slow", "Enter a number"),
        ("topic>5", "not a numeric field"),
        ("topic:", "value is missing"),
        ('client:"a', "quotation mark"),
        ("a" * 3_000, "too long"),
    ],
    ids=lambda value: value[:20],
)
def test_an_error_is_explained(text: str, complaint: str) -> None:
    with pytest.raises(InvalidRequestFilter, match=complaint):
        parse_filter(text)


def test_a_field_that_changes_between_a_clients_requests_is_read_again() -> None:
    rows = [row_of(produce("payments", b"a", acks=acks)) for acks in (1, 1, 0, 0, 1, -1)]
    assert parse_filter("acks=1").select(rows) == [rows[0], rows[1], rows[4]]


def test_only_fields_and_records_need_decoding() -> None:
    assert [parse_filter(text).decodes for text in ("topic:a error:any size>1kb", "Produce acks=1", "!record:a")] == [False, True, True]


@settings(deadline=None)
@given(st.lists(st.sampled_from([*KEYS, "acks", "Fetch", *'!:=<>,*" 1-.\\가\ud800']), max_size=8).map("".join))
def test_any_text_is_a_filter_or_is_rejected(text: str) -> None:
    with suppress(InvalidRequestFilter):
        assert set(parse_filter(text).select(ROWS.values())) <= set(ROWS.values())


APPLICATIONS = ["job.py", "mail/job.py", "job.py #2", "node shop/server.js", "other.py"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("app:job.py", ["job.py", "mail/job.py", "job.py #2"]),
        ("!app:job.py", ["node shop/server.js", "other.py"]),
        ("app:mail/job.py", ["mail/job.py"]),
        ('app:"job.py #1"', ["job.py"]),
        ('"node server.js"', ["node shop/server.js"]),
    ],
)
def test_an_application_is_selected_by_its_plain_name(text: str, expected: list[str]) -> None:
    rows = [row_of(produce("orders", b"x"), produced("orders", 0)) for _ in APPLICATIONS]
    for row, application in zip(rows, APPLICATIONS, strict=True):
        row.origin = row.origin._replace(connection=row.connection._replace(application=application))
    assert [row.application for row in parse_filter(text).select(rows)] == expected
