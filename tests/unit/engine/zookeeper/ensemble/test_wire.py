"""Tests for ZooKeeper messages. tests/conformance/zookeeper verifies the encoding against kazoo and Apache ZooKeeper."""

from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkCode, ZkFrames, ZkHandshake, ZkMalformed, ZkReply, ZkRequest, ZnodeStat

STAT = ZnodeStat(*range(1, 12))


def test_a_multi_and_its_results_come_back_as_they_were_written() -> None:
    operations = (ZkRequest(OpCode.CREATE, "/한", None, flags=3), ZkRequest(OpCode.SET_DATA, "/a", b"", 7), ZkRequest(OpCode.CHECK, "/a"))
    multi = ZkRequest(OpCode.MULTI, operations=operations)
    frame = wire.encode_request(5, multi)
    assert wire.decode_request(frame[4:]) == (5, multi)
    assert len(frame) == len(wire.encode_request(5, ZkRequest(OpCode.MULTI))) + sum(map(wire.operation_size, operations))
    for results, failure in (
        ((ZkReply(OpCode.CREATE, path="/a"), ZkReply(OpCode.SET_DATA, stat=STAT), ZkReply(OpCode.CHECK)), 0),
        (tuple(ZkReply(OpCode.ERROR, code) for code in (0, ZkCode.BAD_VERSION, ZkCode.RUNTIME_INCONSISTENCY)), ZkCode.BAD_VERSION),
    ):
        reply = wire.decode_reply(OpCode.MULTI, wire.encode_reply(5, 9, ZkReply(OpCode.MULTI, results=results))[4:])
        assert (reply.results, reply.failure) == (results, failure)


def test_a_handshake_names_its_node_and_may_lack_the_last_flag() -> None:
    hello = ZkHandshake(6_000, 7, b"p" * 16, 9, node_id=2)
    assert wire.decode_client_handshake(wire.encode_client_handshake(hello)[4:]) == hello
    plain = hello._replace(node_id=None)
    assert wire.decode_client_handshake(wire.encode_client_handshake(plain)[4:-1]) == plain


def test_frames_are_cut_wherever_the_reads_end_and_a_length_above_the_limit_is_refused_before_its_body() -> None:
    frames, bodies = ZkFrames(3), []
    for byte in wire.pack_buffer(b"abc") + wire.pack_buffer(b""):
        frames.feed(bytes([byte]))
        bodies += iter(frames.take, None)
    assert bodies == [b"abc", b""]
    frames.feed(wire.INT.pack(4))
    with pytest.raises(ZkMalformed, match=r"jute\.maxbuffer"):
        frames.take()


@given(st.sampled_from(OpCode), st.lists(st.sampled_from([b"\0\0\0\0", b"\0\0\0\1", b"\x7f\xff\xff\xff", b"\xff" * 4, b"\0", b"/"])))
def test_any_bytes_are_read_or_called_malformed(op: OpCode, pieces: list[bytes]) -> None:
    with suppress(ZkMalformed):
        assert wire.decode_request(wire.REQUEST_HEADER.pack(1, op) + b"".join(pieces))[1].op == op
    with suppress(ZkMalformed):
        assert wire.decode_reply(op, bytes(16) + b"".join(pieces)).op == op
