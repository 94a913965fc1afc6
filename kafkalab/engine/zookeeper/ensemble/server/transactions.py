"""Defines how sessions and ZAB transactions are serialized.

Sessions and transactions are stored on disk, so changing their encoding requires a new version of the data directory format.
"""

import struct
from enum import IntEnum
from typing import Final, NamedTuple

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.access import Identities
from kafkalab.engine.zookeeper.ensemble.wire import JuteReader

TRANSACTION_HEADER: Final = struct.Struct(">Bqq")
"""The transaction header, which contains the transaction kind, the session id (0 for a new session) and a zxid.

For a client request, the zxid identifies the originating connection. See :attr:`SessionEntry.attached_zxid`.
"""
_SESSION: Final = struct.Struct(">iiq")


class TransactionKind(IntEnum):
    """The transaction type, which determines the payload after the header."""

    ATTACH = 1
    """A connection opens or resumes a session. The payload is the requested :class:`SessionEntry`."""
    REQUEST = 2
    """A write or closeSession request. The payload contains the connection's authenticated identities, followed by the request frame
    without its length prefix.
    """
    EXPIRE = 3
    """A session expires. There is no payload."""


class SessionEntry(NamedTuple):
    """The replicated state of an open session."""

    password: bytes
    timeout_ms: int
    node_id: int
    """The cluster node that owns the session; -1 for other clients."""
    attached_zxid: int = 0
    """The zxid of the transaction that attached the current connection to this session. It is used to reject in-flight writes from the
    session's earlier connections.
    """

    def packed(self) -> bytes:
        return wire.pack_buffer(self.password) + _SESSION.pack(self.timeout_ms, self.node_id, self.attached_zxid)

    @classmethod
    def read(cls, reader: JuteReader) -> SessionEntry:
        return cls(reader.buffer() or b"", *reader.unpack(_SESSION))


def attach_transaction(session_id: int, asked: SessionEntry) -> bytes:
    return TRANSACTION_HEADER.pack(TransactionKind.ATTACH, session_id, 0) + asked.packed()


def request_transaction(session_id: int, attached_zxid: int, identities: Identities, body: bytes) -> bytes:
    return TRANSACTION_HEADER.pack(TransactionKind.REQUEST, session_id, attached_zxid) + wire.pack_identities(identities) + body


def expire_transaction(session_id: int) -> bytes:
    return TRANSACTION_HEADER.pack(TransactionKind.EXPIRE, session_id, 0)
