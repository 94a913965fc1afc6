"""Connects the real ZooKeeper client to a :class:`MemoryEnsemble` through in-memory connections that tests can drop."""

from collections.abc import Callable
from random import Random

from kafkalab.engine.zookeeper.ensemble.client import OnReply, SessionChange, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import ZkReply
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree
from tests.support.fakes.zookeeper import MemoryEnsemble

LATENCY_MS = 1
SESSION_TIMEOUT_MS = 1_200


class _Wire:
    """Both ends of one connection. Bytes take ``LATENCY_MS`` each way."""

    address = "127.0.0.1:50000"
    is_full = False

    def __init__(self, owner: WiredClient, port: int, on_data: Callable[[bytes], None], on_end: Callable[[], None]) -> None:
        self._owner, self._on_data, self._on_end = owner, on_data, on_end
        self._conversation = owner.ensemble.servers[port - 1].accept(self)
        self._is_open = True

    def _later(self, deliver: Callable[[], None]) -> None:
        self._owner.ensemble.clock.call_later(LATENCY_MS, lambda: deliver() if self._is_open and not self._owner.is_cut else None)

    def write(self, data: bytes) -> None:
        self._later(lambda: self._conversation.receive(data))

    def abort(self) -> None:
        if self._is_open:
            self._is_open = False
            self._conversation.handle_closed()

    def heard(self, body: bytes, *, is_handshake: bool) -> None:
        pass

    def send(self, frame: bytes) -> None:
        self._later(lambda: self._on_data(frame))

    def hang_up(self, refusal: str) -> None:
        self._later(self.reset)

    def set_reading(self, is_reading: bool) -> None:
        pass

    def reset(self) -> None:
        if self._is_open:
            self.abort()
            self._on_end()


class WiredClient(ZooKeeperClient):
    """A running client. While ``is_cut`` is set, traffic in both directions is dropped."""

    def __init__(self, ensemble: MemoryEnsemble, chroot: str = "", seed: int = 0) -> None:
        self.ensemble = ensemble
        self.is_cut = False
        self.changes: list[SessionChange] = []
        connect = ",".join(f"memory:{port}" for port in range(1, len(ensemble.servers) + 1)) + chroot
        super().__init__(connect=connect, session_timeout_ms=SESSION_TIMEOUT_MS, clock=ensemble.clock, rng=Random(seed), dial=self._open)
        self.add_listener(self.changes.append)
        self.start()

    def _open(self, address: tuple[str, int], on_data: Callable[[bytes], None], on_end: Callable[[], None]) -> _Wire:
        self._wire = _Wire(self, address[1], on_data, on_end)
        return self._wire

    def lose_connection(self) -> None:
        """Drop the connection and any data in flight."""
        self._wire.reset()

    def wait(self, ask: Callable[[Callable], None]):
        """Pass a callback to ``ask``, and advance the clock until the callback is invoked. Returns the value passed to the callback."""
        got = []
        ask(lambda value=None: got.append(value))
        for _ in range(5_000):
            if got:
                return got[0]
            self.ensemble.clock.advance(LATENCY_MS)
        raise AssertionError("no answer")

    def put(self, path: str, data: bytes | None = None, flags: int = 0) -> None:
        """Create or overwrite a znode, as an operator would from the ZooKeeper shell."""

        def ask(done: OnReply) -> None:
            if self.ensemble.servers[0].state.tree.get(self.chroot + path) is None:
                self.create(path, data, done, flags=flags)
            else:
                self.set(path, data, done)

        reply: ZkReply = self.wait(ask)
        assert not reply.error, (path, reply)


def stored_tree(ensemble: MemoryEnsemble) -> CopiedTree:
    """Everything that the ensemble has committed."""
    tree = ensemble.servers[0].state.tree
    found = [f"/{name}" for name in tree.children("/")]
    for path in found:
        found += [f"{path}/{name}" for name in tree.children(path)]
    return CopiedTree({path: tree.get(path) for path in found})
