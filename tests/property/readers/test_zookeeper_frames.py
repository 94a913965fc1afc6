"""Tests that malformed ZooKeeper frames never crash the server, the capture or the reply decoder."""

import random

import pytest

from kafkalab.engine.capture.packing import ZOOKEEPER_KEY
from kafkalab.engine.capture.zookeeper import ZkMessage, keep_frame, paths_in, without_user_data
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkMalformed, ZkReply, ZkRequest, ZnodeStat
from tests.support.fakes.zookeeper import MemoryClient, MemoryEnsemble
from tests.support.fuzzing import RUNS, fuzz, memory_cap, mutated_bytes

pytestmark = pytest.mark.parametrize(("seed", "factor"), RUNS)

DATA = b'{"config":{"password":"a:b"}}'
OPERATIONS = (ZkRequest(OpCode.CREATE, "/a/b", DATA), ZkRequest(OpCode.SET_DATA, "/a", DATA), ZkRequest(OpCode.DELETE, "/a/b"))
REQUESTS = [ZkRequest(op, "/a", DATA, watch=True, operations=OPERATIONS, scheme="digest", data_watches=("/a",)) for op in OpCode]
RESULTS = (ZkReply(OpCode.CREATE, path="/a"), ZkReply(OpCode.ERROR, -101))
REPLIES = [ZkReply(op, 0, "/a", DATA, ZnodeStat(*range(11)), ("b", "c"), wire.OPEN_ACL, RESULTS) for op in wire.REPLY_FIELDS]


def capture(op: int, body: bytes, *, is_response: bool) -> None:
    api_key, frame = ZOOKEEPER_KEY + op, wire.pack_buffer(body)
    kept = keep_frame(api_key, frame, is_response=is_response)
    for captured in (kept, without_user_data(api_key, kept, is_response=is_response, paths=paths_in(api_key, kept))):
        assert captured.size == len(frame)
        ZkMessage(api_key, captured, is_response=is_response).words(Voice())


def test_requests(seed: int, factor: int) -> None:
    def read(request: tuple[int, bytes]) -> None:
        op, body = request
        ensemble = MemoryEnsemble(2)
        healthy = ensemble.connect()
        healthy.ask(OpCode.CREATE, "/a")
        sender = ensemble.connect()
        sender.send = lambda frame: None  # A mutated xid can make a reply look like an event.
        sender.conversation.receive(wire.pack_buffer(body))
        ensemble.clock.advance(0)
        assert healthy.ask(OpCode.CREATE, "/still-serving").error == 0
        assert ensemble.servers[0].snapshot() == ensemble.servers[1].snapshot()
        capture(op, body, is_response=False)
        wire.decode_request(body)

    rng = random.Random(seed)
    fuzz(
        read,
        [(sent_request.op, mutated_bytes(rng, wire.encode_request(1, sent_request)[4:])) for sent_request in REQUESTS * 6 * factor],
        ZkMalformed,
    )


def test_replies(seed: int, factor: int) -> None:
    def read(reply: tuple[int, bytes]) -> None:
        capture(*reply, is_response=True)
        wire.decode_reply(*reply)

    rng = random.Random(seed)
    fuzz(
        read,
        [(sample_reply.op, mutated_bytes(rng, wire.encode_reply(1, 2, sample_reply)[4:])) for sample_reply in REPLIES * 10 * factor],
        ZkMalformed,
    )


def test_handshakes(seed: int, factor: int) -> None:
    rng, handshake = random.Random(seed), wire.encode_client_handshake(wire.ZkHandshake(6_000, node_id=1))
    with memory_cap():
        for _ in range(50 * factor):
            ensemble = MemoryEnsemble(2)
            MemoryClient(ensemble, rng.choice(ensemble.servers)).conversation.receive(mutated_bytes(rng, handshake))
            assert ensemble.connect().ask(OpCode.CREATE, "/still-serving").error == 0
