"""Tests for a ZooKeeper server on real sockets: invalid input, link faults and request capture."""

import json
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from kafkalab.analysis.recording.blocks import BlockKind
from kafkalab.analysis.recording.contents import chunk_without_contents
from kafkalab.analysis.recording.file import save_recording
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.recording.requests import StoredRequests, read_requests, request_blocks
from kafkalab.analysis.requests.export import export_rows
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.query import InvalidRequestFilter, parse_filter
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.analysis.requests.wording import answered, asked, line_of, time_spent, tone_of
from kafkalab.engine.faults.network import CLIENTS, LinkFault
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeFailed
from kafkalab.engine.telemetry.ring import ClosingCause, Cursor, Delivery
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.engine.telemetry.zookeeper import ZnodeKey
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.access import digest_of
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkCode, ZkHandshake, ZkRequest, ZnodeAcl
from tests.support.apache.apache_zookeeper import four_letter_word
from tests.support.clients.zookeeper_socket import ZkSocket
from tests.support.clusters.ensemble import BareEnsemble
from tests.support.waiting import WAIT_S, wait_for
from tests.unit.analysis.recording.samples import blocks_of

pytestmark = pytest.mark.integration

NODE = 201
PING = ZkRequest(OpCode.PING)


@pytest.fixture
def server(tmp_path: Path) -> Iterator[BareEnsemble]:
    with BareEnsemble(tmp_path, 1) as ensemble:
        ensemble.hub.requests.configure(32 << 20, of_nodes=False)
        ensemble.runners[NODE].set_capture(ensemble.hub.requests.settings)
        yield ensemble


def rows_of(server: BareEnsemble, where: str = "") -> list[Row]:
    server.runners[NODE].flush_telemetry()
    history = RequestHistory()
    history.update(server.hub.requests.read(history.cursor))
    return parse_filter(where).select(history.all_rows())


def test_data_above_jute_maxbuffer_closes_only_that_connection(server: BareEnsemble) -> None:
    with ZkSocket(server.connect) as first, ZkSocket(server.connect) as second:
        session = first.handshake()
        assert first.ask(ZkRequest(OpCode.CREATE, "/large", bytes(1_000_000))).error == ZkCode.OK
        first.socket.sendall(wire.encode_request(2, ZkRequest(OpCode.SET_DATA, "/large", bytes(wire.JUTE_MAXBUFFER)))[:100])
        assert first.read() is None
        assert second.handshake(session) == session
        # Exceed the socket buffers, so that the server has to wait for the client.
        second.socket.sendall(wire.encode_request(3, ZkRequest(OpCode.GET_DATA, "/large")) * 20)
        assert [len(second.reply(OpCode.GET_DATA).data) for _ in range(20)] == [1_000_000] * 20
        assert "jute.maxbuffer" in rows_of(server, "is:connection")[-1].detail
    assert request_tree(rows_of(server, "zk.create")[0], Voice())[-1].note == "not captured"


def test_a_start_that_cannot_work_says_why(server: BareEnsemble, tmp_path: Path) -> None:
    spec = server.specs[NODE]
    for changed, why in (
        (replace(spec, config={"tickTime": "soon"}), "tickTime"),
        (replace(spec, data_dir=tmp_path / "other"), "is taken"),
    ):
        runner = NodeRunner(changed, server.hub)
        runner.start()
        with pytest.raises(NodeFailed, match=why):
            runner.wait_ready(WAIT_S)
    assert four_letter_word(server.connect, "ruok") == "imok"


def test_a_cut_link_expires_the_session_of_that_broker_alone(server: BareEnsemble) -> None:
    with ZkSocket(server.connect) as broker, ZkSocket(server.connect) as again, ZkSocket(server.connect) as client:
        client.handshake()
        broker.handshake(ZkHandshake(60_000, node_id=2))
        broker.ask(ZkRequest(OpCode.CREATE, "/2", flags=wire.EPHEMERAL))
        session = again.handshake(ZkHandshake(200, node_id=2))
        server.runners[NODE].set_link_faults((LinkFault(2, NODE, is_cut=True),))
        broker.socket.sendall(wire.encode_request(2, ZkRequest(OpCode.DELETE, "/2")))
        assert again.ask(PING) is None
        assert client.ask(ZkRequest(OpCode.EXISTS, "/2")).error == ZkCode.OK
        server.runners[NODE].set_link_faults(())
        assert broker.reply(OpCode.DELETE).error == ZkCode.OK
    with ZkSocket(server.connect) as late:
        assert late.handshake(session).timeout_ms == 0
    assert rows_of(server, "is:node") == []


