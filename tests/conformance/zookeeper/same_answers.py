"""Sends the same random operations to Apache ZooKeeper 3.8.4 and to a three-server KafkaLab ensemble, and compares every reply and event.

    python -m tests.conformance.zookeeper.same_answers --seed 1 --count 20000

Three clients write, read, set watches, authenticate, lose their connections, and resume or close their sessions. They also send invalid
paths and truncated frames. Zxids and session ids must map one-to-one between the implementations. Timestamps and the order of children are
not compared.
"""

import argparse
import re
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from pathlib import Path
from random import Random
from typing import Any

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.access import digest_of
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, WatchEventType, ZkCode, ZkHandshake, ZkReply, ZkRequest, ZnodeAcl
from tests.support.apache.apache_zookeeper import apache_zookeeper
from tests.support.clients.zookeeper_socket import ZkSocket
from tests.support.clusters.ensemble import BareEnsemble

CLIENTS = 3
STEPS_IN_ONE_FOLDER = 250
"""Random ACLs gradually make a subtree inaccessible, so the test periodically switches to a new subtree."""
LOGINS = (b"alice:secret", b"alice:wrong", b"bob:secret")
ODD_PATHS = ("", "/", "a", "a/b", "//", "/zookeeper", "/zookeeper/quota")
ODD_ENDINGS = ("/", "//a", "/.", "/..", "/../a", "/...", "/.a", "/\0", "/\x01", "/\x85", "/é", "/한", "/\ue000", "/\U0001f600", "/ ")
ODD_ACLS = (ZnodeAcl(31, "auth", ""), ZnodeAcl(31, "digest", "alice"), ZnodeAcl(31, "world", "nobody"), ZnodeAcl(31, "other", "x"))
READS = (OpCode.EXISTS, OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2, OpCode.GET_ACL)


class Script:
    """Generates the requests."""

    def __init__(self, rng: Random) -> None:
        self.rng = rng
        self.folder = "/"
        self.created: list[str] = []

    def path(self) -> str:
        rng = self.rng
        if rng.random() < 0.03:
            return rng.choice(ODD_PATHS)
        if self.created and rng.random() < 0.4:
            path = rng.choice(self.created[-8:])
        else:
            path = self.folder + "".join(f"/{rng.choice('abc')}" for _ in range(rng.choice((1, 1, 2, 2, 3))))
        return path + rng.choice(ODD_ENDINGS) if rng.random() < 0.06 else path

    def acls(self) -> tuple[ZnodeAcl, ...]:
        rng = self.rng
        if rng.random() < 0.8:
            return wire.OPEN_ACL
        entries = [
            ZnodeAcl(rng.randrange(32), "world", "anyone"),
            *(ZnodeAcl(rng.randrange(32), "digest", digest_of(login)) for login in LOGINS),
        ]
        return tuple(rng.choice(ODD_ACLS if rng.random() < 0.15 else entries) for _ in range(rng.choice((0, 1, 2, 2, 3, 3))))

    def write(self, ops: Sequence[int]) -> ZkRequest:
        rng = self.rng
        data = rng.choice((None, b"", rng.randbytes(rng.randrange(40))))
        flags = rng.choice((0, 0, 0, 0, 0, 1, 1, 2, 3))
        return ZkRequest(rng.choice(ops), self.path(), data, rng.choice((-1, -1, -1, 0, 0, 1, 2, -2)), flags, acls=self.acls())

    def request(self) -> ZkRequest:
        rng = self.rng
        kind = rng.random()
        if kind < 0.42:
            request = self.write((OpCode.CREATE, OpCode.CREATE2) * 2 + (OpCode.DELETE, OpCode.SET_DATA) * 2 + (OpCode.SET_ACL,))
            # A root that is locked would end the run.
            is_locking = request.op == OpCode.SET_ACL and request.path in ODD_PATHS
            return request._replace(acls=wire.OPEN_ACL) if is_locking else request
        if kind < 0.54:
            return ZkRequest(OpCode.MULTI, operations=tuple(self.write(sorted(wire.MULTI_OPERATIONS)) for _ in range(rng.randrange(4))))
        if kind < 0.92:
            return ZkRequest(rng.choice(READS), self.path(), watch=rng.random() < 0.6)
        if kind < 0.93:
            return ZkRequest(OpCode.AUTH, scheme="digest", data=rng.choice(LOGINS))
        if kind < 0.94:
            return ZkRequest(OpCode.CREATE, self.path(), flags=rng.choice((-1, 5, 6, 7)))
        if kind < 0.97:
            # Avoid checkWatches, because in ZooKeeper 3.8.4 it also finds watches set by other clients of the same server.
            return ZkRequest(OpCode.REMOVE_WATCHES, self.path(), flags=rng.randrange(1, 5))
        op = rng.choice((OpCode.GET_EPHEMERALS, OpCode.GET_ALL_CHILDREN_NUMBER, OpCode.SYNC))
        # Sync echoes its path, and ZooKeeper does not write characters above U+FFFF as UTF-8.
        return ZkRequest(op, self.path().replace("\U0001f600", "x") or "/")


