"""Uses ``sendfile`` to send responses that contain file regions, without reading the files into memory.

The asyncio and uvloop transports do not support this, so a file sender writes directly to the socket whenever the transport's buffer is
empty. Bytes and file regions are sent in FIFO order. While the file sender has unsent data, all other output for the connection must also
go through the file sender.
"""

import asyncio
import os
import socket
import sys
from collections import deque
from collections.abc import Sequence
from typing import Any, Final, Protocol

from kafkalab.engine.broker.context import ConnectionStats
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol.codec import Chunk

CALL_BYTES_MAX: Final = 1_048_576
TURN_BYTES_MAX: Final = 4_194_304
"""The maximum number of bytes that a connection sends before yielding to the event loop."""
# Tells the OS that more data follows, so that a header is not sent as a separate small packet.
_MORE: Final = getattr(socket, "MSG_MORE", 0)
_HAS_SENDFILE: Final = hasattr(os, "sendfile") and sys.platform != "win32"


def can_send_files(transport: asyncio.BaseTransport) -> bool:
    """Whether ``sendfile`` can be used: the platform provides it and the connection is not encrypted."""
    return _HAS_SENDFILE and transport.get_extra_info("socket") is not None and transport.get_extra_info("sslcontext") is None


class FileSenderOwner(Protocol):
    """The callbacks through which a file sender reports its status to the connection."""

    def files_blocked(self) -> None:
        """Called when the socket cannot accept more data for now."""

    def files_sent(self) -> None:
        """Called when all queued data has been sent."""

    def files_failed(self, error: Exception) -> None:
        """Called when the remaining data cannot be sent."""


class FileSender:
    """Writes part of a connection's output directly to the socket, bypassing the transport."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop, transport: asyncio.WriteTransport, stats: ConnectionStats, owner: FileSenderOwner
    ) -> None:
        self._loop = loop
        self._transport = transport
        self._stats = stats
        self._owner = owner
        self._queue: deque[Any] = deque()
        self._at = 0
        # Duplicate the socket, because event loops do not allow other code to watch a file descriptor that a transport owns.
        self._socket = socket.socket(fileno=os.dup(transport.get_extra_info("socket").fileno()))
        self._socket.setblocking(False)
        self._is_watching = False

    @property
    def is_busy(self) -> bool:
        """Whether there is unsent data."""
        return bool(self._queue)

    @property
    def queued_bytes(self) -> int:
        """The size of the unsent data."""
        return sum(map(len, self._queue)) - self._at

    def send(self, chunks: Sequence[Chunk]) -> None:
        """Send these chunks after all previously queued data."""
        was_busy = bool(self._queue)
        self._queue.extend(chunks)
        if not was_busy:
            self._push()
            if self._queue:
                self._owner.files_blocked()

    def take_rest(self) -> list[Any]:
        """Remove and return the unsent data, so that the caller can send it another way.

        :raises OSError: if queued records are no longer in their log file because the file was truncated.
        """
        rest = list(self._queue)
        if rest and self._at:
            first = rest[0].read() if type(rest[0]) is FileRegion else rest[0]
            rest[0] = memoryview(first)[self._at :]
        self._queue.clear()
        self._at = 0
        return rest

    def discard(self) -> None:
        """Drop the unsent data and close the duplicate of the socket."""
        self._queue.clear()
        self._at = 0
        self._unwatch()
        self._socket.close()

    def _push(self) -> None:
        try:
            # Data in the transport's buffer must be sent first.
            blocked = self._transport.get_write_buffer_size() > 0 or not self._send_some()
        except (OSError, ValueError) as error:
            self._queue.clear()
            self._unwatch()
            self._owner.files_failed(error)
            return
        if not blocked:
            self._unwatch()
        elif not self._is_watching:
            self._is_watching = True
            self._loop.add_writer(self._socket.fileno(), self._writable)

    def _writable(self) -> None:
        self._push()
        if not self._queue and self._socket.fileno() >= 0:
            self._owner.files_sent()

    def _send_some(self) -> bool:
        """Send queued data. Return True if the queue was drained, or False if some data must be sent later."""
        queue = self._queue
        out = self._socket
        left = TURN_BYTES_MAX
        try:
            while queue:
                chunk = queue[0]
                at = self._at
                if type(chunk) is FileRegion:
                    if not chunk.is_whole:
                        raise OSError("the log was truncated while its records were being sent")
                    sent = _send_file(out, chunk, at)
                    if not sent:
                        raise OSError("the file ends before the records that were being sent")
                    self._stats.sendfile_bytes += sent
                else:
                    sent = out.send(memoryview(chunk)[at:] if at else chunk, _MORE if len(queue) > 1 else 0)
                at += sent
                if at == len(chunk):
                    queue.popleft()
                    at = 0
                self._at = at
                left -= sent
                if left <= 0 and queue:
                    return False
        except BlockingIOError, InterruptedError:
            return False
        return True

    def _unwatch(self) -> None:
        if self._is_watching:
            self._is_watching = False
            self._loop.remove_writer(self._socket.fileno())


def _send_file(out: socket.socket, region: FileRegion, at: int) -> int:
    """Send some of a region from an offset in it, and return the number of bytes."""
    if sys.platform == "win32":
        raise OSError("Windows has no sendfile")
    else:
        return os.sendfile(out.fileno(), region.fd, region.position + at, min(region.size - at, CALL_BYTES_MAX))