def test_rows_tell_requests_replies_and_events(server: BareEnsemble, tmp_path: Path) -> None:
    failing = (ZkRequest(OpCode.CHECK, "/a", version=4), ZkRequest(OpCode.DELETE, "/config/topics/t"))
    with ZkSocket(server.connect) as client:
        session_id = client.handshake().session_id
        client.ask(ZkRequest(OpCode.EXISTS, "/a", watch=True))
        client.ask(ZkRequest(OpCode.CREATE2, "/a", b"hello", flags=wire.EPHEMERAL))
        client.ask(ZkRequest(OpCode.MULTI, operations=failing))
        client.ask(ZkRequest(OpCode.GET_CHILDREN, "/"))
        client.ask(PING)
        client.ask(ZkRequest(106))
        client.socket.sendall(wire.pack_buffer(wire.REQUEST_HEADER.pack(9, OpCode.GET_DATA) + b"\0"))
        client.reply(OpCode.GET_DATA)
        client.ask(ZkRequest(OpCode.CLOSE_SESSION))
        assert client.read() is None
    rows, say = rows_of(server), Voice()
    assert [(row.api, asked(row, say), answered(row, say), tone_of(row)) for row in rows[1:-1]] == [
        ("zk.connect", "a new session, 60000 ms", f"session {session_id:#x}, 60000 ms", "plain"),
        ("zk.exists", "/a, watch", "NO_NODE", "plain"),
        ("zk.create2", "/a, ephemeral, 5 bytes", "/a, version 0", "plain"),
        ("zk.event", "/a", "NodeCreated", "plain"),
        ("zk.multi", "check /a, delete /config/topics/t", "BAD_VERSION", "error"),
        ("zk.getChildren", "/", "2 children", "plain"),
        ("zk.ping", "", "ok", "quiet"),
        ("zk.unknown", "", "UNIMPLEMENTED", "error"),
        ("zk.getData", "", "MARSHALLING_ERROR", "error"),
        ("zk.closeSession", "", "ok", "plain"),
    ]
    create, multi = rows[3], rows[5]
    assert (create.request.data, create.response.stat.ephemeral_owner, multi.request.operations[0].version) == (b"hello", session_id, 4)
    assert [result.error for result in multi.response.results] == [ZkCode.BAD_VERSION, ZkCode.RUNTIME_INCONSISTENCY]
    data = next(node for node in request_tree(create, say) if node.name == "data")
    assert create.request_frame.whole()[data.start : data.end] == wire.pack_buffer(b"hello")
    for row in rows:
        assert line_of(row)
        assert all(spent_ms >= 0 for _, spent_ms in time_spent(row, say))
        assert all(node.name for node in (*request_tree(row, say), *response_tree(row, say)))
    for where in ("zk.multi", "topic:t", "znode:/config/*", "error:bad_version", "api:zk.mu* error:any", "topics/t"):
        assert [row.id for row in parse_filter(where).select(rows)] == [multi.id], where
    assert parse_filter("acks=1").select(rows) == []
    with pytest.raises(InvalidRequestFilter, match=r"Did you mean zk\.getData"):
        parse_filter("api:zk.getDate")
    export_rows(rows, tmp_path / "rows.pcapng")
    export_rows(rows, tmp_path / "rows.jsonl")
    assert json.loads((tmp_path / "rows.jsonl").read_text(encoding="utf-8").splitlines()[3])["request"]["path"] == "/a"
    chunks = [chunk_without_contents(chunk) for _, _, chunk in server.hub.requests.read(Cursor()).finished]
    recorded = RequestHistory()
    recorded.update(read_requests(request_blocks(StoredRequests(chunks, {}, 0))))
    assert list(map(line_of, recorded.rows)) == list(map(line_of, rows))


