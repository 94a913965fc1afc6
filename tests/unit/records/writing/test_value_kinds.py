"""Tests for telling whether a value looks like a topic's other values."""

import pytest

from kafkalab.records.writing.value_kinds import ValueKind, kind_of, prevailing_kind


@pytest.mark.parametrize(
    ("value", "kind"),
    [
        (b'{"id": 7}', ValueKind.JSON),
        (b"order 7", ValueKind.TEXT),
        (b"\x02a\x0aItem2\xf6\x28\xe6\x42", ValueKind.BINARY),
        (b"\0\0\0\0\3\x02a", ValueKind.WITH_SCHEMA_ID),
        ((1 << 30).to_bytes(8), ValueKind.BINARY),
        (b"", None),
        (None, None),
    ],
)
def test_the_kind_of_a_value(value, kind):
    assert kind_of(value, ()) is kind


def test_a_schema_id_can_be_in_a_header():
    assert kind_of(b"\x02a", (("__value_schema_id", b"\0\0\0\0\3"),)) is ValueKind.WITH_SCHEMA_ID


@pytest.mark.parametrize(
    ("kinds", "expected"),
    [
        ([ValueKind.BINARY] * 7 + [ValueKind.JSON], ValueKind.BINARY),
        ([ValueKind.TEXT, None, None], ValueKind.TEXT),
        ([ValueKind.TEXT] * 5 + [ValueKind.JSON] * 3, None),
        ([], None),
    ],
)
def test_a_mixed_or_empty_topic_has_no_prevailing_kind(kinds, expected):
    assert prevailing_kind(kinds) is expected
