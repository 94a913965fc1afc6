"""The shell's ZooKeeper session. The client runs in a thread, so it keeps pinging and receiving watch events while the user types."""

import asyncio
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from random import Random
from typing import Final

from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.loop_clock import LoopClock
from kafkalab.engine.server.zookeeper.client_link import ZooKeeperDialler
from kafkalab.engine.zookeeper.ensemble.client import SessionChange, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import WatchEvent, WatchEventType, ZkCode, ZkReply, ZkRequest

CONNECT_WAIT_S: Final = 5.0
"""How long to wait for a connection. This is long enough for a ZooKeeper leader election to finish."""
POLL_S: Final = 0.005
_STATES: Final = {SessionChange.DISCONNECTED: "Disconnected", SessionChange.EXPIRED: "Expired"}
_EVENTS: Final[dict[int, str]] = {
    WatchEventType.CREATED: "NodeCreated",
    WatchEventType.DELETED: "NodeDeleted",
    WatchEventType.DATA_CHANGED: "NodeDataChanged",
    WatchEventType.CHILDREN_CHANGED: "NodeChildrenChanged",
}

OnEvent = Callable[[str, str, str], None]
"""A callback for ZooKeeper events. It receives the connection state, the event type and the znode path. States and event types have the
same names as in ZooKeeper's Java client.
"""


class ShellSession:
    """A session that starts connecting when it is created. ``on_event`` is called in the client's thread.

    :raises ValueError: when ``connect`` is not a connect string.
    """

    def __init__(self, connect: str, timeout_ms: int, on_event: OnEvent) -> None:
        self.connect: Final = connect
        self.is_closed = False
        self._timeout_s = timeout_ms / 1000
        self._on_event = on_event
        self._loop = loop = asyncio.new_event_loop()
        clock, rng = LoopClock(loop), Random()
        dial = ZooKeeperDialler(NodeLinks(CLIENTS, loop, clock, rng, tuple), {}).dial
        try:
            self._client = ZooKeeperClient(connect=connect, session_timeout_ms=timeout_ms, clock=clock, rng=rng, dial=dial)
        except ValueError:
            loop.close()
            raise
        self._client.makes_chroot = False
        self._client.add_listener(self._changed)
        self._is_connected = self._is_refused = False
        self._thread = threading.Thread(target=loop.run_forever, name="zookeeper-shell", daemon=True)
        self._thread.start()
        loop.call_soon_threadsafe(self._client.start)

    @property
    def state(self) -> str:
        """The connection state, as shown in the prompt."""
        if self.is_closed or self._is_refused:
            return "CLOSED" if self.is_closed else "AUTH_FAILED"
        return "CONNECTED" if self._is_connected else "CONNECTING"

    def wait_for_server(self) -> bool:
        """Wait briefly for a server to accept the session. Returns True if the session is connected."""
        deadline = time.monotonic() + min(CONNECT_WAIT_S, self._timeout_s)
        while self.state == "CONNECTING" and time.monotonic() < deadline:
            time.sleep(POLL_S)
        return self.state == "CONNECTED"

    def ask(self, request: ZkRequest) -> ZkReply:
        """Send a request and return the reply. The result is CONNECTION_LOSS if no server responds."""
        answer: Future[ZkReply] = Future()
        if self.wait_for_server():
            self._loop.call_soon_threadsafe(
                self._client.request, request, answer.set_result, self._on_watch_event if request.watch else None
            )
            deadline = time.monotonic() + self._timeout_s
            while not self._is_refused and time.monotonic() < deadline:
                try:
                    return answer.result(POLL_S)
                except TimeoutError:
                    continue
        return ZkReply(request.op, ZkCode.AUTH_FAILED if self._is_refused else ZkCode.CONNECTION_LOSS)

    def add_auth(self, scheme: str, secret: bytes | None) -> None:
        """Add credentials. The server does not verify them, so a wrong password only shows up when access to a znode is denied."""
        self._loop.call_soon_threadsafe(self._client.add_auth, scheme, secret, self._refused)

    def close(self, *, ends_session: bool = True) -> None:
        """Close the client. Safe to call more than once.

        If ``ends_session`` is False, the session stays open on the server, and ephemeral znodes remain until the session expires.
        """
        if self.is_closed:
            return
        self.is_closed = True
        if ends_session:
            ended = threading.Event()
            self._loop.call_soon_threadsafe(self._client.close, ended.set)
            ended.wait(CONNECT_WAIT_S)
        asyncio.run_coroutine_threadsafe(self._disconnect(), self._loop).result()
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    async def _disconnect(self) -> None:
        self._client.abort()
        await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()}, return_exceptions=True)
        # Let the event loop run one more iteration, so that it can finish closing the sockets.
        await asyncio.sleep(0)

    def _changed(self, change: SessionChange) -> None:
        # Report the event first, so that it is printed before the output of any command that is waiting for the server.
        self._on_event(_STATES.get(change, "SyncConnected"), "None", "null")
        self._is_connected = self._client.is_connected

    def _on_watch_event(self, event: WatchEvent) -> None:
        self._on_event("SyncConnected", _EVENTS.get(event.type, str(event.type)), event.path)

    def _refused(self) -> None:
        self._is_refused = True
        self._on_event("AuthFailed", "None", "null")
