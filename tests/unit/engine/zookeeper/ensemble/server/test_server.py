"""Tests for the server's client-facing behavior. tests/conformance/zookeeper compares its responses with Apache ZooKeeper."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.telemetry import zookeeper as told
from kafkalab.engine.telemetry.events import BadInput
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.access import digest_of
from kafkalab.engine.zookeeper.ensemble.server.conversation import BACKLOG_BYTES_MAX, WRITES_IN_FLIGHT_MAX
from kafkalab.engine.zookeeper.ensemble.server.server import HANDSHAKE_TIMEOUT_MS
from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings
from kafkalab.engine.zookeeper.ensemble.wire import (
    EPHEMERAL,
    SEQUENTIAL,
    OpCode,
    WatchEvent,
    ZkCode,
    ZkHandshake,
    ZkReply,
    ZkRequest,
    ZnodeAcl,
)
from kafkalab.engine.zookeeper.ensemble.wire import WatchEventType as Happened
from tests.support.fakes.zookeeper import MemoryClient, MemoryEnsemble

LEADER, FOLLOWER = 0, 1


@pytest.fixture
def ensemble() -> MemoryEnsemble:
    return MemoryEnsemble(2)


@pytest.fixture
def client(ensemble: MemoryEnsemble) -> MemoryClient:
    return ensemble.connect(ZkHandshake(60_000))


def run(ensemble: MemoryEnsemble, duration_ms: int) -> None:
    """Advance the clock while sending the follower's heartbeats."""
    for _ in range(duration_ms // 50):
        ensemble.servers[LEADER].handle_heartbeat(ensemble.servers[FOLLOWER].heartbeat())
        ensemble.clock.advance(50)


# --- the tree ------------------------------------------------------------------------------------


def test_the_sequential_suffix_counts_creations_and_the_stat_counts_deletions_too(client: MemoryClient) -> None:
    client.ask(OpCode.CREATE, "/q")
    first = client.ask(OpCode.CREATE, "/q/n-", flags=SEQUENTIAL).path
    client.ask(OpCode.DELETE, first)
    second = client.ask(OpCode.CREATE2, "/q/", data=b"", flags=SEQUENTIAL)
    parent = client.ask(OpCode.GET_DATA, "/q")
    assert (first, second.path) == ("/q/n-0000000000", "/q/0000000001")
    assert (parent.data, parent.stat.cversion, parent.stat.num_children, parent.stat.pzxid) == (None, 3, 1, second.stat.czxid)
    assert client.ask(OpCode.GET_DATA, second.path).data == b""


@pytest.mark.parametrize(
    ("op", "path", "fields", "code"),
    [
        (OpCode.CREATE, "/a", {}, ZkCode.NODE_EXISTS),
        (OpCode.CREATE, "/b/c", {}, ZkCode.NO_NODE),
        (OpCode.CREATE, "/a/e/x", {}, ZkCode.NO_CHILDREN_FOR_EPHEMERALS),
        *((OpCode.CREATE, path, {}, ZkCode.BAD_ARGUMENTS) for path in ("", "b", "/a/", "//b", "/a/..", "/\0", "/\x7f", "/\ufffd")),
        (OpCode.CREATE, "/b", {"flags": 9}, ZkCode.BAD_ARGUMENTS),
        (OpCode.CREATE, "/b", {"acls": ()}, ZkCode.INVALID_ACL),
        (OpCode.CREATE, "/b", {"acls": (ZnodeAcl(31, "auth", ""),)}, ZkCode.INVALID_ACL),
        (OpCode.DELETE, "/a", {}, ZkCode.NOT_EMPTY),
        (OpCode.DELETE, "/zookeeper/quota", {}, ZkCode.BAD_ARGUMENTS),
        (OpCode.SET_DATA, "/a", {"version": 1}, ZkCode.BAD_VERSION),
        (OpCode.SET_DATA, "/zookeeper/config", {}, ZkCode.NO_AUTH),
        (OpCode.MULTI, "", {"operations": (ZkRequest(OpCode.CREATE, "/b"), ZkRequest(19))}, ZkCode.UNIMPLEMENTED),
        *((op, "/b", {}, ZkCode.UNIMPLEMENTED) for op in (16, 19, 21, 106, 999, OpCode.CREATE_SESSION)),
    ],
)
def test_a_rejected_request_changes_nothing(
    ensemble: MemoryEnsemble, client: MemoryClient, op: int, path: str, fields: Any, code: ZkCode
) -> None:
    client.ask(OpCode.CREATE, "/a")
    client.ask(OpCode.CREATE, "/a/e", flags=EPHEMERAL)
    before = ensemble.servers[FOLLOWER].snapshot()
    assert client.ask(op, path, **fields).error == code
    assert ensemble.servers[FOLLOWER].snapshot() == before
    assert client.ask(OpCode.PING).error == ZkCode.OK


def test_a_multi_that_fails_leaves_no_trace_and_fires_no_watch(client: MemoryClient) -> None:
    client.ask(OpCode.CREATE, "/a", data=b"old")
    client.ask(OpCode.CREATE, "/a/e", flags=EPHEMERAL)
    before = [client.ask(op, path, watch=True) for op in (OpCode.GET_DATA, OpCode.GET_CHILDREN2) for path in ("/", "/a", "/a/e")]
    operations = (
        ZkRequest(OpCode.SET_DATA, "/a", b"new"),
        ZkRequest(OpCode.CREATE, "/s", flags=SEQUENTIAL | EPHEMERAL),
        ZkRequest(OpCode.DELETE, "/a/e"),
        ZkRequest(OpCode.CHECK, "/a", version=0),
        ZkRequest(OpCode.DELETE, "/a"),
    )
    results = client.ask(OpCode.MULTI, operations=operations).results
    assert [result.error for result in results] == [0, 0, 0, ZkCode.BAD_VERSION, ZkCode.RUNTIME_INCONSISTENCY]
    assert [client.ask(op, path) for op in (OpCode.GET_DATA, OpCode.GET_CHILDREN2) for path in ("/", "/a", "/a/e")] == before
    assert (client.ask(OpCode.GET_EPHEMERALS, "/").children, client.received) == (("/a/e",), [])


def test_a_digest_acl_admits_only_the_right_password(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    client.ask(OpCode.AUTH, scheme="digest", data=b"alice:secret")
    client.ask(OpCode.CREATE, "/mine", acls=(ZnodeAcl(wire.MAY_ALL, "auth", ""),))
    assert client.ask(OpCode.GET_ACL, "/mine").acls == (ZnodeAcl(wire.MAY_ALL, "digest", "alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E="),)
    other = ensemble.connect(server=FOLLOWER)
    assert other.ask(OpCode.AUTH, scheme="digest", data=b"alice:wrong").error == ZkCode.OK
    assert {other.ask(op, "/mine").error for op in (OpCode.GET_DATA, OpCode.SET_DATA, OpCode.SET_ACL)} == {ZkCode.NO_AUTH}
    other.ask(OpCode.AUTH, scheme="digest", data=b"alice:secret")
    assert other.ask(OpCode.SET_DATA, "/mine").error == ZkCode.OK
    assert (other.ask(OpCode.AUTH, scheme="kerberos").error, other.refusal is not None) == (ZkCode.AUTH_FAILED, True)


def test_a_snapshot_has_all_that_later_transactions_need(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    client.ask(OpCode.AUTH, scheme="digest", data=b"a:b")
    client.ask(OpCode.CREATE, "/q", data=b"x", acls=(ZnodeAcl(wire.MAY_ALL, "digest", digest_of(b"a:b")),))
    client.ask(OpCode.DELETE, client.ask(OpCode.CREATE, "/q/", flags=SEQUENTIAL).path)
    client.ask(OpCode.CREATE, "/q/e", flags=EPHEMERAL)
    leader, follower = ensemble.servers
    follower.restore(0, MemoryEnsemble().servers[0].snapshot())
    follower.restore(ensemble.applied_zxid, leader.snapshot())
    client.ask(OpCode.CREATE, "/q/", flags=SEQUENTIAL)
    client.ask(OpCode.CLOSE_SESSION)
    assert follower.state.tree.children("/q") == ["0000000002"]
    assert follower.state.tree.nodes == leader.state.tree.nodes


# --- order and watches ---------------------------------------------------------------------------


def test_requests_take_effect_in_their_order_and_an_event_precedes_the_reply(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    read = ZkRequest(OpCode.GET_DATA, "/a", watch=True)
    client.post(
        ZkRequest(OpCode.CREATE, "/a", b"1"), ZkRequest(OpCode.SYNC, "/"), read, *(ZkRequest(OpCode.SET_DATA, "/a", b"2"),) * 2, read
    )
    assert client.received == []
    ensemble.clock.advance(0)
    assert [message if isinstance(message, WatchEvent) else (message.op, message.data) for message in client.received] == [
        (OpCode.CREATE, None),
        (OpCode.SYNC, None),
        (OpCode.GET_DATA, b"1"),
        WatchEvent(Happened.DATA_CHANGED, "/a"),
        *[(OpCode.SET_DATA, None)] * 2,
        (OpCode.GET_DATA, b"2"),
    ]


def test_only_exists_watches_a_missing_znode_and_a_deletion_is_told_once(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    watcher = ensemble.connect(server=FOLLOWER)
    watcher.ask(OpCode.EXISTS, "/a", watch=True)
    watcher.ask(OpCode.GET_DATA, "/b", watch=True)
    client.ask(OpCode.CREATE, "/a")
    client.ask(OpCode.CREATE, "/b")
    for op, path in ((OpCode.GET_DATA, "/a"), (OpCode.GET_CHILDREN, "/a"), (OpCode.GET_CHILDREN, "/")):
        watcher.ask(op, path, watch=True)
    client.ask(OpCode.DELETE, "/a")
    assert watcher.received == [(Happened.CREATED, "/a"), (Happened.DELETED, "/a"), (Happened.CHILDREN_CHANGED, "/")]
    assert len(ensemble.servers[FOLLOWER].state.watches) == 0


def test_a_client_checks_and_removes_only_its_own_watch(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    other = ensemble.connect()
    client.ask(OpCode.EXISTS, "/a", watch=True)
    steps = (OpCode.CHECK_WATCHES, OpCode.REMOVE_WATCHES, OpCode.CHECK_WATCHES)
    assert [other.ask(op, "/a", flags=3).error for op in steps] == [ZkCode.NO_WATCHER] * 3
    assert [client.ask(op, "/a", flags=3).error for op in steps] == [ZkCode.OK, ZkCode.OK, ZkCode.NO_WATCHER]
    other.ask(OpCode.CREATE, "/a")
    assert client.received == []


def test_set_watches_brings_missed_events_and_renews_the_rest(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    for path in ("/same", "/changed", "/gone"):
        client.ask(OpCode.CREATE, path)
    seen = ensemble.applied_zxid
    for op, path in ((OpCode.SET_DATA, "/changed"), (OpCode.DELETE, "/gone"), (OpCode.CREATE, "/new")):
        client.ask(op, path)
    watcher = ensemble.connect(server=FOLLOWER)
    watcher.ask(OpCode.SET_WATCHES, zxid=seen, data_watches=("/same", "/changed", "/gone"), exist_watches=("/new",), child_watches=("/",))
    client.ask(OpCode.SET_DATA, "/same")
    assert [event.path for event in watcher.received] == ["/changed", "/gone", "/new", "/", "/same"]
    assert [event.type for event in watcher.received] == [3, 2, 1, 4, 3]


def test_a_client_that_floods_or_does_not_read_is_not_read_either(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    client.post(*[ZkRequest(OpCode.SET_DATA, "/", bytes(BACKLOG_BYTES_MAX // 1_000))] * (WRITES_IN_FLIGHT_MAX + 5))
    assert (len(client.conversation.in_flight), client.is_reading) == (WRITES_IN_FLIGHT_MAX, False)
    client.is_full = True
    ensemble.clock.advance(0)
    assert (len(client.received), client.is_reading) == (WRITES_IN_FLIGHT_MAX, False)
    client.is_full = False
    client.conversation.proceed()
    ensemble.clock.advance(0)
    assert (len(client.received), client.is_reading) == (WRITES_IN_FLIGHT_MAX + 5, True)


# --- sessions ------------------------------------------------------------------------------------


def test_pings_at_a_follower_keep_a_session_and_silence_ends_it(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    owner = ensemble.connect(ZkHandshake(1_000, node_id=2), FOLLOWER)
    owner.ask(OpCode.CREATE, "/e", flags=EPHEMERAL)
    client.ask(OpCode.EXISTS, "/e", watch=True)
    for _ in range(4):
        owner.ask(OpCode.PING)
        run(ensemble, 950)
    assert client.received == []
    run(ensemble, 150)
    assert (client.received, owner.refusal) == ([(Happened.DELETED, "/e")], "the session has expired")
    (ended,) = ensemble.sink.of(told.ZkSessionEnded)
    assert (ended.broker_id, ended.is_expired, ended.ephemerals) == (2, True, ("/e",))
    assert ensemble.connect(owner.session).session == ZkHandshake(0)


def test_a_new_leader_gives_each_session_its_whole_timeout(ensemble: MemoryEnsemble) -> None:
    owner = ensemble.connect()
    run(ensemble, 900)
    for server in ensemble.servers:
        server.stop_serving()
    assert owner.refusal is not None and ensemble.connect().session is None
    ensemble.clock.advance(5_000)
    new_leader = ensemble.servers[FOLLOWER]
    new_leader.start_serving(is_leader=True)
    ensemble.clock.advance(950)
    assert owner.session.session_id in new_leader.state.sessions
    ensemble.clock.advance(100)
    assert not new_leader.state.sessions


def test_a_write_of_the_connection_that_a_session_has_left_is_not_applied(ensemble: MemoryEnsemble) -> None:
    old = ensemble.connect()
    old.ask(OpCode.CREATE, "/e", flags=EPHEMERAL)
    new = MemoryClient(ensemble, ensemble.servers[FOLLOWER])
    new.conversation.receive(wire.encode_client_handshake(old.session))
    old.post(ZkRequest(OpCode.DELETE, "/e"))
    ensemble.clock.advance(0)
    assert (new.session, old.received, old.refusal) == (old.session, [], "the session has moved to another connection")
    assert new.ask(OpCode.EXISTS, "/e").stat.ephemeral_owner == old.session.session_id


def test_a_wrong_password_gets_no_session_and_harms_none(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    stranger = ensemble.connect(client.session._replace(password=b"x"), FOLLOWER)
    assert stranger.session == ZkHandshake(0) and stranger.refusal
    assert client.ask(OpCode.CREATE, "/a").error == ZkCode.OK


def test_a_client_that_has_seen_more_than_the_ensemble_is_rejected(ensemble: MemoryEnsemble) -> None:
    ahead = ensemble.connect(ZkHandshake(1_000, last_zxid=99))
    assert ahead.session is None and "0x63" in ahead.refusal


def test_timeouts_are_kept_within_the_settings(ensemble: MemoryEnsemble) -> None:
    assert [ensemble.connect(ZkHandshake(asked)).session.timeout_ms for asked in (-5, 700, 10**9)] == [200, 700, 60_000]


@pytest.mark.parametrize("config", [{"tickTime": "fast"}, {"tickTime": "0"}, {"syncLimit": "9" * 5_000}, {"minSessionTimeout": "70000"}])
def test_a_bad_setting_is_named(config: dict[str, str]) -> None:
    with pytest.raises(ConfigError, match=next(iter(config))):
        ZooKeeperSettings.parse(config)


# --- bad input and four-letter words -------------------------------------------------------------


@pytest.mark.parametrize("data", [wire.INT.pack(wire.JUTE_MAXBUFFER + 1), wire.INT.pack(-1), wire.pack_buffer(b"short"), b"GET / HTTP/1.1"])
def test_a_bad_frame_closes_the_connection_and_leaves_the_session(ensemble: MemoryEnsemble, client: MemoryClient, data: bytes) -> None:
    client.conversation.receive(data)
    assert client.refusal and [event.reason for event in ensemble.sink.of(BadInput)] == ["malformed_frame"]
    assert ensemble.connect(client.session).session == client.session


def test_a_request_that_ends_too_early_is_a_marshalling_error(client: MemoryClient) -> None:
    client.conversation.receive(wire.pack_buffer(wire.encode_request(7, ZkRequest(OpCode.CREATE, "/a"))[4:-1]))
    assert (client.received.pop().error, client.refusal) == (ZkCode.MARSHALLING_ERROR, None)


@given(
    st.sampled_from(OpCode), st.lists(st.sampled_from([bytes(4), b"\0\0\0\1", b"\0\0\0\2/a", b"\xff" * 4, b"\0", b"/", b"\1"]), max_size=12)
)
def test_any_request_gets_one_reply_and_the_servers_stay_alike(op: OpCode, pieces: list[bytes]) -> None:
    ensemble = MemoryEnsemble(2)
    client = ensemble.connect()
    client.conversation.receive(wire.pack_buffer(wire.REQUEST_HEADER.pack(1, op) + b"".join(pieces)))
    ensemble.clock.advance(0)
    assert sum(isinstance(message, ZkReply) for message in client.received) == 1
    assert ensemble.servers[LEADER].snapshot() == ensemble.servers[FOLLOWER].snapshot()


def test_a_connection_without_a_handshake_is_closed(ensemble: MemoryEnsemble) -> None:
    silent = MemoryClient(ensemble, ensemble.servers[FOLLOWER])
    ensemble.clock.advance(HANDSHAKE_TIMEOUT_MS + 100)
    assert silent.refusal is not None and ensemble.clock.next_due_ms() is None


def test_four_letter_words(ensemble: MemoryEnsemble, client: MemoryClient) -> None:
    def answer(word: bytes, server: int = LEADER) -> str:
        asking = MemoryClient(ensemble, ensemble.servers[server])
        for byte in word + b"\n":
            asking.conversation.receive(bytes([byte]))
        assert asking.refusal == ""
        return asking.raw.decode()

    client.ask(OpCode.CREATE, "/e", flags=EPHEMERAL)
    client.ask(OpCode.EXISTS, "/e", watch=True)
    assert answer(b"srvr", FOLLOWER).endswith("Zxid: 0x2\nMode: follower\nNode count: 6\n")
    assert "(queued=0,recved=3,sent=3)" in answer(b"stat")
    figures = dict(line.split("\t") for line in answer(b"mntr").splitlines())
    assert [figures[f"zk_{name}"] for name in ("server_state", "watch_count", "ephemerals_count", "synced_followers")] == [
        "leader",
        "1",
        "1",
        "1",
    ]
    ensemble.servers[LEADER].stop_serving()
    assert (answer(b"ruok"), answer(b"srvr")) == ("imok", "This ZooKeeper instance is not currently serving requests\n")


# --- telemetry -----------------------------------------------------------------------------------


def test_the_leader_reports_znodes_and_sessions_and_each_server_its_watches(ensemble: MemoryEnsemble) -> None:
    broker, levels = ensemble.connect(ZkHandshake(1_000, node_id=3), FOLLOWER), ensemble.sink.levels
    session_id = broker.session.session_id
    broker.ask(OpCode.CREATE, "/e", data=b'{"password":"x"}', flags=EPHEMERAL)
    broker.ask(OpCode.GET_CHILDREN, "/", watch=True)
    run(ensemble, 200)
    assert (levels[told.ZnodeKey("/e")].value, levels[told.ZnodeKey("/e")].owner) == ('{"password":"…"}', session_id)
    assert levels[told.ZkSessionsKey(201)].sessions == (told.SessionFacts(session_id, 3, 1_000, 800.0),)
    assert levels[told.ZkClientsKey(202)].watches == (told.WatchFacts("/", session_id, True),)
    broker.ask(OpCode.CLOSE_SESSION)
    run(ensemble, 200)
    assert (levels[told.ZnodeKey("/e")], levels[told.ZkClientsKey(202)], levels[told.ZkSessionsKey(201)].sessions) == (None, ((), ()), ())
