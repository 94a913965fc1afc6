"""Definitions from earlier releases that KafkaLab itself no longer uses. Existing code can still access them through
:mod:`kafkalab.compat.names`.
"""

import struct
import threading
from typing import Final, NamedTuple
from weakref import WeakKeyDictionary

from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.raft.quorum_state_store import ElectionState
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.engine.telemetry.ring import RequestRing

REQUESTS_KEPT_MAX: Final = 32
_PACKED: Final = struct.Struct("<hhdfIIh")
_histories: Final[WeakKeyDictionary[RequestRing, RequestHistory]] = WeakKeyDictionary()
_histories_lock: Final = threading.Lock()


class MemoryQuorumStateStore:
    """Keeps a quorum member's election state in memory, for tests."""

    def __init__(self, state: ElectionState | None = None) -> None:
        self.state = state

    def read(self) -> ElectionState | None:
        return self.state

    def write(self, state: ElectionState) -> None:
        self.state = state


class AnsweredRequest(NamedTuple):
    """A request that a node has finished processing."""

    api_key: int
    version: int
    began_ms: float  # wall-clock time
    latency_ms: float
    request_bytes: int
    response_bytes: int  # 0 if no response was sent
    error_code: int  # the first error in the response


def last_requests(connection: ConnectionLevel) -> bytes:
    """Serialize a connection's most recent requests for :func:`unpack_requests`. The result is empty if request capture is off."""
    return b"".join(
        _PACKED.pack(row.api_key, row.version, row.at_ms, row.latency_ms, row.request_size, row.response_size, row.error_code)
        for row in _captured_requests(connection)[-REQUESTS_KEPT_MAX:]
    )


def unpack_requests(packed: bytes) -> list[AnsweredRequest]:
    """Return the requests in ``ConnectionLevel.last_requests``, oldest first."""
    return [AnsweredRequest(*fields) for fields in _PACKED.iter_unpack(packed)]


def _captured_requests(connection: ConnectionLevel) -> list[Row]:
    # A ConnectionLevel has no reference to its cluster. Find the connection by the client's address instead, which is unique on this
    # machine.
    peer = connection.address, connection.client_id
    rows: list[Row] = []
    with _histories_lock:
        for ring in list(RequestRing.instances):
            history = _histories.setdefault(ring, RequestHistory())
            history.update(ring.read(history.cursor))
            rows += [row for row in history.rows if row.kind == "request" and (row.connection.address, row.client_id) == peer]
    # Use only the latest connection. The operating system reuses ports, so an earlier connection may have had the same address.
    opened_ms = max((row.connection.opened_ms for row in rows), default=0.0)
    return [row for row in rows if row.connection.opened_ms == opened_ms]