def test_secrets_are_never_kept(server: BareEnsemble) -> None:
    digest = digest_of(b"alice:hunter2")
    user = b'{"config":{"SCRAM-SHA-256":"stored_key=c2VjcmV0","quota":"7"}}'
    with ZkSocket(server.connect) as first, ZkSocket(server.connect) as client:
        session = client.handshake(first.handshake())
        client.ask(ZkRequest(OpCode.AUTH, scheme="digest", data=b"alice:hunter2"))
        client.ask(ZkRequest(OpCode.CREATE, "/user", user, acls=(ZnodeAcl(wire.MAY_ALL, "digest", digest),)))
        assert client.ask(ZkRequest(OpCode.GET_DATA, "/user")).data == user
        assert client.ask(ZkRequest(OpCode.GET_ACL, "/user")).acls[0].id == digest
        client.socket.sendall(wire.pack_buffer(wire.REQUEST_HEADER.pack(5, 102) + wire.pack_buffer(b"hunter2")))
        client.reply(102)
        login, read = rows_of(server, "zk.auth zk.getData")
    kept = b"".join(chunk.packed for _, _, chunk in server.hub.requests.read(Cursor()).finished)
    assert [secret for secret in (session.password, b"hunter2", digest[6:].encode(), b"c2VjcmV0") if secret in kept] == []
    assert (login.request.scheme, login.request.data, read.connection.principal) == ("digest", "[hidden]", "digest:alice")
    assert json.loads(read.response.data)["config"] == {"SCRAM-SHA-256": "*" * 19, "quota": "7"}


@pytest.mark.parametrize("contents", [True, False])
def test_recordings_never_have_broker_secrets_and_have_user_data_only_with_contents(
    server: BareEnsemble, tmp_path: Path, contents: bool
) -> None:
    znodes = {
        "/config": None,
        "/config/brokers": None,
        "/config/shop": b"private",
        "/config/brokers/1": b'{"version":1,"config":{"reporter.login":"hunter2","log.retention.ms":"86400123"}}',
        "/large": b"private" * 20_000,
    }
    with ZkSocket(server.connect) as client:
        client.handshake()
        client.ask(ZkRequest(OpCode.MULTI, operations=tuple(ZkRequest(OpCode.CREATE, *znode) for znode in znodes.items())))
        for znode, data in znodes.items():
            client.ask(ZkRequest(OpCode.SET_DATA, znode, data, version=7))
            assert client.ask(ZkRequest(OpCode.GET_DATA, znode)).data == data
        wait_for(lambda: len(rows_of(server, "zk.getData")) == len(znodes) and ZnodeKey("/large") in server.hub.levels(), "the telemetry")
    recording, path = Recording(), tmp_path / "run.kafkalab"
    recording.add([], server.hub.levels(), 0, 1.0)
    save_recording(path, recording, server.hub.requests.read(Cursor()), contents=contents)
    for kind in (BlockKind.FRAMES, BlockKind.REQUESTS):
        stored = b"".join(block.unpack() for block in blocks_of(path) if block.kind == kind)
        assert (b"hunter2" in stored, b"private" in stored, b"86400123" in stored) == (False, contents, True)


def test_a_response_that_a_cut_link_holds_back_is_lost_with_its_node(server: BareEnsemble) -> None:
    with ZkSocket(server.connect) as client:
        client.handshake()
        server.runners[NODE].set_link_faults((LinkFault(NODE, CLIENTS, is_cut=True),))
        client.socket.sendall(wire.encode_request(1, ZkRequest(OpCode.CREATE, "/a")))
        wait_for(lambda: [row.delivery for row in rows_of(server, "zk.create")] == [Delivery.SENDING], "the held answer")
        server.runners[NODE].kill()
        server.hub.requests.end_node(NODE, ClosingCause.KILLED)
        assert client.read() is None
    assert answered(rows_of(server, "zk.create")[0], Voice()) == "/a; not delivered: the node was killed"