class Side:
    """The clients of one implementation. Methods return the server's replies, with zxids and sessions renumbered in order of first
    appearance.
    """

    def __init__(self, addresses: Sequence[str], stack: ExitStack) -> None:
        self.addresses = addresses
        self.sockets: dict[int, ZkSocket] = {}
        self.sessions: dict[int, ZkHandshake] = {}
        self.watches: dict[int, set[tuple[str, str]]] = {}
        """Watches as a client library tracks them: (setWatches field, path)."""
        self.numbers: dict[tuple[str, int], int] = {}
        stack.callback(lambda: [connection.socket.close() for connection in self.sockets.values()])

    def connect(self, client: int, server: int, *, password: bytes | None = None) -> object:
        """Resume the client's session, or open one."""
        hello = self.sessions.get(client, ZkHandshake(60_000))
        connection = ZkSocket(self.addresses[server % len(self.addresses)])
        answer = connection.handshake(hello._replace(password=password or hello.password))
        assert answer is not None
        if not answer.timeout_ms:
            with connection:
                return answer, connection.read()
        self.sockets[client], self.sessions[client] = connection, answer
        watches = sorted(self.watches.setdefault(client, set()))
        paths = {name: tuple(path for kind, path in watches if kind == name) for name in wire.REQUEST_FIELDS[OpCode.SET_WATCHES][1:]}
        return (
            answer.timeout_ms,
            self._number("session", answer.session_id),
            connection.ask(ZkRequest(OpCode.SET_WATCHES, zxid=hello.last_zxid, **paths)),
        )

    def disconnect(self, client: int) -> None:
        with self.sockets.pop(client) as connection:
            self.sessions[client] = self.sessions[client]._replace(last_zxid=connection.last_zxid)

    def close_session(self, client: int) -> object:
        with self.sockets.pop(client) as connection:
            reply = connection.ask(ZkRequest(OpCode.CLOSE_SESSION))
        late = self.connect(client, 0)
        del self.sessions[client], self.watches[client]
        return reply, late

    def ask(self, client: int, requests: Sequence[ZkRequest], cut_bytes: int = 0) -> list[ZkReply]:
        """Send the requests in a single write."""
        connection = self.sockets[client]
        bodies = [wire.encode_request(1, request)[4:] for request in requests]
        connection.socket.sendall(b"".join(wire.pack_buffer(body[: max(8, len(body) - cut_bytes)]) for body in bodies))
        replies = []
        for request in requests:
            reply = connection.reply(request.op)
            assert reply is not None, f"the connection was closed after {request}"
            if (
                request.watch
                and request.op != OpCode.GET_ACL
                and (not reply.error or (request.op, reply.error) == (OpCode.EXISTS, ZkCode.NO_NODE))
            ):
                is_of_children = request.op in (OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2)
                self.watches[client].add(
                    ("child_watches" if is_of_children else "exist_watches" if reply.error else "data_watches", request.path)
                )
            replies.append(self._comparable(reply))
        return replies

    def events(self) -> dict[int, list[Any]]:
        """Return the events that each connected client has received since the last call."""
        found = {}
        for client, connection in self.sockets.items():
            connection.ask(ZkRequest(OpCode.SYNC, "/"))
            found[client], connection.events = connection.events, []
            for kind, path in found[client]:
                of_data = () if kind == WatchEventType.CHILDREN_CHANGED else ("data_watches", "exist_watches")
                of_children = ("child_watches",) if kind in (WatchEventType.CHILDREN_CHANGED, WatchEventType.DELETED) else ()
                self.watches[client] -= {(name, path) for name in (*of_data, *of_children)}
        return found

    def _number(self, kind: str, value: int) -> int:
        return value and self.numbers.setdefault((kind, value), len(self.numbers) + 1)

    def _comparable(self, reply: ZkReply) -> ZkReply:
        if (stat := reply.stat) is not None:
            zxids = {name: self._number("zxid", getattr(stat, name)) for name in ("czxid", "mzxid", "pzxid")}
            stat = stat._replace(
                ctime=bool(stat.ctime), mtime=bool(stat.mtime), ephemeral_owner=self._number("session", stat.ephemeral_owner), **zxids
            )
        return reply._replace(stat=stat, children=tuple(sorted(reply.children)), results=tuple(map(self._comparable, reply.results)))


