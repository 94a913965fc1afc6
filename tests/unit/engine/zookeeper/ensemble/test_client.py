from functools import partial
from random import Random

import pytest

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.client import SessionChange, ZooKeeperClient, is_znode_name, parse_connect_string
from kafkalab.engine.zookeeper.ensemble.wire import EPHEMERAL, SEQUENTIAL, OpCode, WatchEvent, WatchEventType, ZkCode, ZkRequest
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.zookeeper import MemoryEnsemble
from tests.support.fakes.zookeeper_wires import LATENCY_MS, SESSION_TIMEOUT_MS, WiredClient, stored_tree


@pytest.fixture
def ensemble() -> MemoryEnsemble:
    return MemoryEnsemble()


def test_connect_strings() -> None:
    assert parse_connect_string("a:1, b ,[::1]:3/kafka/one") == ([("a", 1), ("b", 2181), ("::1", 3)], "/kafka/one")
    assert parse_connect_string("[::1]/") == ([("::1", 2181)], "")


@pytest.mark.parametrize("text", ["", "/kafka", "a:", "a:70000", ":1", "a:²", "a:1/kafka/", "a:1/../b"])
def test_a_bad_connect_string_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match=r"zookeeper\.connect"):
        parse_connect_string(text)


@pytest.mark.parametrize("name", ["a", "한글", "*", "a b", ".", "..", "...", "\x00", "\x7f", "\xa0", "\ue000", "\uffef", "\ufff0", "😀"])
def test_the_client_knows_which_names_the_server_accepts(ensemble: MemoryEnsemble, name: str) -> None:
    client = WiredClient(ensemble)
    assert is_znode_name(name) == (not client.wait(partial(client.create, f"/{name}", b"")).error)


def test_an_idle_session_is_kept_by_pings(ensemble: MemoryEnsemble) -> None:
    client = WiredClient(ensemble)
    client.put("/mine", flags=EPHEMERAL)
    ensemble.clock.advance(10 * SESSION_TIMEOUT_MS)
    assert client.changes == [SessionChange.OPENED]
    assert "/mine" in stored_tree(ensemble).znodes


def test_the_session_and_its_watches_move_to_another_server() -> None:
    ensemble = MemoryEnsemble(servers=3)
    client, other = WiredClient(ensemble), WiredClient(ensemble)
    events: list[WatchEvent] = []
    for path in ("/changed", "/later"):
        other.put(path)
        client.wait(partial(client.get, path, watch=events.append))
    client.wait(partial(client.exists, "/new", watch=events.append))
    client.wait(partial(client.children, "/later", watch=events.append))
    before = client.session_id, client.server
    client.lose_connection()
    other.put("/changed", b"1")
    other.put("/new")
    ensemble.clock.advance(100)
    other.wait(partial(other.delete, "/later"))
    ensemble.clock.advance(100)
    assert (client.session_id == before[0], client.server == before[1]) == (True, False)
    assert client.changes == [SessionChange.OPENED, SessionChange.DISCONNECTED, SessionChange.RECONNECTED]
    assert events == [(WatchEventType.DATA_CHANGED, "/changed"), (WatchEventType.CREATED, "/new"), (WatchEventType.DELETED, "/later")]


def test_after_a_lost_connection_a_read_is_repeated_and_a_write_is_in_doubt(ensemble: MemoryEnsemble) -> None:
    client = WiredClient(ensemble)
    client.put("/a", b"old")
    replies = []
    client.set("/a", b"new", replies.append)
    client.get("/a", replies.append)
    ensemble.clock.advance(LATENCY_MS)
    client.lose_connection()
    ensemble.clock.advance(100)
    assert [(reply.error, reply.data) for reply in replies] == [(ZkCode.CONNECTION_LOSS, None), (ZkCode.OK, b"new")]


def test_a_silent_server_is_left_before_the_session_expires(ensemble: MemoryEnsemble) -> None:
    client = WiredClient(ensemble)
    client.put("/a")
    client.is_cut = True
    ensemble.clock.advance(SESSION_TIMEOUT_MS * 2 / 3)
    assert client.changes == [SessionChange.OPENED, SessionChange.DISCONNECTED]


def test_an_expiry_is_learnt_from_a_server_and_a_new_session_follows(ensemble: MemoryEnsemble) -> None:
    client = WiredClient(ensemble)
    client.put("/mine", flags=EPHEMERAL)
    events, replies, first = [], [], client.session_id
    client.wait(partial(client.exists, "/new", watch=events.append))
    client.is_cut = True
    ensemble.clock.advance(3 * SESSION_TIMEOUT_MS)
    client.get("/mine", replies.append)
    assert (client.session_id, "/mine" in stored_tree(ensemble).znodes) == (first, False)
    client.is_cut = False
    ensemble.clock.advance(2 * SESSION_TIMEOUT_MS)
    client.put("/new")
    assert client.changes[-2:] == [SessionChange.EXPIRED, SessionChange.OPENED]
    assert client.session_id not in (0, first)
    assert ([reply.error for reply in replies], events) == ([ZkCode.SESSION_EXPIRED], [])


def test_close_removes_ephemeral_znodes_at_once_and_abort_does_not(ensemble: MemoryEnsemble) -> None:
    closed, aborted = WiredClient(ensemble), WiredClient(ensemble)
    closed.put("/closed", flags=EPHEMERAL)
    aborted.put("/aborted", flags=EPHEMERAL)
    replies = []
    closed.get("/closed", replies.append)
    aborted.abort()
    closed.wait(closed.close)
    assert ({"/closed", "/aborted"} & set(stored_tree(ensemble).znodes), replies) == ({"/aborted"}, [])


def test_a_chroot_is_created_and_hidden(ensemble: MemoryEnsemble) -> None:
    client = WiredClient(ensemble, "/kafka/one")
    events = []
    client.wait(partial(client.children, "/", watch=events.append))
    reply = client.wait(partial(client.multi, [ZkRequest(OpCode.CREATE, "/n", flags=SEQUENTIAL)]))
    assert (reply.results[0].path, events) == ("/n0000000000", [(WatchEventType.CHILDREN_CHANGED, "/")])
    assert stored_tree(ensemble).children("/kafka/one") == ["n0000000000"]


@pytest.mark.parametrize("rubbish", [b"HTTP/1.1 400 Bad Request\r\n", wire.pack_buffer(b"short"), b"\xff" * 8])
def test_a_server_that_answers_garbage_is_left(rubbish: bytes) -> None:
    clock, dialled = ManualClock(), []

    class Socket:
        def __init__(self, address, on_data, on_end) -> None:
            dialled.append(address)
            clock.call_later(1, partial(on_data, rubbish))

        def write(self, data: bytes) -> None: ...
        def abort(self) -> None: ...

    client = ZooKeeperClient(connect="a:1,b:1", session_timeout_ms=6_000, clock=clock, rng=Random(0), dial=Socket)
    client.start()
    clock.advance(50)
    assert (set(dialled), client.is_connected) == ({("a", 1), ("b", 1)}, False)
