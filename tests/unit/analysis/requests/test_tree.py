"""Tests for field trees and row summaries."""

import uuid
from collections.abc import Iterator, Sequence
from typing import Any

import pytest

from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.analysis.requests.wording import line_of
from kafkalab.engine.capture.field_nodes import FieldNode, path_at
from kafkalab.engine.capture.spans import layout_of
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.layout import FieldLayout, Layout
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import end_transaction_batch
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.wire import fetch, produce
from tests.unit.analysis.requests.rows import fetched, produced, row_of

SAY = Voice()
SAMPLES = {"string": "text", "bytes": b"\x00\x01", "records": b"no batch", "uuid": uuid.UUID(int=7), "bool": True}


def flat(nodes: Sequence[FieldNode]) -> Iterator[FieldNode]:
    for node in nodes:
        yield node
        yield from flat(node.children)


def named(nodes: Sequence[FieldNode], name: str) -> FieldNode:
    return next(node for node in flat(nodes) if node.name == name)


def filled(layout: Layout) -> dict[str, Any]:
    def value(field: FieldLayout) -> Any:
        return (
            SAMPLES.get(field.kafka_type, 0 if field.kafka_type == "error_code" else 1) if field.message is None else filled(field.message)
        )

    return {field.name: [value(field)] * 2 if field.is_array else value(field) for field in layout.fields}


@pytest.mark.exhaustive
@pytest.mark.parametrize("api_key", API_SPECS, ids=lambda key: API_SPECS[key].name)
def test_each_field_of_the_first_and_the_last_version_has_its_own_bytes(api_key: ApiKey) -> None:
    for version in {API_SPECS[api_key].min_version, API_SPECS[api_key].max_version}:
        request, response = (filled(layout_of(api_key, version, is_response=side)) for side in (False, True))
        row = row_of((api_key, version, request), response)
        assert row.api in line_of(row) and row.request is not None and row.response is not None
        for tree, frame in ((request_tree(row, SAY), row.request_frame), (response_tree(row, SAY), row.response_frame)):
            assert frame is not None and frame.size - tree[-1].end in (0, 1)
            for node in flat(tree[1:]):
                data = frame.whole()[node.start : node.end]
                if node.value == "text":
                    assert data.endswith(b"text")
                elif node.value == 1:
                    assert data.endswith((b"\x01", b"\x3f\xf0" + bytes(6)))


def test_codes_and_flags_are_in_words_and_a_byte_leads_to_its_field() -> None:
    row = row_of(produce("payments", b"one", b'{"id":913}'), produced("payments", -1, error_code=19), error_code=19)
    tree = request_tree(row, SAY)
    assert [named(tree, name).note for name in ("api_key", "acks", "producer_id", "attributes")] == [
        "Produce",
        "all in-sync replicas",
        "not idempotent",
        "CreateTime",
    ]
    assert named(response_tree(row, SAY), "error_code").note == "NOT_ENOUGH_REPLICAS"
    assert row.request_frame is not None
    *_, record, value = path_at(tree, row.request_frame.whole().index(b"913"))
    assert (record.name, value.name, value.text, value.topic) == ("record 1", "value", '{"id":913}', "payments")


def test_records_of_a_compressed_batch_share_its_bytes() -> None:
    tree = request_tree(row_of(produce("payments", b"one", b"two", codec=Codec.GZIP)), SAY)
    first, second = named(tree, "record 0"), named(tree, "record 1")
    assert (first.start, first.end, named([second], "value").text) == (second.start, named(tree, "batch").end, "two")
    assert named(tree, "attributes").note == "gzip, CreateTime"


def test_a_cut_batch_shows_its_whole_records_and_says_what_is_missing() -> None:
    tree = request_tree(row_of(produce("payments", b"one", bytes(100_000), b"three")), SAY)
    assert [(node.name, node.text, node.note) for node in named(tree, "batch").children[-2:]] == [
        ("record 0", "", ""),
        ("…", "2 records", "not captured"),
    ]


def test_a_corrupt_batch_and_a_marker_are_named() -> None:
    marker = end_transaction_batch(5, 0, is_commit=False, coordinator_epoch=0, timestamp_ms=1)
    assert named(response_tree(row_of(fetch("t"), fetched("t", marker)), SAY), "record 0").note == "ABORT"
    corrupt = marker[:61] + b"\xff" * (len(marker) - 61)
    tree = response_tree(row_of(fetch("t"), fetched("t", corrupt)), SAY)
    assert (named(tree, "crc").note, named(tree, "…").note) == ("does not match", "not readable")


def test_a_line_has_no_control_characters_of_the_client() -> None:
    assert line_of(row_of(produce("a\nb", b""), produced("a\nb", 0), client_id="\x1b[2J")).isprintable()