def _steps(script: Script, seed: int, count: int, connected: dict[int, ZkSocket]) -> Iterator[tuple[str, tuple[Any, ...], dict[str, Any]]]:
    """Generate method calls for :class:`Side`."""
    rng = script.rng
    yield "connect", (0, 0), {}
    for step in range(count):
        client, chance = rng.randrange(CLIENTS), rng.random()
        if client not in connected:
            if chance < 0.25:
                yield "connect", (client, rng.randrange(3)), {"password": b"x" * 16 if chance < 0.03 else None}
        elif script.folder == "/" or not step % STEPS_IN_ONE_FOLDER:
            script.folder, script.created = f"/{seed}-{step}", []
            yield "ask", (client, [ZkRequest(OpCode.CREATE, script.folder)]), {}
        elif chance < 0.02:
            yield "disconnect", (client,), {}
        elif chance < 0.03:
            yield "close_session", (client,), {}
        elif chance < 0.04:
            yield "ask", (client, [script.write((OpCode.CREATE, OpCode.SET_DATA, OpCode.GET_DATA))], rng.randrange(1, 12)), {}
        else:
            requests = [script.request() for _ in range(rng.choice((1, 1, 1, 4)))]
            # ZooKeeper replies to an auth request ahead of earlier requests.
            yield "ask", (client, [request for request in requests if request.op != OpCode.AUTH] or requests[:1]), {}


def _brief(text: str) -> str:
    """Remove empty fields from the text."""
    return re.sub(r", \w+=(?:\(\)|''|None|False)", "", text.replace(f", acls={wire.OPEN_ACL}", ""))


def compare(apache: Sequence[str], ours: Sequence[str], seed: int, count: int) -> Counter[str]:
    """Run the same operations against both implementations, which must start with identical trees. Returns the number of times each outcome
    was compared.

    :raises AssertionError: at the first difference.
    """
    script, outcomes = Script(Random(seed)), Counter[str]()
    with ExitStack() as stack:
        sides = [Side(addresses, stack) for addresses in (apache, ours)]
        for number, (method, arguments, keywords) in enumerate(_steps(script, seed, count, sides[0].sockets)):
            expected, got = ([getattr(side, method)(*arguments, **keywords), side.events()] for side in sides)
            if method == "close_session":
                # ZooKeeper deletes ephemeral znodes in hash set iteration order.
                for events in (*expected[1].values(), *got[1].values()):
                    events.sort()
            assert got == expected, _brief(f"seed {seed}, step {number}: {method}{arguments}\nApache:   {expected}\nKafkaLab: {got}")
            replies = got[0] if method == "ask" else []
            script.created += [reply.path for reply in replies if reply.op in (OpCode.CREATE, OpCode.CREATE2) and reply.path.count("/") > 1]
            outcomes.update([ZkCode(reply.failure).name for reply in replies] or [method])
            outcomes["events"] += sum(map(len, got[1].values()))
    return outcomes


def run(directory: Path, seed: int, count: int) -> Counter[str]:
    with (
        apache_zookeeper(directory / "apache", config={"forceSync": "no"}) as (apache,),
        BareEnsemble(directory / "kafkalab") as ensemble,
    ):
        return compare([apache.address], list(ensemble.addresses.values()), seed, count)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=20_000, help="steps, of one to four operations each")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        compared = run(Path(folder), options.seed, options.count)
    print(f"no difference in {compared.total()} answers and events:", dict(compared.most_common()))  # noqa: T201
