"""Tests that any ZooKeeper client input can be captured and displayed. The server node tests cover real connections."""

from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.capture.zookeeper import API_NAMES, ZkMessage, keep_frame, paths_in
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.engine.zookeeper.ensemble import wire

PIECES = [bytes(4), b"\0\0\0\1", b"\0\0\0\5", b"\0\0\0\2/a", b"\xff" * 4, b"\0", b"\1", b'"password":"', b"\0\0\0\6digest\0\0\0\3a:b"]


@given(st.sampled_from(sorted(API_NAMES)), st.booleans(), st.lists(st.sampled_from(PIECES), max_size=20))
def test_any_frame_keeps_its_size_and_has_fields_within_it(api_key: int, is_response: bool, pieces: list[bytes]) -> None:
    frame = wire.pack_buffer(bytes(8) + b"".join(pieces))
    kept = keep_frame(api_key, frame, is_response=is_response)
    message = ZkMessage(api_key, kept, is_response=is_response)
    assert kept.size == len(frame) == message.fields.header.size + 4
    assert all(0 <= node.start <= node.end <= len(frame) for node in message.nodes)
    assert all(isinstance(text, str) for text in (*message.words(Voice()), *paths_in(api_key, kept)))
