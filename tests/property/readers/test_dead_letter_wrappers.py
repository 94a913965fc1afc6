"""Checks that any JSON value is either unwrapped or left alone."""

import json

from hypothesis import given
from hypothesis import strategies as st

from kafkalab.records.decoding import Decoder
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.value_kinds import UsualValues
from kafkalab.records.writing.wrappers import find_wrapper

NAMES = st.sampled_from(["originalValue", "payload_base64", "message", "value", "key", "headers", "topic", "offset", "type", "data"])
SCALARS = st.none() | st.booleans() | st.integers() | st.floats() | st.text() | st.sampled_from(["Buffer", "AAAAAAE=", "\ud800"])
VALUES = st.recursive(SCALARS, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(NAMES, inner), max_leaves=10)


@given(st.dictionaries(NAMES, VALUES), st.none() | st.binary())
def test_a_wrapper_yields_bytes(fields, key):
    decoder = Decoder("dlq")
    record = ListedRecord("dlq", 0, 0, 0, key, json.dumps({"error": "timeout", "payload": "text", **fields}).encode(), ())
    wrapper = find_wrapper(record, decoder)
    assert wrapper is not None
    original = wrapper.original(record, UsualValues("orders", (), decoder))
    assert isinstance(original.key, bytes | None)
    assert isinstance(original.value, bytes | None)
