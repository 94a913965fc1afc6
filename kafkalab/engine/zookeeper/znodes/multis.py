"""Sends a controller's ZooKeeper operations in order, batched into multi requests. Each request starts with a controller epoch check.

Only one request is in flight at a time, and it is resent after a connection loss. It cannot be applied twice, because every operation has a
precondition: the znode must have a specific version, or must not exist. If the retry fails, the znodes are read to find out whether the
first attempt succeeded.
"""

from collections import deque
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Final

from kafkalab.engine.zookeeper.ensemble.client import ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkCode, ZkReply, ZkRequest, operation_size
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, TreeReading

MULTI_BYTES_MAX: Final = 128 * 1024
"""The maximum size of a multi request. Any operation larger than this is sent in a separate request.

The limit is well below ``jute.maxbuffer``, because a server is blocked while it applies a multi request.
"""
MULTI_BYTES_MIN: Final = 1024
LOSSES_MAX: Final = 8
"""The maximum number of times the connection may be lost while sending a single multi request.

A server silently closes the connection if a request exceeds the server's ``jute.maxbuffer``. Repeated connection losses therefore suggest
that the request is too large, and the request is split in half after the second loss. If the request cannot be split any further, it fails
after ``LOSSES_MAX`` losses.
"""


class FencedMultis:
    """Queues and sends a controller's ZooKeeper operations during one session.

    :param on_failed: called once, with the reason, when a multi request fails. This happens if the controller was fenced or another
        client changed a znode. No more requests are sent afterwards. Session expiry is reported by the ZooKeeper client instead.
    """

    def __init__(self, client: ZooKeeperClient, fence: Sequence[ZkRequest], on_failed: Callable[[str], None]) -> None:
        self._client = client
        self._session_id = client.session_id
        self._fence = tuple(fence)
        self._on_failed = on_failed
        self._queue: deque[ZkRequest | Callable[[], None]] = deque()
        self._bytes_max = MULTI_BYTES_MAX
        self._in_doubt = 0
        """The number of operations at the head of the queue whose outcome is unknown. They were sent, but may not have been applied."""
        self._is_busy = False
        self._is_closed = False

    def add(self, operations: Iterable[ZkRequest]) -> None:
        self._queue.extend(operations)
        self._continue()

    def when_written(self, callback: Callable[[], None]) -> None:
        """Invoke ``callback`` once all operations queued so far are committed, or immediately if none are pending."""
        self._queue.append(callback)
        self._continue()

    def close(self) -> None:
        """Stop sending requests and invoking callbacks."""
        self._is_closed = True

    @property
    def _is_open(self) -> bool:
        return not self._is_closed and self._client.session_id == self._session_id

    def _continue(self) -> None:
        while self._queue and self._is_open and not self._is_busy:
            batch: list[ZkRequest] = []
            size = 0
            while self._queue and isinstance(operation := self._queue[0], ZkRequest):
                size += self._size_of(operation)
                if batch and size > self._bytes_max:
                    break
                batch.append(operation)
                self._queue.popleft()
            if batch:
                self._is_busy = True
                is_repeated, self._in_doubt = self._in_doubt > 0, max(0, self._in_doubt - len(batch))
                self._send(batch, losses=int(is_repeated))
            elif callable(callback := self._queue.popleft()):
                callback()

    def _size_of(self, operation: ZkRequest) -> int:
        return operation_size(operation) + len(self._client.chroot)

    def _send(self, batch: list[ZkRequest], losses: int) -> None:
        size = sum(map(self._size_of, batch)) if losses > 1 else 0
        if len(batch) > 1 and size > MULTI_BYTES_MIN:
            self._bytes_max = max(MULTI_BYTES_MIN, size // 2)
            self._in_doubt += len(batch)
            self._queue.extendleft(reversed(batch))
            self._finish(None)
        elif losses >= LOSSES_MAX:
            self._finish(f"{batch[0].path}: the connection was lost {losses} times; is jute.maxbuffer below {size} bytes?")
        else:
            self._client.multi((*self._fence, *batch), partial(self._on_reply, batch, losses))

    def _on_reply(self, batch: list[ZkRequest], losses: int, reply: ZkReply) -> None:
        if not self._is_open:
            return
        if reply.error == ZkCode.CONNECTION_LOSS:
            self._send(batch, losses + 1)
            return
        place = next((index for index, result in enumerate(reply.results) if result.error), 0)
        error = next((code.name for code in ZkCode if code == reply.failure), reply.failure)
        failure = f"{(*self._fence, *batch)[place].path}: {error}" if reply.failure else None
        if failure is None or not losses or place < len(self._fence):
            self._finish(failure)
            return
        last = {operation.path: operation for operation in batch if not operation.flags}
        found = CopiedTree()
        reading = TreeReading(self._client, found, lambda: self._finish(None if all(map(is_applied, last.values())) else failure))

        def is_applied(operation: ZkRequest) -> bool:
            znode = found.znodes.get(operation.path)
            if operation.op == OpCode.DELETE or znode is None:
                return operation.op == OpCode.DELETE and znode is None
            return (znode.data, znode.version) == (operation.data, operation.version + 1)

        for path in last or (batch[0].path,):
            reading.znode(path)

    def _finish(self, failure: str | None) -> None:
        self._is_busy = False
        if failure is None:
            self._continue()
        elif self._is_open:
            self.close()
            self._on_failed(failure)
